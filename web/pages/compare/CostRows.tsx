/** The rows that begin a comparison: which run passes its script, and the figures of both runs' result cards. */
import type { ReactElement, ReactNode } from 'react';
import { formatCount } from '../../../src/base/english.ts';
import type { ComparedCosts, RunCost } from '../../../src/view/compare/costs.ts';
import { COST_TEXT } from '../../text/compare.ts';
import { impactText } from '../../text/fault-result.ts';
import type { ScriptVerdict, ScriptVerdicts } from '../../worker/compare-scripts.ts';

interface CostRow {
  readonly label: string;
  readonly mine: ReactNode;
  readonly theirs: ReactNode;
}

const CARDS_MAX = 3;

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
  const outcomes = mine.writes === null && theirs.writes === null ? [] : (['failed', 'unknown'] as const);

  return [
    row(COST_TEXT.result, (cost) => <Impacts {...cost} />),
    ...outcomes.map((outcome) =>
      row(COST_TEXT[outcome], ({ writes }) =>
        writes === null ? COST_TEXT.noFigure : <b>{formatCount(writes[outcome])}</b>,
      ),
    ),
    row(COST_TEXT.leader, ({ leader }) => <b>{leader ?? COST_TEXT.noLeader}</b>),
  ];
}

function Impacts({ cards, hasFault }: RunCost): ReactElement {
  if (cards.length === 0) return <p className="muted">{hasFault ? COST_TEXT.noCard : COST_TEXT.noFault}</p>;

  return (
    <>
      {cards.slice(0, CARDS_MAX).map((card) => {
        const [before, figure, after] = impactText(card);
        return (
          <p key={card.event}>
            {before}
            <b>{figure}</b>
            {after}
          </p>
        );
      })}
      {cards.length > CARDS_MAX && <p className="muted">{COST_TEXT.laterCards(cards.length - CARDS_MAX)}</p>}
    </>
  );
}
