/**
 * I-INT, integrity (DSN'11): a server delivers only what some primary broadcast. This includes deliveries by a replay
 * of the log, because everything in a log was once proposed. Checked at each delivery; exercised by the first one.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin } from '../fact.ts';
import { firstBroadcastAt, findBroadcast } from '../ghost/broadcast-index.ts';
import { sidOfNode } from '../ghost/ghost.ts';
import { defineInvariant } from '../property.ts';

/**
 * The server delivered a transaction that no primary broadcast, or whose content differs from the broadcast with this
 * zxid.
 */
interface Finding {
  readonly property: 'I-INT';
  readonly kind: 'never-broadcast' | 'other-content';
  readonly operands: { readonly sid: number; readonly zxid: Zxid };
}

export const integrityInvariant = defineInvariant({
  id: 'I-INT',
  statement: 'servers apply only transactions that a leader proposed',
  exercisedBy: 'a server applies a transaction',
  memory: null,
  types: ['delivered'],
  onNote: checkNote,
  sentence: (f, w) =>
    f.kind === 'never-broadcast'
      ? `${w.server(f.operands.sid)} applied ${w.zxid(f.operands.zxid)}, which no leader ever proposed`
      : `the transaction that ${w.server(f.operands.sid)} applied as ${w.zxid(f.operands.zxid)} differs from the one proposed with that zxid`,
});

function checkNote({ ghost, counts }: CheckState, note: EventNote, where: NoteOrigin): Finding | null {
  if (note.type !== 'delivered') return null;
  counts['I-INT'] += 1;
  const { zxid, txn } = note;
  if (findBroadcast(ghost.book, txn) !== null) return null;

  const kind = firstBroadcastAt(ghost.book, zxid) === null ? 'never-broadcast' : 'other-content';
  return { property: 'I-INT', kind, operands: { sid: sidOfNode(ghost, where.node), zxid } };
}
