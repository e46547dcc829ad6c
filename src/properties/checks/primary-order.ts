/**
 * I-PO, primary order (DSN'11), in three parts.
 *
 * Local primary order: a primary broadcasts consecutive zxids of its own epoch and commits them in that order. A server
 * that delivers one of them has delivered those before it.
 *
 * Global primary order: a server delivers transactions in the order of their epochs, so zxids never decrease. A
 * `commit` after a fast-forward of the same transaction violates this too (ZOOKEEPER-3598). A `sync` delivery may
 * repeat a transaction of the snapshot before it (SYNC-26), and is then ignored. I-REC checks the deliveries of
 * recovery and fast-forward.
 *
 * Primary integrity: a primary that begins to broadcast has delivered all committed transactions of earlier epochs.
 * After that, servers deliver transactions of earlier epochs only if these are in the committed history.
 *
 * Checked at each broadcast, commit and delivery. Exercised by a server's second delivery.
 */

import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import { counterOf, epochOf, makeZxid, type Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import type { CheckState } from '../check-state.ts';
import { isSameTxn, type NoteOf, type NoteOrigin } from '../fact.ts';
import { countCommittedUpTo, lastAppliedZxid, absorbCommittedTail } from '../ghost/applied-history.ts';
import { itemAt } from '../ghost/chunked-list.ts';
import type { GhostState, ServerGhost } from '../ghost/ghost.ts';
import { defineInvariant } from '../property.ts';

type Finding =
  /**
   * broadcast-order: the zxids that a primary broadcasts are not consecutive.
   * commit-order: the zxids that a primary commits are not consecutive.
   */
  | {
      readonly property: 'I-PO';
      readonly kind: 'broadcast-order' | 'commit-order';
      readonly operands: { readonly leader: number; readonly zxid: Zxid; readonly last: Zxid };
    }
  | {
      readonly property: 'I-PO';
      readonly kind: 'foreign-epoch';
      readonly operands: { readonly leader: number; readonly zxid: Zxid; readonly epoch: number };
    }
  /** A primary begins to broadcast before it has delivered `zxid` of an earlier primary. */
  | {
      readonly property: 'I-PO';
      readonly kind: 'primary-integrity';
      readonly operands: { readonly leader: number; readonly epoch: number; readonly zxid: Zxid };
    }
  /**
   * skipped: an earlier transaction of the same epoch was not delivered.
   * went-back: the zxid is not above the last delivery.
   * late: an old primary's transaction was delivered after a new one had begun.
   */
  | {
      readonly property: 'I-PO';
      readonly kind: 'skipped' | 'went-back' | 'late';
      readonly operands: { readonly sid: number; readonly zxid: Zxid; readonly last: Zxid };
    };

export const primaryOrderInvariant = defineInvariant({
  id: 'I-PO',
  statement: 'transactions are applied in the order they were proposed, and earlier epochs come first',
  exercisedBy: 'a server applies a second transaction',
  memory: null,
  types: ['broadcast', 'committed', 'delivered'],
  onNote: checkNote,
  sentence,
});

function checkNote(check: CheckState, note: EventNote, where: NoteOrigin): Finding | null {
  const server = check.ghost.servers[where.node];
  if (server === undefined) return null;
  if (note.type === 'delivered') return checkDelivery(check, server, note);
  if (note.type === 'committed') return checkCommit(server, note.zxid);
  return note.type === 'broadcast' ? checkBroadcast(check.ghost, server, note.zxid) : null;
}

/** A PrepRequestProcessor of an earlier term may still broadcast. Its Leader object is gone, so nobody receives it. */
function checkBroadcast(ghost: GhostState, server: ServerGhost, zxid: Zxid): Finding | null {
  const { sid: leader, lastBroadcast: last, currentEpoch } = server;
  const epoch = epochOf(zxid);
  if (epoch < currentEpoch || epoch < epochOf(last)) return null;

  if (epoch > currentEpoch) {
    return { property: 'I-PO', kind: 'foreign-epoch', operands: { leader, zxid, epoch: currentEpoch } };
  }

  const isFirst = epoch > epochOf(last);
  if (isFirst ? counterOf(zxid) !== 1 : zxid !== last + 1) {
    return { property: 'I-PO', kind: 'broadcast-order', operands: { leader, zxid, last } };
  }

  return isFirst ? checkIntegrity(ghost, server, epoch) : null;
}

function checkIntegrity({ committed }: GhostState, { sid: leader, line }: ServerGhost, epoch: number): Finding | null {
  absorbCommittedTail(line, committed);
  if (line.agree >= countCommittedUpTo(committed, makeZxid(epoch, 0))) return null;
  const missing = itemAt(committed, line.agree);
  return { property: 'I-PO', kind: 'primary-integrity', operands: { leader, epoch, zxid: missing?.zxid ?? -1 } };
}

function checkCommit({ sid: leader, lastCommit: last }: ServerGhost, zxid: Zxid): Finding | null {
  if (epochOf(zxid) === epochOf(last) ? zxid === last + 1 : counterOf(zxid) === 1) return null;
  return { property: 'I-PO', kind: 'commit-order', operands: { leader, zxid, last } };
}

function checkDelivery(
  { ghost, counts }: CheckState,
  server: ServerGhost,
  { txn, via }: NoteOf<'delivered'>,
): Finding | null {
  if (via !== 'commit' && via !== 'sync') return null;
  const { line, sid } = server;
  const { zxid } = txn;
  const last = lastAppliedZxid(line, ghost.committed);
  if (zxid <= last) {
    return via === 'sync' ? null : { property: 'I-PO', kind: 'went-back', operands: { sid, zxid, last } };
  }

  if (last > 0) counts['I-PO'] += 1;
  const isNext = epochOf(zxid) === epochOf(last) ? zxid === last + 1 : counterOf(zxid) === 1;
  if (!isNext) return { property: 'I-PO', kind: 'skipped', operands: { sid, zxid, last } };
  if (via === 'sync' || epochOf(zxid) >= ghost.maxBroadcastEpoch) return null;

  absorbCommittedTail(line, ghost.committed);
  const next = line.tail.length === 0 ? itemAt(ghost.committed, line.agree) : undefined;
  if (next !== undefined && isSameTxn(next, txn)) return null;
  return { property: 'I-PO', kind: 'late', operands: { sid, zxid, last: makeZxid(ghost.maxBroadcastEpoch, 1) } };
}

function sentence(f: Finding, w: NameLookup): string {
  const zxid = w.zxid(f.operands.zxid);
  switch (f.kind) {
    case 'broadcast-order':
      return `${w.server(f.operands.leader)} proposed ${zxid} after ${w.zxid(f.operands.last)}`;
    case 'commit-order':
      return `${w.server(f.operands.leader)} committed ${zxid} after ${w.zxid(f.operands.last)}`;
    case 'foreign-epoch':
      return `${w.server(f.operands.leader)} proposed ${zxid} while leading epoch ${f.operands.epoch}`;
    case 'primary-integrity':
      return `${w.server(f.operands.leader)} started proposing in epoch ${f.operands.epoch} before applying ${zxid} from an earlier epoch`;
    case 'skipped':
      return `${w.server(f.operands.sid)} applied ${zxid} right after ${w.zxid(f.operands.last)}, skipping the transactions in between`;
    case 'went-back':
      if (f.operands.zxid === f.operands.last) return `${w.server(f.operands.sid)} applied ${zxid} twice`;
      return `${w.server(f.operands.sid)} applied ${zxid} after it had already applied ${w.zxid(f.operands.last)}`;
    case 'late':
      return `${w.server(f.operands.sid)} applied ${zxid} from an old epoch after ${w.zxid(f.operands.last)} from a newer one`;
    default:
      return unreachable(f);
  }
}
