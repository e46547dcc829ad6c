/**
 * Only for stored runs that lack the correction 'proven-history'. Their leaders found the holes in a log by its
 * snapshots.
 */

import { counterOf, type Zxid } from '../../base/zxid.ts';
import type { ZabContext } from './context.ts';
import { isSeal, isSealed, sealedSnapshots, snapshotFiles } from './snapshot-file.ts';
import type { NumberedFile } from './txn-log.ts';
import type { Txn } from './txn.ts';

export function afterMarkedHoles(ctx: ZabContext, txns: readonly Txn[]): Txn[] {
  const hole = Math.max(lastSyncHole(ctx), ctx.config.lacks.has('crash-holes') ? 0 : lastCrashHole(ctx, txns));
  return txns.filter((txn) => txn.zxid > hole);
}

/** Zxid of the newest snapshot taken after a SNAP or TRUNC; 0 if there's none. */
function lastSyncHole(ctx: ZabContext): Zxid {
  for (const { file, zxid } of sealedSnapshots(ctx).sealed) {
    const seal = ctx.disk.record(file, ctx.disk.records(file) - 1);
    if (seal !== null && isSeal(seal) && seal.fillsHole) return zxid;
  }
  return 0;
}

/** Zxid of the newest snapshot whose transaction these log records skip; 0 if there's none. */
function lastCrashHole(ctx: ZabContext, txns: readonly Txn[]): Zxid {
  const isSkipped = ({ zxid }: NumberedFile): boolean => {
    const next = txns.find((txn) => txn.zxid >= zxid);
    return counterOf(zxid) !== 0 && next !== undefined && next.zxid !== zxid;
  };
  return snapshotFiles(ctx).findLast((snapshot) => isSkipped(snapshot) && isSealed(ctx, snapshot.file))?.zxid ?? 0;
}
