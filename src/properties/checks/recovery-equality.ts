/**
 * I-REC: recovery from the newest valid snapshot and the log after it rebuilds the state that the run's history has at
 * the same zxid.
 *
 * Checked at each load of a database from disk, in three parts. First, the replayed transactions follow the snapshot in
 * the order of their broadcast, with none missing and none extra. Second, none of them was discarded when the server
 * joined an epoch whose leader was established without it. A server must truncate such transactions before it adopts
 * that epoch. Third, the tree has the digest that the leader predicted for the last transaction, unless the tree is
 * incomplete. Uncommitted transactions at the end may survive or vanish. Exercised by a load that finds a history.
 */

import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import { epochOf, type Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOf, Txn, NoteOrigin } from '../fact.ts';
import { countCommittedUpTo, isCommitted, lastAppliedZxid } from '../ghost/applied-history.ts';
import { firstBroadcastAt, findBroadcast } from '../ghost/broadcast-index.ts';
import { itemAt } from '../ghost/chunked-list.ts';
import type { GhostState, ServerGhost } from '../ghost/ghost.ts';
import { checkLogSuccession, precedingZxid } from '../ghost/predecessor.ts';
import { snapshotHistory } from '../ghost/update.ts';
import { defineInvariant } from '../property.ts';

type Finding =
  /**
   * hole: the rebuilt history lacks `expected` before `zxid`.
   * extra: it contains `last` between `expected` and `zxid`, where it does not belong.
   * resurfaced: it contains `zxid`, which was discarded when the server joined an epoch without it.
   */
  | {
      readonly property: 'I-REC';
      readonly kind: 'hole' | 'extra';
      readonly operands: {
        readonly sid: number;
        readonly snapshot: Zxid;
        readonly zxid: Zxid;
        readonly last: Zxid;
        readonly expected: Zxid;
      };
    }
  | {
      readonly property: 'I-REC';
      readonly kind: 'resurfaced';
      readonly operands: { readonly sid: number; readonly zxid: Zxid; readonly epoch: number };
    }
  | {
      readonly property: 'I-REC';
      readonly kind: 'digest';
      readonly operands: { readonly sid: number; readonly zxid: Zxid };
    };

export const recoveryEqualityInvariant = defineInvariant({
  id: 'I-REC',
  statement: 'recovery from disk restores the committed history, with nothing missing or added',
  exercisedBy: 'a server restarts with transactions on its disk',
  memory: null,
  types: ['recovered'],
  onNote: checkNote,
  sentence,
});

function checkNote(check: CheckState, note: EventNote, where: NoteOrigin): Finding | null {
  const server = check.ghost.servers[where.node];
  return server === undefined || note.type !== 'recovered' ? null : checkRecovery(check, server, note);
}

function checkRecovery(
  { ghost, counts }: CheckState,
  server: ServerGhost,
  { snapshot }: NoteOf<'recovered'>,
): Finding | null {
  const line = snapshotHistory(ghost, server, snapshot);
  const { committed } = ghost;
  const base = lastAppliedZxid(line, committed);
  const last = server.loading[server.loading.length - 1]?.zxid ?? base;
  if (last > 0) counts['I-REC'] += 1;
  return (
    checkChain(ghost, server, base, snapshot) ??
    checkTail(ghost, server, line.tail) ??
    checkTail(ghost, server, server.loading) ??
    checkDigest(ghost, server, last)
  );
}

function checkChain(ghost: GhostState, { sid, loading }: ServerGhost, base: Zxid, snapshot: Zxid): Finding | null {
  let last = base;
  for (const { zxid } of loading) {
    const kind = zxid <= last ? 'extra' : checkLogSuccession(ghost, zxid, last, snapshot);
    if (kind !== 'ok') {
      return { property: 'I-REC', kind, operands: { sid, snapshot, zxid, last, expected: precedingZxid(ghost, zxid) } };
    }
    last = zxid;
  }
  return null;
}

function checkTail(ghost: GhostState, { sid, currentEpoch: epoch }: ServerGhost, txns: readonly Txn[]): Finding | null {
  if (!ghost.epochs.has(epoch)) return null;
  for (const txn of txns) {
    if (epochOf(txn.zxid) < epoch && !isCommitted(ghost.committed, txn)) {
      return { property: 'I-REC', kind: 'resurfaced', operands: { sid, zxid: txn.zxid, epoch } };
    }
  }
  return null;
}

/**
 * Compares the tree with the expected digest. A digest reported during the load belongs to the last transaction;
 * without one the tree itself is read.
 */
function checkDigest(
  ghost: GhostState,
  { sid, node, digestZxid, digest, loading }: ServerGhost,
  zxid: Zxid,
): Finding | null {
  const predicted = predictedDigest(ghost, loading, zxid);
  // Data imported from outside the simulation may have no digests.
  if (predicted === '') return null;

  const rebuilt = digestZxid === zxid ? digest : (ghost.reader?.treeDigest(node) ?? null);
  if (rebuilt === null || rebuilt === predicted) return null;
  return { property: 'I-REC', kind: 'digest', operands: { sid, zxid } };
}

/**
 * Digest that the leader predicted for the last recovered transaction. A single server that lost its last writes
 * assigns their zxids again, so the zxid alone does not identify the transaction.
 */
function predictedDigest({ book: broadcasts, committed }: GhostState, loading: readonly Txn[], zxid: Zxid): string {
  const newest = itemAt(committed, countCommittedUpTo(committed, zxid) - 1);
  const recovered = loading[loading.length - 1] ?? (newest?.zxid === zxid ? newest : undefined);
  const entry =
    (recovered === undefined ? null : findBroadcast(broadcasts, recovered)) ?? firstBroadcastAt(broadcasts, zxid);
  return entry?.txn.digest ?? '';
}

function sentence(f: Finding, w: NameLookup): string {
  const server = w.server(f.operands.sid);
  const zxid = w.zxid(f.operands.zxid);
  switch (f.kind) {
    case 'hole':
      return `${server} recovered ${zxid} from disk but skipped ${w.zxid(f.operands.expected)} (snapshot ${w.zxid(f.operands.snapshot)})`;
    case 'extra':
      return `${server} recovered a stray transaction, ${w.zxid(f.operands.last)}, between ${w.zxid(f.operands.expected)} and ${zxid}`;
    case 'resurfaced':
      return `${server} recovered ${zxid} from disk even though it had discarded that transaction on joining epoch ${f.operands.epoch}`;
    case 'digest':
      return `the data tree that ${server} recovered at ${zxid} doesn't match the leader's digest`;
    default:
      return unreachable(f);
  }
}
