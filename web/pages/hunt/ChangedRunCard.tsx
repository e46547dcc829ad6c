/** A run that the user's change altered without violating an invariant. */
import type { ReactElement } from 'react';
import {
  CHANGE_LABELS,
  describeChangedRun,
  differenceHeadline,
  differenceRows,
  NOT_REPRODUCED_TEXT,
} from '../../../src/explain/changed-run/changed-run-text.ts';
import type { DivergenceConsequence } from '../../../src/view/compare/consequences.ts';
import { COMPARE_TEXT } from '../../text/compare.ts';
import { HUNT_TEXT } from '../../text/hunt.ts';
import { FindingActions } from './FindingActions.tsx';
import type { ComparedRun, HuntViewState } from './hunt-store.ts';

const STATUS_TEXT = { sought: HUNT_TEXT.seekingChangedRun, 'no difference': NOT_REPRODUCED_TEXT } as const;

export function ChangedRunCard({ run }: { readonly run: NonNullable<HuntViewState['changedRun']> }): ReactElement {
  return (
    <section className="hunt-card" aria-label={HUNT_TEXT.changedRun} aria-live="polite">
      {typeof run === 'string' ? <p className="muted">{STATUS_TEXT[run]}</p> : <Difference run={run} />}
    </section>
  );
}

/** Leads with Compare's account. What a client sees is the hunt's reason to pick this run, and may come much later. */
function Difference({ run }: { readonly run: ComparedRun }): ReactElement {
  const { difference, comparison, repro, seed } = run;
  const { headline = null, followed = [] } = comparison ?? {};
  const [changed, unchanged] = CHANGE_LABELS;

  return (
    <>
      <h2>{headline?.question ?? HUNT_TEXT.changedRun}</h2>
      {headline !== null && (
        <dl className="changed-run-sides">
          <Side label={changed} text={headline.mine} sequel={consequenceText(followed[0], 'mine')} />
          <Side label={unchanged} text={headline.theirs} sequel={consequenceText(followed[0], 'theirs')} />
        </dl>
      )}
      <FindingActions text={repro} file={`changed-${seed}.yaml`} opensAt="comparison" />
      <p>{`${differenceHeadline(difference)}.`}</p>
      {(difference.client !== null || headline === null) && (
        <dl className="changed-run-sides">
          {differenceRows(difference, CHANGE_LABELS).map(({ label, time, text }) => (
            <Side key={label} label={time === '' ? label : HUNT_TEXT.sideAt(label, time)} text={text} sequel={null} />
          ))}
        </dl>
      )}
      <p className="muted">{describeChangedRun(run)}</p>
    </>
  );
}

function consequenceText(consequence: DivergenceConsequence | undefined, side: 'mine' | 'theirs'): string | null {
  return consequence === undefined
    ? null
    : HUNT_TEXT.consequence(consequence.subject, consequence[side] || COMPARE_TEXT.nothing);
}

function Side({
  label,
  text,
  sequel,
}: {
  readonly label: string;
  readonly text: string;
  readonly sequel: string | null;
}): ReactElement {
  return (
    <div>
      <dt className="muted small">{label}</dt>
      <dd>{text}</dd>
      {sequel !== null && <dd className="changed-run-sequel">{sequel}</dd>}
    </div>
  );
}
