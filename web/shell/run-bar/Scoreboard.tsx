/** Counts the writes up to the cursor by their outcome. Clicking a count lists those writes under Events. */
import type { ReactElement } from 'react';
import { formatCount } from '../../../src/base/english.ts';
import type { RequestOutcome } from '../../../src/measurements/samples.ts';
import { OutcomeMark } from '../../browser/ui/OutcomeMark.tsx';
import { showPane } from '../../run/navigate.ts';
import { update, useStore } from '../../store/store.ts';
import { OUTCOME_MEANINGS, SCORE_TEXT } from '../../text/fault-result.ts';
import './scoreboard.css';

const OUTCOMES: readonly RequestOutcome[] = ['confirmed', 'failed', 'unknown', 'lost'];

export function Scoreboard(): ReactElement | null {
  const hasClients = useStore(({ live }) => live.clients.length > 0);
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

function Count({ outcome }: { readonly outcome: RequestOutcome }): ReactElement {
  const count = useStore(({ live }) => live.score[outcome]);
  const showWrites = (): void => {
    update((draft) => void (draft.listSearch = draft.listSearch === outcome ? '' : outcome));
    showPane('events');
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
