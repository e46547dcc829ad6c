/**
 * I-WORD, watch before read: a client that watches a znode receives the event before it sees the new state. A server
 * sends everything to a client through one queue (WATCH-28), so the event must even precede any reply whose zxid covers
 * the change.
 *
 * A reply that covers a change while the event is missing violates either this property or I-WLOST. It violates this
 * one if a server has already queued the event, or if the event arrives later. Exercised by an event for a change to a
 * watched znode.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';
import { watchMemory } from '../ghost/watch-ghost.ts';
import { isWatchSatisfiedBy, type TrackedWatch, type WatchGhost } from '../ghost/watch-registry.ts';
import { defineInvariant } from '../property.ts';

/**
 * A reply showed the client `seen` before the event for the change at `changed` arrived (I-WORD), or the event never
 * arrived (I-WLOST).
 */
export interface WatchViolation<Id extends 'I-WORD' | 'I-WLOST'> {
  readonly property: Id;
  readonly kind: 'watch';
  readonly operands: {
    readonly client: string;
    readonly path: string;
    /** Set if `path` lies below a recursive watch: the path of that watch. */
    readonly watched?: string;
    readonly table: string;
    readonly changed: Zxid;
    readonly seen: Zxid;
  };
}

type Finding = WatchViolation<'I-WORD'>;

export const watchOrderInvariant = defineInvariant({
  id: 'I-WORD',
  statement: 'a client receives a watch event before it sees the change that triggered it',
  exercisedBy: 'a watch fires',
  memory: watchMemory,
  types: ['client-returned', 'client-event'],
  onNote: checkNote,
  atEnd: checkEnd,
  sentence: ({ operands }, w) => {
    const [watch, change] = nameWatchAndChange(operands, w);
    return `${operands.client} saw data as of ${w.zxid(operands.seen)} before its ${watch} fired for ${change}`;
  },
});

function checkNote(check: CheckState, note: EventNote, where: NoteOrigin, watches: WatchGhost): Finding | null {
  const due = watches.clients.get(where.node)?.due ?? [];
  if (note.type === 'client-event') return checkEvent(check, note, where, due);
  return note.type === 'client-returned' && note.zxid !== -1 ? checkReply(check, note.zxid, where.node, due) : null;
}

function checkEnd(check: CheckState, _at: number, watches: WatchGhost): Finding | null {
  for (const [node, { due }] of watches.clients) {
    for (const watch of due) {
      if (watch.overdueAt !== -1 && watch.fired) return makeWatchViolation('I-WORD', check, node, watch);
    }
  }
  return null;
}

/** Builds the violation, which has the same form for both watch properties. */
export function makeWatchViolation<Id extends 'I-WORD' | 'I-WLOST'>(
  property: Id,
  { ghost }: CheckState,
  node: number,
  { path, watched, table, due: changed, seen }: TrackedWatch,
): WatchViolation<Id> {
  const client = ghost.clients[node]?.name ?? '';
  return {
    property,
    kind: 'watch',
    operands: { client, path, ...(watched !== undefined && { watched }), table, changed, seen },
  };
}

/** Returns the watch and the change that it had to report, as noun phrases. */
export function nameWatchAndChange(
  { path, watched, table, changed }: Finding['operands'],
  w: Pick<NameLookup, 'zxid'>,
): [string, string] {
  return [
    `${table} watch on ${watched ?? path}`,
    `the change ${watched === undefined ? '' : `to ${path} `}at zxid ${w.zxid(changed)}`,
  ];
}

function checkReply(check: CheckState, zxid: number, node: number, due: readonly TrackedWatch[]): Finding | null {
  for (const watch of due) {
    if (watch.due <= zxid && watch.fired) return makeWatchViolation('I-WORD', check, node, { ...watch, seen: zxid });
  }
  return null;
}

function checkEvent(
  check: CheckState,
  note: NoteOf<'client-event'>,
  { node }: NoteOrigin,
  due: readonly TrackedWatch[],
): Finding | null {
  for (const watch of due) {
    if (!isWatchSatisfiedBy(watch, note)) continue;
    check.counts['I-WORD'] += 1;
    if (watch.overdueAt !== -1) return makeWatchViolation('I-WORD', check, node, watch);
  }
  return null;
}
