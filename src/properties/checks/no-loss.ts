/**
 * I-LOSS: the initial history of an established epoch is a prefix of that of every later epoch. Each transaction that
 * was committed or shown to a client is in the history of every leader established later. This is Zab's primary
 * integrity and agreement from the leader's point of view (I-8 of Remix).
 *
 * Checked when a leader is established: its history must contain all committed transactions. If a later epoch is
 * established already, the history must contain everything committed in earlier epochs, and nothing that the later
 * epoch lacks. Also checked when a leader commits a transaction of an epoch before the newest established one: the
 * newest one's history must contain it. A history may be longer than the committed one, because it becomes committed
 * with its leader (SYNC-57). Exercised when a leader is established after something was committed.
 */

import type { EventNote } from '../../actions/note.ts';
import { assert, unreachable } from '../../base/assert.ts';
import { epochOf, makeZxid, type Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import type { CheckState } from '../check-state.ts';
import { isSameTxn, type NoteOrigin, type Txn } from '../fact.ts';
import { countCommittedUpTo, isCommitted, absorbCommittedTail } from '../ghost/applied-history.ts';
import { firstBroadcastAt, latestBroadcastBy } from '../ghost/broadcast-index.ts';
import { itemAt } from '../ghost/chunked-list.ts';
import type { GhostState, ServerGhost } from '../ghost/ghost.ts';
import { hasInitialCommits } from '../ghost/initial-history.ts';
import { defineInvariant } from '../property.ts';

type Finding =
  /**
   * lost: the new leader's history lacks the committed `zxid`. seen-lost: it lacks `zxid`, which was never committed
   * but was shown to a client. stray: it has every committed transaction, but also `zxid` among them, which the
   * committed history skips. Nothing is lost.
   */
  | {
      readonly property: 'I-LOSS';
      readonly kind: 'lost' | 'seen-lost' | 'stray';
      readonly operands: { readonly epoch: number; readonly leader: number; readonly zxid: Zxid };
    }
  /**
   * not-prefix: the leader of `epoch` was established after that of `laterEpoch`, and has `zxid`, which the history of
   * `laterEpoch` lacks. committed-too-late: the leader of `epoch` committed `zxid`, which the history of `laterEpoch`
   * lacks.
   */
  | {
      readonly property: 'I-LOSS';
      readonly kind: 'not-prefix' | 'committed-too-late';
      readonly operands: {
        readonly epoch: number;
        readonly leader: number;
        readonly zxid: Zxid;
        readonly laterEpoch: number;
      };
    };

export const noDataLossInvariant = defineInvariant({
  id: 'I-LOSS',
  statement: 'every new leader has all the writes that were committed or seen by a client',
  exercisedBy: 'a new leader takes over after a commit',
  memory: null,
  types: ['established', 'committed'],
  onNote: checkNote,
  sentence,
});

function checkNote(check: CheckState, note: EventNote, where: NoteOrigin): Finding | null {
  const server = check.ghost.servers[where.node];
  if (server === undefined) return null;
  if (note.type === 'committed') return checkCommit(check.ghost, server, note.zxid);
  return note.type === 'established' ? checkLeader(check, server, note.epoch) : null;
}

/** Finds a commit of an old epoch that the newest leader's history lacks. */
function checkCommit(ghost: GhostState, { sid, node }: ServerGhost, zxid: number): Finding | null {
  const epoch = epochOf(zxid);
  if (epoch >= ghost.maxEstablished) return null;

  const entry = latestBroadcastBy(ghost.book, zxid, node);
  if (entry === null || isCommitted(ghost.committed, entry.txn)) return null;
  return {
    property: 'I-LOSS',
    kind: 'committed-too-late',
    operands: { epoch, leader: sid, zxid, laterEpoch: ghost.maxEstablished },
  };
}

/** Compares a newly established leader's history with the committed one. */
function checkLeader({ ghost, counts }: CheckState, server: ServerGhost, epoch: number): Finding | null {
  const { line } = server;
  const { committed } = ghost;
  absorbCommittedTail(line, committed);
  if (committed.length > 0) counts['I-LOSS'] += 1;

  // A server that restarts in standalone mode uses epoch 0, but it succeeds the ensemble that it belonged to, so it
  // counts as the newest leader.
  const isNewest = epoch > ghost.maxEstablished || (epoch === 0 && ghost.maxEstablished > 0);
  // Wiped servers count their epochs from 1 again, so they reuse one from this run or from before it.
  const isEmpty = line.agree + line.tail.length === 0;
  const hasStartedOver = epoch > 0 && isEmpty && (ghost.epochs.has(epoch) || hasInitialCommits(ghost));
  const required = isNewest || hasStartedOver ? committed.length : countCommittedUpTo(committed, makeZxid(epoch, 0));
  if (line.agree < required) return findLostOrStray(ghost, server, epoch, required);
  return isNewest ? checkSeen(ghost, server, epoch) : checkLateLeader(ghost, server, epoch);
}

/**
 * Returns the first of the `required` committed transactions that the leader lacks. If it has them all, returns the
 * extra transaction that makes its history differ.
 */
function findLostOrStray(
  { committed }: GhostState,
  { line, sid: leader }: ServerGhost,
  epoch: number,
  required: number,
): Finding {
  const held = new Map(line.tail.map((txn) => [txn.zxid, txn]));
  for (let i = line.agree; i < required; i++) {
    const txn = itemAt(committed, i);
    assert(txn !== undefined, 'a committed transaction');
    const own = held.get(txn.zxid);
    if (own === undefined || !isSameTxn(own, txn)) {
      return { property: 'I-LOSS', kind: 'lost', operands: { epoch, leader, zxid: txn.zxid } };
    }
  }

  const [stray] = line.tail;
  assert(stray !== undefined, 'a history that lacks nothing differs by an extra transaction');
  return { property: 'I-LOSS', kind: 'stray', operands: { epoch, leader, zxid: stray.zxid } };
}

/** Finds an uncommitted transaction that a client has seen, and that the new leader lacks. */
function checkSeen({ seen }: GhostState, { line, sid: leader }: ServerGhost, epoch: number): Finding | null {
  for (const shown of seen) {
    if (line.tail.some((txn) => isSameTxn(txn, shown))) continue;
    return { property: 'I-LOSS', kind: 'seen-lost', operands: { epoch, leader, zxid: shown.zxid } };
  }
  return null;
}

/** Finds a transaction that this leader has, but that the next epoch, which was established first, lacks. */
function checkLateLeader(ghost: GhostState, { line, sid: leader }: ServerGhost, epoch: number): Finding | null {
  let laterEpoch = Infinity;
  let length = Infinity;
  for (const [other, known] of ghost.epochs) {
    if (other <= epoch || other >= laterEpoch) continue;
    laterEpoch = other;
    length = known.length;
  }

  if (laterEpoch === Infinity) return null;
  const extra = line.tail[0] ?? (line.agree > length ? itemAt(ghost.committed, length) : undefined);
  if (extra === undefined) return null;
  return { property: 'I-LOSS', kind: 'not-prefix', operands: { epoch, leader, zxid: extra.zxid, laterEpoch } };
}

/** Returns the transactions that the new leader lacks, oldest first. */
export function listLostTxns(
  { committed, servers, book }: GhostState,
  { kind, operands: { zxid, epoch, leader } }: Finding,
): Txn[] {
  if (kind === 'stray') return [];
  if (kind !== 'lost') return [firstBroadcastAt(book, zxid)].flatMap((entry) => entry?.txn ?? []);

  const held = servers.find((server) => server?.sid === leader)?.line.tail ?? [];
  const first = countCommittedUpTo(committed, zxid) - 1;

  // A belated leader can't be expected to have what later epochs wrote.
  const end = countCommittedUpTo(committed, makeZxid(Math.max(epochOf(zxid) + 1, epoch), 0));
  const required = Array.from({ length: end - first }, (_, i) => itemAt(committed, first + i) ?? []).flat();
  return required.filter((txn) => !held.some((own) => isSameTxn(own, txn)));
}

function sentence(f: Finding, w: NameLookup): string {
  const { leader, epoch, zxid } = f.operands;
  switch (f.kind) {
    case 'lost':
      return `${w.server(leader)} became the leader of epoch ${epoch} without committed transaction ${w.zxid(zxid)}`;
    case 'seen-lost':
      return `${w.server(leader)} became the leader of epoch ${epoch} without ${w.zxid(zxid)}, which a client had already seen`;
    case 'stray':
      return `${w.server(leader)} became the leader of epoch ${epoch} with stray transaction ${w.zxid(zxid)}, which the committed history skips`;
    case 'not-prefix':
      return `${w.server(leader)} belatedly became the leader of epoch ${epoch} with ${w.zxid(zxid)}, which is missing from epoch ${f.operands.laterEpoch}'s history`;
    case 'committed-too-late':
      return `${w.server(leader)} committed ${w.zxid(zxid)} in epoch ${epoch}, but epoch ${f.operands.laterEpoch} had already started without it`;
    default:
      return unreachable(f);
  }
}
