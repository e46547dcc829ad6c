/**
 * I-AGR, agreement and total order (DSN'11): the transactions that each server delivers are a prefix of the committed
 * sequence.
 *
 * Checked when a server delivers a commit. It is a violation if another transaction is committed at that position, or
 * if the server delivered a different one there earlier and did not discard it. Also checked when a server starts to
 * serve clients, because synchronization must have aligned it with the committed history by then (SYNC-57). Before
 * that, a tree may contain logged transactions that were never committed. Deliveries by `sync`, recovery and
 * fast-forward are therefore not checked immediately. Exercised by the delivery of a committed transaction.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { CheckState } from '../check-state.ts';
import { isSameTxn, type Txn, type NoteOrigin } from '../fact.ts';
import { lastAppliedZxid, absorbCommittedTail } from '../ghost/applied-history.ts';
import { itemAt } from '../ghost/chunked-list.ts';
import type { ServerGhost } from '../ghost/ghost.ts';
import { defineInvariant } from '../property.ts';

/**
 * order: the server delivered `zxid` where `expected` is committed.
 * diverged: an earlier delivery, `zxid`, takes the place of the committed `expected`.
 */
interface Finding {
  readonly property: 'I-AGR';
  readonly kind: 'order' | 'diverged';
  readonly operands: { readonly sid: number; readonly zxid: Zxid; readonly expected: Zxid };
}

export const agreement = defineInvariant({
  id: 'I-AGR',
  statement: 'all servers apply the same transactions in the same order',
  exercisedBy: 'a server applies a transaction',
  memory: null,
  types: ['delivered', 'serving'],
  onNote: checkNote,
  sentence: ({ kind, operands: { sid, zxid, expected } }, w) => {
    if (zxid === expected) {
      return `${w.zxid(zxid)} was used twice: ${w.server(sid)} applied a different transaction than the one that was committed`;
    }

    return kind === 'order'
      ? `${w.server(sid)} applied ${w.zxid(zxid)}, but the next committed transaction is ${w.zxid(expected)}`
      : `${w.zxid(expected)} was committed at a position where ${w.server(sid)} had already applied ${w.zxid(zxid)}`;
  },
});

function checkNote(check: CheckState, note: EventNote, where: NoteOrigin): Finding | null {
  const server = check.ghost.servers[where.node];
  if (server === undefined) return null;
  if (note.type === 'serving' && note.serving) return checkTail(check, server);
  return note.type === 'delivered' && note.via === 'commit' ? checkDelivery(check, server, note.txn) : null;
}

function checkDelivery(check: CheckState, server: ServerGhost, txn: Txn): Finding | null {
  const { committed } = check.ghost;
  const { line, sid } = server;
  absorbCommittedTail(line, committed);
  if (line.tail.length > 0) return checkTail(check, server);

  const next = itemAt(committed, line.agree);
  // Skip a repeated delivery, which I-PO checks, and a transaction beyond the committed history, which can't contradict
  // it.
  if (next === undefined || txn.zxid <= lastAppliedZxid(line, committed)) return null;

  check.counts['I-AGR'] += 1;
  if (next === txn || isSameTxn(next, txn)) return null;
  return { property: 'I-AGR', kind: 'order', operands: { sid, zxid: txn.zxid, expected: next.zxid } };
}

function checkTail({ ghost }: CheckState, { line, sid }: ServerGhost): Finding | null {
  absorbCommittedTail(line, ghost.committed);
  const [first] = line.tail;
  const next = itemAt(ghost.committed, line.agree);
  if (first === undefined || next === undefined) return null;
  return { property: 'I-AGR', kind: 'diverged', operands: { sid, zxid: first.zxid, expected: next.zxid } };
}
