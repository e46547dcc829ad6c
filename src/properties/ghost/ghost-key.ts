/**
 * Hash of the history that the properties still need. Two equal worlds with different pasts may violate different
 * properties later, so an exploration merges them only if this hash is equal too. It omits times, counts and who
 * reported something first, and covers everything that a property compares.
 */

import { hashPlain, makeHash, roll, rollHash, rollText, type Hash64 } from '../../base/hash.ts';
import { sortedKeys } from '../../base/table.ts';
import type { CheckState } from '../check-state.ts';
import type { Txn } from '../fact.ts';
import { absorbCommittedTail, type AppliedHistory } from './applied-history.ts';
import type { BroadcastIndex, BroadcastEntry } from './broadcast-index.ts';
import { itemAt, type ChunkedList } from './chunked-list.ts';
import type { GhostState, ServerGhost, SessionGhost } from './ghost.ts';

/**
 * Writes a hash of the checker's state to `out`. It normalizes the servers' applied histories along the way, which
 * doesn't change their meaning.
 */
export function hashCheckState({ ghost, memories }: CheckState, out: Hash64): void {
  const { lo, hi } = makeHash();
  out.lo = lo;
  out.hi = hi;
  for (const server of ghost.servers) if (server !== undefined) hashServer(out, server, ghost);
  for (const client of ghost.clients) {
    if (client === undefined) continue;
    const { session, lastXid, server, calls } = client;
    hashValue(out, [session, lastXid, server, [...calls.keys()]]);
  }

  hashTxnList(out, ghost.committed);
  hashBroadcasts(out, ghost.book);
  for (const epoch of [...ghost.epochs.keys()].sort((a, b) => a - b)) {
    hashValue(out, { epoch, ...ghost.epochs.get(epoch) });
  }

  roll(out, ghost.maxEstablished);
  roll(out, ghost.maxBroadcastEpoch);
  hashValue(out, ghost.config);
  for (const session of sortedKeys(ghost.sessions)) hashSession(out, session, ghost);
  for (const { session, xid, txns } of ghost.uncommittedReplies) {
    hashValue(out, [session, xid, txns.length]);
    txns.forEach((txn) => hashTxn(out, txn));
  }

  ghost.seen.forEach((txn) => hashTxn(out, txn));
  for (const { kind, value } of memories) hashValue(out, kind.key?.(value) ?? null);
}

function hashServer(out: Hash64, server: ServerGhost, ghost: GhostState): void {
  const {
    up,
    refused,
    isUnread,
    state,
    zabState,
    currentEpoch,
    ackedEpoch,
    lastBroadcast,
    lastCommit,
    digestZxid,
    digest,
  } = server;

  const { lastLogged, previousLogged, snapshot, line, loading, incoming, begun, snapshots } = server;
  roll(out, (up ? 1 : 0) + (refused ? 2 : 0) + (isUnread ? 4 : 0));
  rollText(out, state);
  rollText(out, zabState);
  for (const n of [
    currentEpoch,
    ackedEpoch,
    lastBroadcast,
    lastCommit,
    digestZxid,
    lastLogged,
    previousLogged,
    snapshot,
  ]) {
    roll(out, n);
  }

  rollText(out, digest);
  absorbCommittedTail(line, ghost.committed);
  hashAppliedHistory(out, line);
  roll(out, loading.length);
  loading.forEach((txn) => hashTxn(out, txn));
  if (incoming !== null) hashAppliedHistory(out, incoming);
  if (begun !== null) hashSnapshot(out, begun);
  snapshots.forEach((each) => hashSnapshot(out, each));
}

function hashSnapshot(out: Hash64, { zxid, line }: { readonly zxid: number; readonly line: AppliedHistory }): void {
  roll(out, zxid);
  hashAppliedHistory(out, line);
}

function hashAppliedHistory(out: Hash64, { agree, tail }: AppliedHistory): void {
  roll(out, agree);
  roll(out, tail.length);
  tail.forEach((txn) => hashTxn(out, txn));
}

/** Hashes the fields that `isSameTxn` compares. */
function hashTxn(out: Hash64, { zxid, session, cxid, timeMs, digest }: Txn): void {
  roll(out, zxid);
  rollText(out, session);
  roll(out, cxid);
  roll(out, timeMs);
  rollText(out, digest ?? '');
}

function hashTxnList(out: Hash64, list: ChunkedList<Txn>): void {
  roll(out, list.length);
  for (let i = 0; i < list.length; i++) {
    const txn = itemAt(list, i);
    if (txn !== undefined) hashTxn(out, txn);
  }
}

function hashBroadcasts(out: Hash64, broadcasts: BroadcastIndex): void {
  for (const { txn, node } of allBroadcasts(broadcasts)) {
    hashTxn(out, txn);
    roll(out, node);
  }
}

function allBroadcasts({ epochs, odd }: BroadcastIndex): BroadcastEntry[] {
  const entries: BroadcastEntry[] = [];
  for (const epoch of [...epochs.keys()].sort((a, b) => a - b)) {
    const list = epochs.get(epoch)?.entries;
    for (let i = 0; i < (list?.length ?? 0); i++) {
      const entry = list === undefined ? undefined : itemAt(list, i);
      if (entry !== undefined) entries.push(entry);
    }
  }
  for (const zxid of [...odd.keys()].sort((a, b) => a - b)) entries.push(...(odd.get(zxid) ?? []));
  return entries;
}

/**
 * Event numbers depend on the interleaving, so this hashes only how many broadcasts came before the session last moved
 * to a server.
 */
function hashSession(out: Hash64, id: string, { sessions, book: broadcasts }: GhostState): void {
  const known: SessionGhost | undefined = sessions.get(id);
  if (known === undefined) return;

  const { opened, closed, openedZxid, closedZxid, client, lastCxid, replies, owner, ownerEvent, ownerEpoch } = known;
  const before = allBroadcasts(broadcasts).filter(({ event }) => event <= ownerEvent).length;
  rollText(out, id);
  const finite = [opened, closed].map((position) => (position === Infinity ? -1 : position));
  for (const n of [...finite, openedZxid, closedZxid, client, lastCxid, owner, before, ownerEpoch]) roll(out, n);
  replies.forEach((xid, node) => {
    roll(out, node);
    roll(out, xid);
  });
}

const NO_SKIP: ReadonlySet<string> = new Set();
const scratch = makeHash();

function hashValue(out: Hash64, value: unknown): void {
  hashPlain(value, NO_SKIP, scratch);
  rollHash(out, scratch);
}
