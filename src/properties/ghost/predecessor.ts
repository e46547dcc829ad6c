/**
 * Finds the transaction immediately before another: the previous zxid within an epoch, or the last one of the epoch's
 * initial history.
 */

import { counterOf, epochOf, type Zxid } from '../../base/zxid.ts';
import type { GhostState } from './ghost.ts';

/** Returns -1 if unknown: for the first transaction of an epoch that was never established. */
export function precedingZxid(ghost: GhostState, zxid: Zxid): Zxid {
  if (counterOf(zxid) > 1) return zxid - 1;
  return ghost.epochs.get(epochOf(zxid))?.lastZxid ?? -1;
}

/**
 * Whether `zxid` may follow `last` in a log whose records up to `snapshot` are covered by a snapshot.
 * 'hole': its predecessor is in neither.
 * 'extra': `last` lies between the two, and no snapshot covers it.
 */
export function checkLogSuccession(ghost: GhostState, zxid: Zxid, last: Zxid, snapshot: Zxid): 'ok' | 'hole' | 'extra' {
  const expected = precedingZxid(ghost, zxid);
  if (expected === -1 || expected === last) return 'ok';
  if (expected > last && expected > snapshot) return 'hole';
  return last > expected && last > snapshot ? 'extra' : 'ok';
}
