/** Story's open row: a title, one sentence that stays in place, and the exchange's chart. */
import type { ReactElement } from 'react';
import { tenthsText } from '../../../src/text/time.ts';
import type { StoryRow } from '../../../src/view/live/story-rows.ts';
import { goToStep } from '../../run/next-step.ts';
import { currentCaption } from '../../run/playback/caption.ts';
import { useStore } from '../../store/store.ts';
import { rowText, summarizeRequest } from '../../text/story.ts';
import { SkipToResult } from '../election/SkipToResult.tsx';
import { SequenceView } from '../messages/SequenceView.tsx';
import { useChart } from '../messages/use-chart.ts';
import { openResultOf } from '../result/open-result.ts';
import type { OpenExchange } from '../../../src/view/live/story-entries.ts';
import { Request, StopTraffic } from './Rows.tsx';

/** Longer sentences are set smaller, so that they take the same room. */
const SENTENCE_MAX = 92;

/** `row` is missing if the cursor has gone back to a message before its first step. */
export function OpenRow({ open, row }: { readonly open: OpenExchange; readonly row: StoryRow | undefined }): ReactElement {
  const live = useChart({ step: open.step?.event ?? 0 });
  const { chart = null } = live.result ?? {};
  const sentence = useStore((state) => (open.isAtCursor || row === undefined ? currentCaption(state) : rowText(row, state.run)));
  const hasCard = useStore((state) => openResultOf(state) !== null);
  const request = row === undefined ? null : summarizeRequest(row);
  // A takeover's title may name the winner before the cursor has reached that moment.
  const isTimed = chart !== null && (chart.kind !== 'takeover' || row?.quoted.facts.kind === 'winner');

  return (
    <li className="story-row story-open" data-present>
      <button
        type="button"
        className="story-summary"
        aria-current={open.isAtCursor ? 'step' : undefined}
        onClick={() => row !== undefined && goToStep(row.last.event)}
      >
        <time>{isTimed && tenthsText((row ?? chart).at)}</time>{' '}
        <span className="story-heading">
          {row === undefined || request === null ? <b>{chart?.title}</b> : <Request row={row} request={request} isOpen />}
        </span>{' '}
        <span className="story-sentence" data-long={sentence.length > SENTENCE_MAX || undefined}>
          {sentence}
        </span>
      </button>
      <SequenceView {...live} inside="story" first={open.first} isBesideCard={hasCard} />
      {chart?.isUndecided === true && <SkipToResult />}
      {row !== undefined && <StopTraffic row={row} />}
    </li>
  );
}
