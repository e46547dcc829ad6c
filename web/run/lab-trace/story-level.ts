/** Which rows of a trace's story each level of detail shows, and which one is the present. */
import type { StoryRow } from '../../../src/lab/trace/story/rows.ts';
import type { TRACE_LEVELS } from '../../text/trace.ts';
import type { TracedRun } from './indexed-trace.ts';

export type TraceLevel = keyof typeof TRACE_LEVELS;

export interface TraceCursor {
  readonly event: number;
  /** The time that playback has reached, which may lie between two events; null if the reader chose the event. */
  readonly playhead: number | null;
}

/** A live run shows its main steps until it has a violation. */
export function shownLevel({ story }: TracedRun, chosen: TraceLevel): TraceLevel {
  return chosen === 'violation' && story.verdict === null ? 'main' : chosen;
}

/** Returns the rows that Next stops at. The lists of events use the main steps. */
export function listRows(run: TracedRun, chosen: TraceLevel): readonly StoryRow[] {
  const { rows } = run.story;
  return shownLevel(run, chosen) === 'violation' ? rows.filter(({ level }) => level === 'steps') : rows;
}

/**
 * Returns the row of the event that the reader chose. Playback stays at the latest main step, so that heartbeats don't
 * replace it.
 */
export function presentRow({ story, events }: TracedRun, { event, playhead }: TraceCursor): StoryRow {
  const latest = playhead === null ? undefined : story.rows.findLast((row) => row.event <= event);
  // A live run's new past can be shorter, and arrives just before its cursor does.
  return latest ?? story.rowAt(Math.min(event, events.length));
}

export function withPresent(rows: readonly StoryRow[], present: StoryRow): StoryRow[] {
  return [
    ...rows.filter(({ event }) => event < present.event),
    present,
    ...rows.filter(({ event }) => event > present.event),
  ];
}

/** Whether an event is the step to look at first, or the one where the violation shows. */
export function isBadStep({ story, violation }: TracedRun, event: number): boolean {
  // The second of two leaders may have won fairly.
  return event === story.opening || (event === story.steps.at(-1) && violation?.rule !== 'election safety');
}
