/** The story's rows: the past with its results, the present, and what's still to come. It's one tab stop, and the arrow keys move within it. */
import { lazy, Suspense, useMemo, useRef, useState, type KeyboardEvent, type ReactElement, type ReactNode } from 'react';
import type { Step } from '../../../src/view/live/steps.ts';
import { listStoryRows } from '../../../src/view/live/story-rows.ts';
import { goToStep } from '../../run/next-step.ts';
import { OUTSIDE_FRAMES, useQuery } from '../../run/use-query.ts';
import { isRunPlaying } from '../../store/playback.ts';
import type { State } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { isAtEnd, showsStoryRows, toldViolation } from '../../store/story.ts';
import { hasCaptionInBar } from '../../store/visible-panes.ts';
import { STARTING_TEXT } from '../../text/page.ts';
import { STORY_TEXT } from '../../text/story.ts';
import { ResultAnnouncement, ResultCard, ResultRow } from '../result/LazyResults.tsx';
import { idOf, openResultOf } from '../result/open-result.ts';
import { useCauses } from '../result/use-causes.ts';
import { Caption } from '../timeline/Caption.tsx';
import { chartedRow, chartedStep, lastNumberedEvent, openStep } from './contents.ts';
import { DemonstrationOffer } from './Demonstrations.tsx';
import { EndRow, GuideConclusion } from './EndRow.tsx';
import { findLastingTakeover, listEntries, type Entry, type StoryContents } from '../../../src/view/live/story-entries.ts';
import { CauseRow, FailureRow, PastRow, PointRow, PrintRow, ReasonsRow, UpcomingRow } from './Rows.tsx';
import { usePresentInView } from './use-present-in-view.ts';
import { ViolationSteps } from './violation-parts.ts';

const OpenRow = lazy(async () => ({ default: (await import('./OpenRow.tsx')).OpenRow }));

const NO_CAUSES = [] as const;

/** `children` go above the rows, and scroll away with them. */
export function StoryList({ children }: { readonly children: ReactNode }): ReactElement {
  const violation = useStore(toldViolation);
  const earlier = useStore((state) => (lastNumberedEvent(state) === 0 ? state.live.progress.earlier : 0));
  const current = useStore(openStep);
  const open = useStore(openResultOf);
  const [explained, setExplained] = useState(0);
  const isExplained = open !== null && idOf(open) === explained;
  const answer = useCauses(isExplained ? open : null);
  const contents = useContents();
  const hasOwnStory = useStore((state) => state.run?.hasPrograms === true || lastNumberedEvent(state) > 0);
  // With several faults, Why? first has to say on the card which of them were needed.
  const mayLast = isExplained ? open.faultCount === 1 : !hasOwnStory;
  const isEarlierCardOpen = open !== null && idOf(open) !== idOf(contents.results.at(-1));
  const opened = contents.open ?? (mayLast && !isEarlierCardOpen ? findLastingTakeover(contents) : null);
  const entries = listEntries({ ...contents, open: opened, causes: answer?.causes ?? NO_CAUSES });

  const box = useRef<HTMLElement>(null);
  const content = useRef<HTMLDivElement>(null);
  const numbered = useStore(({ explanation, cursor }) => explanation?.steps.findLast(({ event }) => event <= cursor.event)?.number);
  const pastCount = entries.findIndex(({ kind }) => kind === 'caption');
  // Playback doesn't scroll a chart away for the steps that follow it, but Next does.
  const isAtLaterStep = useStore((state) => !isRunPlaying(state) && chartedRow(state) === 0 && current?.event === state.cursor.event);
  const isOnChart = opened !== null && !isAtLaterStep;
  const moment = isOnChart ? [opened.first, isExplained] : [current?.event, pastCount, numbered];
  usePresentInView(box, content, [...moment, open && idOf(open)].join(), isOnChart);

  const stop =
    entries.find(({ kind }) => kind === 'open') ??
    entries.findLast(({ kind }) => kind === 'row') ??
    entries.find(({ kind }) => kind === 'upcoming');
  const renderEntry = (entry: Entry): ReactElement => {
    if (entry.kind !== 'result')
      return <EntryView entry={entry} current={contents.open === null ? current : null} isStop={entry === stop} />;
    if (open === null || idOf(open) !== idOf(entry.result)) return <ResultRow result={entry.result} />;
    return (
      <li className="story-result" data-present>
        <ResultCard result={open} why={isExplained ? answer : undefined} onWhy={() => setExplained(isExplained ? 0 : idOf(open))} />
      </li>
    );
  };

  return (
    <section className="story-list" ref={box} aria-label={STORY_TEXT.rows}>
      <div ref={content}>
        {children}
        {earlier > 0 && (
          <button type="button" className="link story-note" onClick={() => goToStep(earlier)}>
            {STORY_TEXT.earlier}
          </button>
        )}
        {violation !== null && <ViolationSteps explanation={violation} />}
        {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- It handles the keys of its buttons. */}
        <ol className="story-rows" onKeyDown={moveFocus}>
          {entries.map((entry) => (
            <Suspense key={entry.key}>{renderEntry(entry)}</Suspense>
          ))}
        </ol>
        {contents.end === null && <GuideConclusion />}
      </div>
      <ResultAnnouncement />
    </section>
  );
}

/** A violation's numbered steps stand for everything up to their last one, which is also the end. */
function useContents(): Omit<StoryContents, 'causes'> {
  const since = useStore(lastNumberedEvent);
  const all = useStore(({ live }) => live.progress.rows);
  const rows = useMemo(() => listStoryRows(all).filter((row) => row.first > since), [all, since]);
  const first = useStore(chartedRow);
  const step = useStore(chartedStep);
  const open = first === 0 ? null : { first, step, isAtCursor: true };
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
  readonly entry: Exclude<Entry, { readonly kind: 'result' }>;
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
    case 'open':
      return <OpenRow open={entry.open} row={entry.row} />;
    case 'reasons':
      return <ReasonsRow rows={entry.rows} />;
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

/** Divides the past from the future, and has whatever the caption adds to the open row. */
function PresentRow(): ReactElement {
  const hasCaption = useStore((state) => showsStoryRows(state) && !hasCaptionInBar(state));
  const hasOutcome = useStore((state) => isAtEnd(state) || openResultOf(state) !== null);
  const isLoading = useStore(({ playback }) => playback.kind === 'catching-up');
  return (
    <li className="story-present" data-present>
      {hasOutcome && <TimingCaveat />}
      {hasCaption && !isLoading && <Caption />}
      {isLoading ? <p className="story-note">{STARTING_TEXT}</p> : <DemonstrationOffer />}
    </li>
  );
}

function TimingCaveat(): ReactElement | null {
  const caveat = useQuery('timingCaveat', null, OUTSIDE_FRAMES) ?? null;
  return caveat === null ? null : <p className="story-note">{caveat}</p>;
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>('.story-row button')];
  const index = buttons.findIndex((button) => button === event.target);
  if (by === undefined || index === -1) return;

  event.preventDefault();
  buttons[index + by]?.focus();
}
