/**
 * Records every broadcast of the run by zxid: its primary and its event. Zxids of an epoch are consecutive, so each
 * epoch is a list. Exceptions, such as one zxid given out by two leaders, are stored separately.
 */

import { epochOf, type Zxid } from '../../base/zxid.ts';
import { isSameTxn, type Txn } from '../fact.ts';
import { copyChunkedList, itemAt, makeChunkedList, pushItem, type ChunkedList } from './chunked-list.ts';

export interface BroadcastEntry {
  readonly txn: Txn;
  /** Process index of the leader that broadcast the transaction. */
  readonly node: number;
  /** Number of the simulation event in which it was broadcast. */
  readonly event: number;
}

interface EpochIndex {
  readonly first: Zxid;
  readonly entries: ChunkedList<BroadcastEntry>;
}

export interface BroadcastIndex {
  readonly epochs: Map<number, EpochIndex>;
  readonly odd: Map<Zxid, readonly BroadcastEntry[]>;
  /** The epoch that was last looked up. It's cached because consecutive lookups nearly always want the same epoch. */
  recent: EpochIndex | null;
}

export function makeBroadcastIndex(): BroadcastIndex {
  return { epochs: new Map(), odd: new Map(), recent: null };
}

export function copyBroadcastIndex(broadcasts: BroadcastIndex): BroadcastIndex {
  const epochs = new Map<number, EpochIndex>();
  for (const [epoch, { first, entries }] of broadcasts.epochs) {
    epochs.set(epoch, { first, entries: copyChunkedList(entries) });
  }
  return { epochs, odd: new Map(broadcasts.odd), recent: null };
}

export function recordBroadcast(broadcasts: BroadcastIndex, txn: Txn, node: number, event: number): void {
  const { zxid } = txn;
  const entry: BroadcastEntry = { txn, node, event };
  let epoch = epochIndex(broadcasts, zxid);
  if (epoch === null) {
    epoch = { first: zxid, entries: makeChunkedList() };
    broadcasts.epochs.set(epochOf(zxid), epoch);
  }

  if (zxid === epoch.first + epoch.entries.length) pushItem(epoch.entries, entry);
  else broadcasts.odd.set(zxid, [...(broadcasts.odd.get(zxid) ?? []), entry]);
}

/** First broadcast with this zxid. */
export function firstBroadcastAt(broadcasts: BroadcastIndex, zxid: Zxid): BroadcastEntry | null {
  const epoch = epochIndex(broadcasts, zxid);
  const listed = epoch === null || zxid < epoch.first ? undefined : itemAt(epoch.entries, zxid - epoch.first);
  return listed ?? broadcasts.odd.get(zxid)?.[0] ?? null;
}

/** Broadcast of exactly this transaction. */
export function findBroadcast(broadcasts: BroadcastIndex, txn: Txn): BroadcastEntry | null {
  const first = firstBroadcastAt(broadcasts, txn.zxid);
  if (first !== null && isSameTxn(first.txn, txn)) return first;
  for (const entry of broadcasts.odd.get(txn.zxid) ?? []) if (isSameTxn(entry.txn, txn)) return entry;
  return null;
}

/** Latest broadcast with this zxid by this primary. */
export function latestBroadcastBy(broadcasts: BroadcastIndex, zxid: Zxid, node: number): BroadcastEntry | null {
  let found: BroadcastEntry | null = null;
  for (const entry of broadcasts.odd.get(zxid) ?? []) if (entry.node === node) found = entry;
  if (found !== null) return found;

  const first = firstBroadcastAt(broadcasts, zxid);
  return first !== null && first.node === node ? first : null;
}

function epochIndex(broadcasts: BroadcastIndex, zxid: Zxid): EpochIndex | null {
  const { recent } = broadcasts;
  if (recent !== null && zxid >= recent.first && zxid <= recent.first + recent.entries.length) return recent;

  const found = broadcasts.epochs.get(epochOf(zxid)) ?? null;
  if (found !== null) broadcasts.recent = found;
  return found;
}
