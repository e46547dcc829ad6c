/** A run that the user's change altered without violating an invariant. */
import type { ReactElement } from 'react';
import {
  CHANGE_LABELS,
  describeChangedRun,
  differenceHeadline,
  differenceRows,
  FIRST_EVENT_HEADLINE,
  NOT_REPRODUCED_TEXT,
} from '../../../src/explain/changed-run/changed-run-text.ts';
import type { ChangedRun } from '../../../src/explain/changed-run/changed-run.ts';
import type { RunDifference } from '../../../src/explain/changed-run/difference.ts';
import { HUNT_TEXT } from '../../text/hunt.ts';
import { FindingActions } from './FindingActions.tsx';
import type { HuntViewState } from './hunt-store.ts';

const STATUS_TEXT = { sought: HUNT_TEXT.seekingChangedRun, 'no difference': NOT_REPRODUCED_TEXT } as const;

export function ChangedRunCard({ run }: { readonly run: NonNullable<HuntViewState['changedRun']> }): ReactElement {
  return (
    <section className="hunt-card" aria-label={HUNT_TEXT.changedRun} aria-live="polite">
      {typeof run === 'string' ? <p className="muted">{STATUS_TEXT[run]}</p> : <Difference run={run} />}
    </section>
  );
}

function Difference({ run }: { readonly run: ChangedRun }): ReactElement {
  const { difference, firstEvent, change, repro, seed } = run;
  return (
    <>
      <h2>{differenceHeadline(difference)}</h2>
      <Sides difference={difference} change={change} />
      {firstEvent !== undefined && (
        <>
          <h3>{FIRST_EVENT_HEADLINE}</h3>
          <Sides difference={firstEvent} change={change} />
        </>
      )}
      <FindingActions text={repro} file={`changed-${seed}.yaml`} opensAt="comparison" />
      <p className="muted">{describeChangedRun(run)}</p>
    </>
  );
}

function Sides({ difference, change }: { readonly difference: RunDifference; readonly change: ChangedRun['change'] }): ReactElement {
  return (
    <dl className="changed-run-sides">
      {differenceRows(difference, CHANGE_LABELS[change]).map(({ label, time, text }) => (
        <div key={label}>
          <dt className="muted small">{time === '' ? label : HUNT_TEXT.sideAt(label, time)}</dt>
          <dd>{text}</dd>
        </div>
      ))}
    </dl>
  );
}
