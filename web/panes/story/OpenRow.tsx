/**
 * Story's open row: a title, one sentence that stays in place, and the exchange's chart. A takeover also has its causes
 * and its result.
 */
import { useRef, type ReactElement, type ReactNode, type RefObject } from 'react';
import { tenthsText } from '../../../src/text/time.ts';
import type { StoryRow } from '../../../src/view/live/story-rows.ts';
import { useSize } from '../../browser/use-size.ts';
import { goToStep } from '../../run/next-step.ts';
import { useStore } from '../../store/store.ts';
import { isToldByVotes, rowText, summarizeRequest } from '../../text/story.ts';
import { reasonsText } from '../../text/takeover.ts';
import { SkipToResult } from '../election/SkipToResult.tsx';
import { SequenceView } from '../messages/SequenceView.tsx';
import { useChart } from '../messages/use-chart.ts';
import type { OpenExchange, TakeoverLead } from '../../../src/view/live/story-entries.ts';
import { chartSentence } from './contents.ts';
import { LaterSteps } from './LaterSteps.tsx';
import { Request, StopTraffic } from './Rows.tsx';

/** Longer sentences are set smaller, so that they take the same room. */
const SENTENCE_MAX = 92;

interface Props {
  readonly open: OpenExchange;
  /** Missing if the cursor has gone back to a message before its first step. */
  readonly row: StoryRow | undefined;
  readonly lead: TakeoverLead | null;
  /** Story's list, whose height limits the row's. */
  readonly list: RefObject<HTMLElement | null>;
  /** The result, which goes below the chart. */
  readonly children: ReactNode;
}

export function OpenRow({ open, row, lead, list, children }: Props): ReactElement {
  const live = useChart({ step: open.step?.event ?? 0 });
  const { chart = null } = live.result ?? {};
  const sentence = useStore((state) =>
    open.isAtCursor || row === undefined ? chartSentence(state) : rowText(row, state.run),
  );
  const request = row === undefined ? null : summarizeRequest(row);

  const at = chart?.kind === 'takeover' ? chart.titleAt : chart && (row ?? chart).at;
  const isSentenceSpare = !open.isAtCursor && row !== undefined && isToldByVotes(row);

  const foot = useRef<HTMLDivElement>(null);
  const surroundings = [useSize(list).height, useSize(foot).height, open.isAtCursor].join();

  return (
    <li className="story-row story-open" data-present data-lasting={!open.isAtCursor || undefined}>
      {lead !== null && <Lead lead={lead} leavers={chart?.leavers ?? []} />}
      <button
        type="button"
        className="story-summary"
        aria-current={open.isAtCursor ? 'step' : undefined}
        onClick={() => row !== undefined && goToStep(row.last.event)}
      >
        <time>{at !== null && tenthsText(at)}</time>{' '}
        <span className="story-heading">
          {row === undefined || request === null ? (
            <b>{chart?.title}</b>
          ) : (
            <Request row={row} request={request} isOpen />
          )}
        </span>{' '}
        <span
          className="story-sentence"
          data-long={sentence.length > SENTENCE_MAX || undefined}
          data-spare={isSentenceSpare || undefined}
        >
          {sentence}
        </span>
      </button>
      <SequenceView {...live} inside="story" first={open.first} surroundings={surroundings} />
      {chart?.isUndecided === true && <SkipToResult />}
      {row !== undefined && <StopTraffic row={row} />}
      <div ref={foot} className={children === null ? undefined : 'story-result'}>
        {children}
        {!open.isAtCursor && <LaterSteps list={list} />}
      </div>
    </li>
  );
}

/** A click goes to where it all began. */
function Lead({ lead, leavers }: { readonly lead: TakeoverLead; readonly leavers: readonly string[] }): ReactElement {
  const run = useStore((state) => state.run);
  const first = lead.action ?? lead.reasons[0];
  if (first === undefined) return <div className="story-reasons" />;

  return (
    <button type="button" className="story-reasons" tabIndex={-1} onClick={() => goToStep(first.quoted.event)}>
      {lead.action !== null && <b>{rowText(lead.action, run)}</b>} {reasonsText(lead, run, leavers)}
    </button>
  );
}
