/** A full event of a run, as a replay produces it. The stored trace (ensemble/trace.ts) has fewer fields. */

import type { Effect, Item } from '../base/step.ts';
import type { EventRecord } from '../kernel/world.ts';
import { notesOf, type EventNote } from './note.ts';

/** A row of the stored trace, plus the event's actor, input, effect and notes. */
export interface TraceEvent {
  readonly id: number;
  readonly at: number;
  readonly node: number;
  readonly thread: number;
  readonly actor: EventRecord['actor'];
  readonly input: Item | null;
  readonly effect: Effect | null;
  readonly cause: number;
  readonly notes: readonly EventNote[];
}

/** Copies the event record, which the kernel reuses for the next event. */
export function traceEventOf(record: EventRecord): TraceEvent {
  const { id, at, node, thread, actor, input, effect, cause } = record;
  return { id, at, node, thread, actor, input, effect, cause, notes: notesOf(record).slice() };
}
