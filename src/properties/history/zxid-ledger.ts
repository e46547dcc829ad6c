/**
 * Records the zxids of answered writes. Each transaction has a zxid of its own, so an unanswered call that took effect
 * must have had a free one.
 */

import { epochOf, type Zxid } from '../../base/zxid.ts';
import type { CallIdentity } from './history.ts';

/**
 * Maps zxids to the writes that used them. It keeps only two generations of entries, because related replies arrive
 * close together.
 */
export interface ZxidLedger {
  taken: Map<Zxid, CallIdentity>;
  takenBefore: ReadonlyMap<Zxid, CallIdentity>;
}

const GENERATION_SIZE = 256;

export function makeZxidLedger(): ZxidLedger {
  return { taken: new Map(), takenBefore: new Map() };
}

export function copyZxidLedger({ taken, takenBefore }: ZxidLedger): ZxidLedger {
  return { taken: new Map(taken), takenBefore };
}

export function callOfZxid({ taken, takenBefore }: ZxidLedger, zxid: Zxid): CallIdentity | undefined {
  return taken.get(zxid) ?? takenBefore.get(zxid);
}

/**
 * Records that a call used `zxid`. More entries are kept while many calls are open, because related replies are then
 * further apart.
 */
export function recordUsedZxid(ledger: ZxidLedger, zxid: Zxid, by: CallIdentity, openCalls: number): void {
  ledger.taken.set(zxid, by);
  if (ledger.taken.size <= GENERATION_SIZE + 2 * openCalls) return;
  ledger.takenBefore = ledger.taken;
  ledger.taken = new Map();
}

/** Whether `count` unseen transactions fit between the two zxids. There is always room after an epoch's last known zxid. */
export function hasFreeZxids(ledger: ZxidLedger, since: Zxid, until: Zxid, count: number): boolean {
  if (epochOf(since) !== epochOf(until)) return true;
  let left = count;
  for (let zxid = since + 1; zxid < until && left > 0; zxid++) if (callOfZxid(ledger, zxid) === undefined) left -= 1;
  return left <= 0;
}
