/**
 * Counts the writes up to the cursor by their outcome, leaving out the bad outcomes that none had. Clicking a count
 * lists those writes in Story.
 */
import type { ReactElement } from 'react';
import { formatCount, joinWithAnd } from '../../../src/base/english.ts';
import type { RequestOutcome } from '../../../src/measurements/samples.ts';
import { OutcomeMark } from '../../browser/ui/OutcomeMark.tsx';
import { showEvents } from '../../run/navigate.ts';
import { update, useStore } from '../../store/store.ts';
import { OUTCOME_MEANINGS, SCORE_TEXT } from '../../text/scoreboard.ts';
import { APPLICATION_TEXT, workloadTitle } from '../../text/application.ts';
import { truncateText } from '../../../src/base/text.ts';
import './scoreboard.css';

const TITLE_MAX = 20;
const OUTCOMES: readonly RequestOutcome[] = ['confirmed', 'failed', 'unknown', 'lost'];

export function Scoreboard(): ReactElement | null {
  const hasClients = useStore(({ live }) => live.clients.length > 0);
  const hasPrograms = useStore(({ live }) => live.application?.hasPrograms === true);
  if (hasPrograms) return <MeasuredScore />;
  if (!hasClients) return null;
  return (
    <fieldset className="scoreboard" aria-label={SCORE_TEXT.title}>
      <b aria-hidden="true">{SCORE_TEXT.title}</b>
      {OUTCOMES.map((outcome) => (
        <Count key={outcome} outcome={outcome} />
      ))}
    </fieldset>
  );
}

/** An application's score is that of the work that it measures. */
function MeasuredScore(): ReactElement | null {
  const workloads = useStore(({ live }) => live.application?.workloads) ?? [];
  if (workloads.length === 0) return null;
  const title = workloadTitle(truncateText(joinWithAnd(workloads.map(({ name }) => name)), TITLE_MAX));
  return (
    <fieldset className="scoreboard is-measured" aria-label={title}>
      <b aria-hidden="true">{title}</b>
      {(['succeeded', 'failed'] as const).map((outcome) => {
        const count = workloads.reduce((sum, each) => sum + each[outcome], 0);
        if (count === 0 && outcome === 'failed') return null;
        return (
          <p
            key={outcome}
            className="score"
            data-score={outcome}
            data-zero={count === 0 || undefined}
            title={workloads.map((each) => `${each.name}: ${formatCount(each[outcome])}`).join(', ')}
          >
            <OutcomeMark outcome={outcome === 'failed' ? outcome : 'confirmed'} /> <b>{formatCount(count)}</b>{' '}
            <span>{APPLICATION_TEXT[outcome]}</span>
          </p>
        );
      })}
    </fieldset>
  );
}

function Count({ outcome }: { readonly outcome: RequestOutcome }): ReactElement | null {
  const count = useStore(({ live }) => live.score[outcome]);
  if (count === 0 && outcome !== 'confirmed') return null;

  const showWrites = (): void => {
    update((draft) => void (draft.listSearch = draft.listSearch === outcome ? '' : outcome));
    showEvents();
  };
  return (
    <button
      type="button"
      className="score"
      data-score={outcome}
      data-zero={count === 0 || undefined}
      title={OUTCOME_MEANINGS[outcome]}
      onClick={showWrites}
    >
      <OutcomeMark outcome={outcome} /> <b>{formatCount(count)}</b> <span>{outcome}</span>
    </button>
  );
}
