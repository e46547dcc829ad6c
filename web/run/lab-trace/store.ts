/** The open trace, its cursor, and how much its panes show. */
import type { SpaceTimeAxis } from '../../../src/view/space-time/window.ts';
import { createStore } from '../../browser/create-store.ts';
import { actionText, type TRACE_PANE_TITLES } from '../../text/trace.ts';
import { filterEvents, type EventFilter } from './filter.ts';
import { subjectOf } from '../../../src/lab/trace/arrivals.ts';
import type { TracedRun } from './indexed-trace.ts';
import { listRows, type TraceCursor, type TraceLevel } from './story-level.ts';
import type { TraceAction } from '../../../src/lab/trace/schema.ts';
import type { SourceLine } from '../../../src/programs/program.ts';

export type TracePane = keyof typeof TRACE_PANE_TITLES;

interface Viewer extends Omit<EventFilter, 'mode'>, TraceCursor {
  readonly run: TracedRun | null;
  /** Counts the traces that were opened, so that each one gets a fresh diagram. */
  readonly opened: number;
  readonly level: TraceLevel;
  readonly messages: 'story' | 'all';
  readonly axis: SpaceTimeAxis;
  /** The most recently selected tabs, latest first. */
  readonly tabs: readonly TracePane[];
  /** The line of code that the reader has asked for, and what it did. Moving the cursor clears it. */
  readonly focus: (SourceLine & { readonly label: string }) | null;
  readonly isPlaying: boolean;
}

const FRESH = {
  axis: 'order',
  tabs: [],
  focus: null,
  isPlaying: false,
  playhead: null,
  level: 'violation',
  messages: 'story',
  search: '',
  only: null,
} as const;

export const traceViewerStore = createStore<Viewer>({ run: null, opened: 0, event: 1, ...FRESH });

export function showTracedRun(run: TracedRun): void {
  traceViewerStore.set({
    run,
    opened: traceViewerStore.get().opened + 1,
    event: run.story.opening ?? run.events.length,
    ...FRESH,
  });
}

export function goTo(event: number): void {
  traceViewerStore.set({
    event: Math.max(1, Math.min(traceViewerStore.get().run?.events.length ?? 1, event)),
    focus: null,
    isPlaying: false,
    playhead: null,
  });
}

export function showTab(pane: TracePane): void {
  traceViewerStore.set({ tabs: [...new Set([pane, ...traceViewerStore.get().tabs])] });
}

export function showLevel(level: TraceLevel): void {
  traceViewerStore.set({ level });
  showTab('story');
}

/** Shows the line that made an action, or one of that line's callers. */
export function showLine(action: TraceAction, place = action.lines?.[0]): void {
  if (place !== undefined) showPlace(place, actionText(action));
}

export function showPlace(place: SourceLine, label: string): void {
  traceViewerStore.set({ focus: { ...place, label }, isPlaying: false });
  showTab('code');
}

function moveTo(direction: 1 | -1, isWanted: (run: TracedRun, event: number) => boolean): void {
  const { run, event } = traceViewerStore.get();
  if (run === null) return;
  for (let next = event + direction; next >= 1 && next <= run.events.length; next += direction) {
    if (isWanted(run, next)) return goTo(next);
  }
}

/** Moves by one event, or to the nearest event of one node. */
export function step(direction: 1 | -1, node = -1): void {
  moveTo(direction, ({ events, names }, event) => node === -1 || subjectOf(events[event - 1]) === names[node]);
}

/** Moves to the nearest row of Story. Among all events, that's a main step. */
export function stepToRow(direction: 1 | -1): void {
  const { run, level } = traceViewerStore.get();
  if (run === null) return;

  const stops = new Set(
    level === 'output'
      ? filterEvents(run, { ...traceViewerStore.get(), mode: level })
      : listRows(run, level).map(({ event }) => event),
  );
  moveTo(direction, (_, event) => stops.has(event));
}

/** Index of the current event's server or client; -1 for the network. */
export function currentNode(): number {
  const { run, event } = traceViewerStore.get();
  return run?.names.indexOf(subjectOf(run.events[event - 1])) ?? -1;
}
