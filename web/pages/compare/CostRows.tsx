/** The rows that begin a comparison: which run passes its script, and the figures of both runs' result cards. */
import type { ReactElement, ReactNode } from 'react';
import { formatCount } from '../../../src/base/english.ts';
import type { OutcomeCounts } from '../../../src/text/measurements.ts';
import type { ComparedCosts, RunCost } from '../../../src/view/compare/costs.ts';
import { COST_TEXT } from '../../text/compare.ts';
import { impactText } from '../../text/fault-result.ts';
import type { ScriptVerdict, ScriptVerdicts } from '../../worker/compare-scripts.ts';

interface CostRow {
  readonly label: string;
  readonly mine: ReactNode;
  readonly theirs: ReactNode;
}

export function listScriptRows(scripts: ScriptVerdicts): CostRow[] {
  if (scripts === null || typeof scripts === 'number') return [];

  const cell = (verdict: ScriptVerdict): ReactNode => (
    <b className={verdict.isOk ? '' : 'error'}>{COST_TEXT.verdict(verdict.isOk, verdict.failed)}</b>
  );
  return [{ label: COST_TEXT.script, mine: cell(scripts.mine), theirs: cell(scripts.theirs) }];
}

export function listCostRows({ mine, theirs }: ComparedCosts): CostRow[] {
  const row = (label: string, cell: (cost: RunCost) => ReactNode): CostRow => ({
    label,
    mine: cell(mine),
    theirs: cell(theirs),
  });
  const outcomes = writesOf(mine) === null && writesOf(theirs) === null ? [] : (['failed', 'unknown'] as const);

  return [
    row(COST_TEXT.result, (cost) => <Impact {...cost} />),
    ...outcomes.map((outcome) =>
      row(COST_TEXT[outcome], (cost) => {
        const writes = writesOf(cost);
        return writes === null ? COST_TEXT.noFigure : <b>{formatCount(writes[outcome])}</b>;
      }),
    ),
    row(COST_TEXT.leader, ({ leader }) => <b>{leader ?? COST_TEXT.noLeader}</b>),
  ];
}

/** A program's result counts its own work instead. */
function writesOf({ result }: RunCost): OutcomeCounts | null {
  return result === null || result.application?.hasPrograms === true ? null : result.writes;
}

function Impact({ result }: RunCost): ReactElement {
  if (result === null) return <p className="muted">{COST_TEXT.noFault}</p>;

  const [before, figure, after] = impactText(result);
  return (
    <p>
      {before}
      <b>{figure}</b>
      {after}
    </p>
  );
}
