/** The open trace, its cursor, and the filters of its event list. */
import type { SpaceTimeAxis } from '../../../src/view/space-time/window.ts';
import { createStore } from '../../browser/create-store.ts';
import { actionText, type TRACE_PANE_TITLES } from '../../text/trace.ts';
import type { EventFilter } from './filter.ts';
import { isKeyEvent, subjectOf, type TracedRun } from './indexed-trace.ts';
import type { TraceAction } from '../../../src/lab/trace/schema.ts';
import type { SourceLine } from '../../../src/programs/program.ts';

export type TracePane = keyof typeof TRACE_PANE_TITLES;

interface Viewer extends EventFilter {
  readonly run: TracedRun | null;
  /** Counts the traces that were opened, so that each one gets a fresh diagram. */
  readonly opened: number;
  readonly event: number;
  readonly axis: SpaceTimeAxis;
  /** The most recently selected tabs, latest first. */
  readonly tabs: readonly TracePane[];
  /** The line of code that the reader has asked for, and what it did. Moving the cursor clears it. */
  readonly focus: (SourceLine & { readonly label: string }) | null;
  readonly isPlaying: boolean;
  /** The time that playback has reached, which may lie between two events; null if the reader chose the event. */
  readonly playhead: number | null;
}

const FRESH = { axis: 'order', tabs: [], focus: null, isPlaying: false, playhead: null, mode: 'all', search: '', only: null } as const;

export const traceViewerStore = createStore<Viewer>({ run: null, opened: 0, event: 1, ...FRESH });

export function showTracedRun(run: TracedRun): void {
  traceViewerStore.set({ run, opened: traceViewerStore.get().opened + 1, event: run.steps.at(-1) ?? run.events.length, ...FRESH });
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

/** Shows the line that made an action, or one of that line's callers. */
export function showLine(action: TraceAction, place = action.lines?.[0]): void {
  if (place === undefined) return;
  traceViewerStore.set({ focus: { ...place, label: actionText(action) }, isPlaying: false });
  showTab('code');
}

function moveTo(direction: 1 | -1, isWanted: (run: TracedRun, event: number) => boolean): void {
  const { run, event } = traceViewerStore.get();
  if (run === null) return;
  for (let next = event + direction; next >= 1 && next <= run.events.length; next += direction) if (isWanted(run, next)) return goTo(next);
}

/** Moves by one event, or to the nearest event of one node. */
export function step(direction: 1 | -1, node = -1): void {
  moveTo(direction, ({ events, names }, event) => node === -1 || subjectOf(events[event - 1]) === names[node]);
}

export const stepToKeyEvent = (direction: 1 | -1): void => moveTo(direction, isKeyEvent);

/** Index of the current event's server or client; -1 for the network. */
export function currentNode(): number {
  const { run, event } = traceViewerStore.get();
  return run?.names.indexOf(subjectOf(run.events[event - 1])) ?? -1;
}
