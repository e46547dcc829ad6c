/**
 * Records the events that a lesson keeps showing after they've happened: votes, commits, synchronizations, and what
 * clients received.
 */

import { notesOf, type EventNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { countUpToEvent } from './binary-search.ts';

const TYPES = [
  'election-started',
  'established',
  'committed',
  'sync-plan',
  'truncated',
  'snapshot-begun',
  'snapshot-done',
  'node-down',
  'recovered',
  'follower-ahead',
  'connect-refused-newer-zxid',
  'client-session',
  'client-expired',
  'client-invoked',
  'client-returned',
  'client-sequence',
  'client-sequence-done',
  'client-event',
  'client-resets-watches',
] as const;

type HighlightType = (typeof TYPES)[number];

export interface LessonHighlight<T extends HighlightType = HighlightType> {
  readonly event: number;
  /** Virtual time, in microseconds. */
  readonly at: number;
  readonly node: number;
  readonly note: Extract<EventNote, { readonly type: T }>;
}

const RECORDED: ReadonlySet<string> = new Set(TYPES);
/** How far back a view model looks, so that its cost doesn't grow with the run. */
const RECENT_MAX = 1000;

const isRecorded = (note: EventNote): note is LessonHighlight['note'] => RECORDED.has(note.type);

export function recordHighlights(highlights: LessonHighlight[], { world: { record, now } }: Ensemble): void {
  for (const note of notesOf(record)) {
    if (isRecorded(note)) highlights.push({ event: record.id, at: now, node: record.node, note });
  }
}

export function recentHighlights(highlights: readonly LessonHighlight[], event: number): readonly LessonHighlight[] {
  const end = countUpToEvent(highlights, event);
  return highlights.slice(Math.max(0, end - RECENT_MAX), end);
}

/** Selects the highlights of one type: those of `node`, or of every node if it's omitted. */
export function filterHighlights<T extends HighlightType>(
  highlights: readonly LessonHighlight[],
  type: T,
  node?: number,
): LessonHighlight<T>[] {
  return highlights.filter(
    (each): each is LessonHighlight & LessonHighlight<T> =>
      each.note.type === type && (node === undefined || each.node === node),
  );
}

/** Drops what happened before the node last went down. */
export function highlightsSinceLastCrash(
  highlights: readonly LessonHighlight[],
  node: number,
): readonly LessonHighlight[] {
  return highlights.slice(highlights.findLastIndex((each) => each.node === node && each.note.type === 'node-down') + 1);
}
