/**
 * The story's rows: the past with its results, the present, and what's still to come. It's one tab stop, and the arrow
 * keys move within it.
 */
import {
  lazy,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactElement,
  type ReactNode,
  type RefObject,
} from 'react';
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import type { Step } from '../../../src/view/live/steps.ts';
import { listStoryRows } from '../../../src/view/live/story-rows.ts';
import { LiveSuspense } from '../../run/LiveSuspense.tsx';
import { goToStep } from '../../run/next-step.ts';
import { isRunPlaying } from '../../store/playback.ts';
import type { State } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { toldViolation } from '../../store/story.ts';
import { STARTING_TEXT } from '../../text/page.ts';
import { STORY_TEXT } from '../../text/story.ts';
import { ResultAnnouncement, ResultCard, ResultRow } from '../result/LazyResults.tsx';
import { chooseResult, idOf } from '../result/open-result.ts';
import { useCauses } from '../result/use-causes.ts';
import { chartedRow, chartedStep, lastNumberedEvent, openStep, toldAboveChart } from './contents.ts';
import { DemonstrationOffer } from './Demonstrations.tsx';
import { EndRow, GuideConclusion } from './EndRow.tsx';
import { listEntries, type Entry, type StoryContents } from '../../../src/view/live/story-entries.ts';
import { CauseRow, FailureRow, PastRow, PointRow, PrintRow, UpcomingRow } from './Rows.tsx';
import { useOpenParts, useRoomForBoth, type OpenParts } from './use-open-parts.ts';
import { usePresentInView } from './use-present-in-view.ts';
import { ViolationSteps } from './violation-parts.ts';

const OpenRow = lazy(async () => ({ default: (await import('./OpenRow.tsx')).OpenRow }));

const NO_CAUSES = [] as const;

/** `children` go above the rows, and scroll away with them. */
export function StoryList({ children }: { readonly children: ReactNode }): ReactElement {
  const violation = useStore(toldViolation);
  const current = useStore(openStep);
  const box = useRef<HTMLElement>(null);
  const content = useRef<HTMLDivElement>(null);
  const contents = useContents();
  const [explained, setExplained] = useState(0);
  const parts = useOpenParts(contents, explained, useRoomForBoth(box, content));
  const { chart, card, isExplained } = parts;
  const answer = useCauses(isExplained ? card : null);
  const entries = listEntries({ ...contents, open: chart, causes: answer?.causes ?? NO_CAUSES });
  useStoryInView(box, content, entries, parts);

  const stop = findTabStop(entries);
  const isOpen = (result: FaultResult): boolean => card !== null && idOf(card) === idOf(result);
  const toggleWhy = (result: FaultResult): void => {
    chooseResult(idOf(result));
    setExplained(isExplained ? 0 : idOf(result));
  };

  const renderResult = (result: FaultResult, isBelowChart: boolean): ReactElement => {
    if (isOpen(result)) {
      return <ResultCard result={result} why={isExplained ? answer : undefined} onWhy={() => toggleWhy(result)} />;
    }
    const form = result === contents.results.at(-1) ? 'latest' : 'earlier';
    return <ResultRow result={result} form={isBelowChart ? 'takeover' : form} />;
  };

  const renderEntry = (entry: Entry): ReactElement => {
    if (entry.kind === 'open') {
      return (
        <OpenRow open={entry.open} row={entry.row} lead={entry.lead} list={box}>
          {entry.result && <LiveSuspense>{renderResult(entry.result, true)}</LiveSuspense>}
        </OpenRow>
      );
    }
    if (entry.kind !== 'result') {
      return <EntryView entry={entry} current={contents.open === null ? current : null} isStop={entry === stop} />;
    }
    return (
      <li className="story-result" data-present={isOpen(entry.result) || undefined}>
        {renderResult(entry.result, false)}
      </li>
    );
  };

  return (
    <section className="story-list" ref={box} aria-label={STORY_TEXT.rows}>
      <div ref={content}>
        {children}
        <EarlierSteps />
        {violation !== null && <ViolationSteps explanation={violation} />}
        {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- It handles the keys of its buttons. */}
        <ol className="story-rows" onKeyDown={moveFocus}>
          {entries.map((entry) => (
            <LiveSuspense key={entry.key}>{renderEntry(entry)}</LiveSuspense>
          ))}
        </ol>
        {contents.end === null && <GuideConclusion />}
      </div>
      <ResultAnnouncement />
    </section>
  );
}

function EarlierSteps(): ReactElement | null {
  const earlier = useStore((state) => (lastNumberedEvent(state) === 0 ? state.live.progress.earlier : 0));
  if (earlier === 0) return null;

  return (
    <button type="button" className="link story-note" onClick={() => goToStep(earlier)}>
      {STORY_TEXT.earlier}
    </button>
  );
}

function findTabStop(entries: readonly Entry[]): Entry | undefined {
  return (
    entries.find(({ kind }) => kind === 'open') ??
    entries.findLast(({ kind }) => kind === 'row') ??
    entries.find(({ kind }) => kind === 'upcoming')
  );
}

function useStoryInView(
  box: RefObject<HTMLElement | null>,
  content: RefObject<HTMLElement | null>,
  entries: readonly Entry[],
  { chart, card, isExplained }: OpenParts,
): void {
  const current = useStore(openStep);
  const numbered = useStore(
    ({ explanation, cursor }) => explanation?.steps.findLast(({ event }) => event <= cursor.event)?.number,
  );
  const pastCount = entries.findIndex(({ kind }) => kind === 'present');

  // Playback doesn't scroll a chart away for the steps that follow it, but Next does.
  const isAtLaterStep = useStore(
    (state) => !isRunPlaying(state) && chartedRow(state) === 0 && current?.event === state.cursor.event,
  );
  const isOnChart = chart !== null && !isAtLaterStep;
  const moment = isOnChart ? [chart.first, chart.isAtCursor, isExplained] : [current?.event, pastCount, numbered];
  usePresentInView(box, content, [...moment, card && idOf(card)].join(), isOnChart);
}

/** A violation's numbered steps stand for everything up to their last one, which is also the end. */
function useContents(): Omit<StoryContents, 'causes'> {
  const since = useStore(lastNumberedEvent);
  const all = useStore(({ live }) => live.progress.rows);
  const rows = useMemo(() => listStoryRows(all).filter((row) => row.first > since), [all, since]);
  const first = useStore(chartedRow);
  const step = useStore(chartedStep);
  const toldEvent = useStore(toldAboveChart);
  const open = first === 0 ? null : { first, step, isAtCursor: true, toldEvent };
  const failedLines = useStore(({ live }) => live.progress.failedLines).filter(({ event }) => event > since);
  const prints = useStore(({ live }) => live.progress.prints);
  const results = useStore(({ live }) => live.results).filter(({ event }) => event > since);
  const upcoming = useStore(({ outlook }) => outlook.upcoming);
  const points = useStore(({ outline }) => outline?.points)?.map(({ event }) => event) ?? [];
  const end = useStore(({ outlook }) => (outlook.hasEnd ? (outlook.end?.event ?? Infinity) : null));
  const reached = useStore(lastReachedMark);

  if (since > 0) return { rows, open, failedLines, prints, results, upcoming: [], points: [], end: null, reached };
  return { rows, open, failedLines, prints, results, upcoming, points, end, reached };
}

/** Unlike the cursor, this rarely changes, so the list doesn't render with every frame. */
function lastReachedMark({ outline, outlook, cursor }: State): number {
  const marks = [outlook.end, ...(outline?.points ?? [])].map((mark) => mark?.event ?? 0);
  return Math.max(0, ...marks.filter((event) => event <= cursor.event));
}

interface EntryProps {
  readonly entry: Exclude<Entry, { readonly kind: 'result' | 'open' }>;
  readonly current: Step | null;
  /** Whether the Tab key stops at it. */
  readonly isStop: boolean;
}

function EntryView({ entry, current, isStop }: EntryProps): ReactElement {
  switch (entry.kind) {
    case 'row': {
      const { first, last } = entry.row;
      const isCurrent = first === current?.sequence.first && (last.event === current.event || last.isAside === true);
      return <PastRow row={entry.row} reason={entry.reason} isCurrent={isCurrent} isStop={isStop} />;
    }
    case 'cause':
      return <CauseRow cause={entry.cause} />;
    case 'failure':
      return <FailureRow failure={entry.failure} isFirst={entry.isFirst} />;
    case 'print':
      return <PrintRow print={entry.print} />;
    case 'upcoming':
      return <UpcomingRow step={entry.step} isStop={isStop} />;
    case 'point':
      return <PointRow index={entry.index} />;
    case 'end':
      return <EndRow />;
    default:
      return <PresentRow />;
  }
}

/** Divides the past from the future. */
function PresentRow(): ReactElement {
  const isLoading = useStore(({ playback }) => playback.kind === 'catching-up');
  return (
    <li className="story-present" data-present>
      {isLoading ? <p className="story-note">{STARTING_TEXT}</p> : <DemonstrationOffer />}
    </li>
  );
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>('.story-row button:not(.story-result *)')];
  const index = buttons.findIndex((button) => button === event.target);
  if (by === undefined || index === -1) return;

  event.preventDefault();
  buttons[index + by]?.focus();
}
