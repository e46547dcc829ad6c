/**
 * I-SYNC: a sync followed by a read is linearizable. The read shows every write that had returned when the sync was
 * called. It is also not older than any other read after a sync that had returned by then. ZooKeeper does not guarantee
 * this. A deposed leader that does not know it yet answers a sync by itself (SYNCOP-06, ZOOKEEPER-1675), and even the
 * current leader may lag behind its followers (SYNCOP-09). The property is therefore checked only on request.
 *
 * Exercised by a read after a sync in the same session.
 */

import type { EventNote } from '../../actions/note.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin } from '../fact.ts';
import type { HistoryGhost } from '../history/history-ghost.ts';
import { identifyCall, describeCall, toHistoryEntry, isTreeRead, type CallIdentity } from '../history/history.ts';
import { historyMemory } from '../history/update.ts';
import { defineInvariant } from '../property.ts';

/** A read after `sync` shows an older state than `other`, which had returned when the sync was called. */
interface Finding {
  readonly property: 'I-SYNC';
  readonly kind: 'stale';
  readonly operands: {
    readonly call: CallIdentity;
    readonly path: string;
    readonly sync: CallIdentity;
    readonly other: CallIdentity;
  };
}

export const syncReadsInvariant = defineInvariant({
  id: 'I-SYNC',
  isOptional: true,
  statement: 'a read that follows a sync sees every write that completed before the sync',
  exercisedBy: 'a client reads after a sync',
  memory: historyMemory,
  types: ['client-returned'],
  onNote: checkNote,
  sentence: ({ operands: { call, sync, other } }, w) =>
    `${describeCall(call, w)} missed ${describeCall(other, w)}, which had completed before ${describeCall(sync, w)}`,
});

function checkNote(
  { ghost, counts }: CheckState,
  note: EventNote,
  where: NoteOrigin,
  history: HistoryGhost,
): Finding | null {
  const client = ghost.clients[where.node];
  const entry = client === undefined ? null : toHistoryEntry(note, client.name);
  if (entry?.type !== 'returned' || entry.outcome !== 'answered' || !isTreeRead(entry.operation)) return null;

  const synced = history.sessions.get(entry.session)?.synced ?? null;
  if (synced === null) return null;

  counts['I-SYNC'] += 1;
  if (entry.zxid >= synced.covers.zxid) return null;

  const { covers, sync } = synced;
  return {
    property: 'I-SYNC',
    kind: 'stale',
    operands: { call: identifyCall(entry), sync, other: covers.by, path: sync.path },
  };
}
