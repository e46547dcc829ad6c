/**
 * Recovery: loads the newest valid snapshot and all later log records, committed or not (ID-22). Then checks whether
 * QuorumPeer may start with the result.
 */

import { assert } from '../../base/assert.ts';
import { own, peek } from '../../base/parts.ts';
import { isFailure, type Item } from '../../base/step.ts';
import { counterOf, epochOf, noZxid, type Zxid } from '../../base/zxid.ts';
import type { ZabContext } from './context.ts';
import { addCommittedProposal, clearDatabase } from './database.ts';
import {
  assignEpoch,
  epochFileEffects,
  pushEpochWrite,
  readEpochFile,
  temporaryOf,
  type EpochFile,
} from './epoch-file.ts';
import { sizeFieldIfLarge } from './note.ts';
import {
  hasOversizedRecord,
  newestTxnIn,
  pushWholeSnapshot,
  restoreSnapshot,
  sealedSnapshots,
  snapshotFiles,
} from './snapshot-file.ts';
import {
  hasLogRecords,
  hasRecord,
  hasRecordsAbove,
  logFiles,
  nextTxn,
  pushTruncation,
  readLogFrom,
} from './txn-log.ts';

/**
 * QuorumPeer.loadDataBase: loads the database, then the epochs. Returns false if the server may not start; the process
 * must then exit.
 *
 * A killed process may have left records in the page cache only. They were just replayed, and the server votes with
 * them, so they are fsynced first. Otherwise a power loss could remove them from the middle of this server's history.
 * ZooKeeper does not fsync here.
 */
export function loadDatabase(ctx: ZabContext): boolean {
  if (!restoreDatabase(ctx)) return false;
  syncRecovered(ctx, [...(ctx.config.forceSync ? logFiles(ctx) : []), ...snapshotsAheadOfLog(ctx)]);
  return loadEpochs(ctx);
}

function syncRecovered(ctx: ZabContext, files: readonly { readonly file: string }[]): void {
  if (ctx.decide.zab.syncsRecoveredLog && files.length > 0) {
    ctx.effects.push({ type: 'fsync', files: files.map(({ file }) => file) });
  }
}

/**
 * Returns the snapshots named after lastProcessedZxid, if the log lacks that zxid. A transaction may reach a snapshot
 * before it's logged.
 */
function snapshotsAheadOfLog(ctx: ZabContext) {
  const { lastProcessedZxid: last } = peek(ctx.parts, ctx.refs.database);
  return last === 0 || hasRecordsAbove(ctx, last - 1) ? [] : snapshotFiles(ctx).filter(({ zxid }) => zxid === last);
}

/**
 * ZKDatabase.loadDataBase (FileTxnSnapLog.restore). Ignores snapshots above `newest`. Returns false if the database
 * cannot be loaded.
 */
export function restoreDatabase(ctx: ZabContext, newest: Zxid = Infinity): boolean {
  const snapshot = restoreNewestSnapshot(ctx, newest);
  if (snapshot === null) return false;

  const database = own(ctx.parts, ctx.refs.database);
  database.committedLog = [];
  database.lastProcessedZxid = Math.max(snapshot.zxid, 0);
  const replayed = replayLog(ctx, 'recovery');
  if (typeof replayed === 'string') return refuse(ctx, replayed, [database.lastProcessedZxid]);

  const { lastProcessedZxid } = database;
  database.initialized = true;
  const size = sizeFieldIfLarge(snapshot.bytes + replayed.bytes);
  ctx.note({
    type: 'recovered',
    snapshot: snapshot.zxid,
    lastProcessedZxid,
    replayed: replayed.count,
    skippedSnapshots: snapshot.skipped,
    ...size,
  });

  return true;
}

/**
 * Restores the newest readable snapshot (DISK-20, DISK-21, ID-25). The zxid is -1 if the database begins empty. Returns
 * null if it cannot be loaded.
 */
function restoreNewestSnapshot(
  ctx: ZabContext,
  newest: Zxid,
): { readonly zxid: Zxid; readonly skipped: number; readonly bytes: number } | null {
  const { sealed, unsealed } = sealedSnapshots(ctx);
  const candidates = sealed.filter((snapshot) => snapshot.zxid <= newest);
  let skipped = unsealed + sealed.length - candidates.length;
  for (const snapshot of candidates) {
    if (restoreSnapshot(ctx, snapshot)) return { zxid: snapshot.zxid, skipped, bytes: ctx.disk.bytes(snapshot.file) };
    skipped += 1;
  }

  if (candidates.length > 0) {
    const isOversized = candidates.some((snapshot) => hasOversizedRecord(ctx, snapshot));
    refuse(ctx, isOversized ? 'oversized-snapshot' : 'no-readable-snapshot', [candidates.length]);
    return null;
  }

  const hasLog = hasLogRecords(ctx);
  if (hasLog && !ctx.decide.zab.trustsEmptySnapshot && !ctx.config.trustsEmptySnapshot) {
    refuse(ctx, 'log-without-snapshot', [unsealed]);
    return null;
  }

  ctx.app.clear(ctx);
  own(ctx.parts, ctx.refs.database).lastProcessedZxid = 0;
  if (!hasLog && ctx.decide.zab.savesEmptyDatabase) pushWholeSnapshot(ctx, 0);
  return { zxid: noZxid, skipped, bytes: 0 };
}

type ReplayFailure = 'corrupt-log' | 'oversized-record' | 'hole-in-log' | 'missing-parent';

/**
 * FileTxnSnapLog.fastForwardFromEdits: applies all log records after lastProcessedZxid, and treats them as committed
 * (SYNC-22, DISK-22). Once it has begun, it also applies records whose zxid goes back (DISK-25). Returns their number
 * and size, or the reason of a failure.
 */
function replayLog(
  ctx: ZabContext,
  via: 'recovery' | 'fast-forward',
): { readonly count: number; readonly bytes: number } | ReplayFailure {
  const from = peek(ctx.parts, ctx.refs.database).lastProcessedZxid + 1;
  const reader = readLogFrom(ctx, from);
  let txn = nextTxn(ctx, reader);
  while (txn !== null && txn.zxid < from) txn = nextTxn(ctx, reader);
  let count = 0;
  let bytes = 0;
  for (; txn !== null; txn = nextTxn(ctx, reader)) {
    if (!ctx.app.applyTxn(ctx, txn, 'log') && !ctx.decide.zab.replaysWithoutParent) return 'missing-parent';
    assert(
      peek(ctx.parts, ctx.refs.database).lastProcessedZxid >= txn.zxid,
      'a replayed transaction does not count as processed',
    );

    ctx.note({ type: 'delivered', zxid: txn.zxid, txn, via });
    if (!addCommittedProposal(ctx, txn)) return 'hole-in-log';

    count += 1;
    bytes += txn.bytes;
  }

  if (reader.isOversized) return 'oversized-record';
  return reader.corrupt ? 'corrupt-log' : { count, bytes };
}

/**
 * ZKDatabase.fastForwardDataBase, when a RUNNING server stops (LIVE-14). If the log is unreadable, the database is
 * cleared instead.
 */
export function fastForward(ctx: ZabContext): void {
  const { lastProcessedZxid: from } = peek(ctx.parts, ctx.refs.database);
  const replayed = replayLog(ctx, 'fast-forward');
  if (replayed === 'hole-in-log') ctx.effects.push({ type: 'exit', reason: replayed });
  else if (typeof replayed === 'string') clearDatabase(ctx);
  if (typeof replayed === 'string') return;

  const database = own(ctx.parts, ctx.refs.database);
  database.initialized = true;
  if (replayed.count > 0) ctx.note({ type: 'fast-forwarded', from, to: database.lastProcessedZxid });
}

/**
 * QuorumPeer.getLastLoggedZxid (ID-21): the last zxid processed in memory. Loads a cleared database first. If that
 * fails, returns -1 and ends the process.
 */
export function lastLoggedZxid(ctx: ZabContext): Zxid {
  return reloadIfCleared(ctx) ? peek(ctx.parts, ctx.refs.database).lastProcessedZxid : noZxid;
}

/** Returns false, and ends the process, if the database is cleared and can't be loaded. */
export function reloadIfCleared(ctx: ZabContext): boolean {
  if (peek(ctx.parts, ctx.refs.database).initialized) return true;
  if (!restoreDatabase(ctx)) {
    ctx.effects.push({ type: 'exit', reason: 'database-not-loaded' });
    return false;
  }

  // Fsync any snapshot whose last transaction is missing from the log, because its earlier fsync may have failed.
  syncRecovered(ctx, snapshotsAheadOfLog(ctx));
  return true;
}

/**
 * Whether the input reports that a snapshot's fsync has failed. The server's history may then have a hole after a power
 * loss.
 */
export function isFailedSnapshotSync(input: Item): boolean {
  return (
    isFailure(input) && input.effect.type === 'fsync' && input.effect.files.some((file) => file.startsWith('snapshot.'))
  );
}

/**
 * First half of ZKDatabase.truncateLog: clears the memory, and pushes the effects that truncate the files. Returns
 * false if the log cannot be truncated there.
 *
 * Snapshots above the cut are deleted first. The next load would otherwise use the newest, with the transactions to be
 * removed (ZOOKEEPER-1549). After a crash in between, the log is still whole. A snapshot's name doesn't tell whether it
 * is above the cut: a follower that loses its leader applies the uncommitted rest of its log, and a snapshot in
 * progress picks that up.
 */
export function beginTruncation(ctx: ZabContext, zxid: Zxid): boolean {
  clearDatabase(ctx);
  const length = ctx.effects.length;
  if (ctx.decide.zab.truncationSkipsNewerSnapshots) {
    const older = sealedSnapshots(ctx).sealed.find((snapshot) => newestTxnIn(ctx, snapshot) <= zxid);
    if (older === undefined) return false;

    // The log may lack transactions that came in a newer snapshot, so its records up to `zxid` may be from another
    // history. Finding `zxid` in it rules that out. An epoch's start has no record, so look for the epoch's first
    // transaction.
    const proof = counterOf(zxid) === 0 ? zxid + 1 : zxid;
    if (older.zxid !== zxid && !ctx.decide.zab.truncatesIntoOtherHistory && !hasRecord(ctx, proof)) return false;

    for (const snapshot of snapshotFiles(ctx)) {
      if (newestTxnIn(ctx, snapshot) > zxid) ctx.effects.push({ type: 'delete', file: snapshot.file });
    }
  }

  if (pushTruncation(ctx, zxid)) return true;
  // The log ends before `zxid` and can't be truncated, so cancel the deletion of the snapshots.
  ctx.effects.length = length;
  return false;
}

/**
 * Removes log records and snapshots newer than the one taken after SNAP, and returns whether there were any. They are
 * not the leader's history, but a later load would replay them on top of the snapshot. ZooKeeper relies on the snapshot
 * being newer than the log (SYNC-54). The log is truncated before newer snapshots are deleted. After a crash or disk
 * error in between, the server still has its old state, rather than the new snapshot with an old log.
 */
export function pushCutBeyondSnapshot(ctx: ZabContext, zxid: Zxid): boolean {
  const before = ctx.effects.length;
  if (hasRecordsAbove(ctx, zxid)) pushTruncation(ctx, zxid);
  for (const snapshot of snapshotFiles(ctx)) {
    if (snapshot.zxid > zxid) ctx.effects.push({ type: 'delete', file: snapshot.file });
  }
  return ctx.effects.length > before;
}

/**
 * Second half of ZKDatabase.truncateLog, after the files were truncated. Loads the database, and takes the leader's
 * zxid as the last one (SYNC-34).
 */
export function endTruncation(ctx: ZabContext, zxid: Zxid): boolean {
  assert(!peek(ctx.parts, ctx.refs.database).initialized, 'a database is in use while its log is truncated');
  if (!restoreDatabase(ctx, ctx.decide.zab.truncationSkipsNewerSnapshots ? zxid : Infinity)) return false;
  own(ctx.parts, ctx.refs.database).lastProcessedZxid = zxid;
  return true;
}

function refuse(ctx: ZabContext, why: string, operands: readonly number[]): false {
  ctx.note({ type: 'refused-to-start', why, operands });
  return false;
}

/** Loads the epoch files (ID-13 to ID-15). Returns false if the server may not start. */
function loadEpochs(ctx: ZabContext): boolean {
  const last = peek(ctx.parts, ctx.refs.database).lastProcessedZxid;
  // A standalone server has no epoch files, because it takes part in no election.
  if (!ctx.decide.zab.keepsEpochFiles || ctx.config.standalone) {
    for (const file of ['currentEpoch', 'acceptedEpoch'] as const) assignEpoch(ctx, file, epochOf(last));
    return true;
  }

  for (const file of ['currentEpoch', 'acceptedEpoch'] as const) {
    if (ctx.disk.exists(file) && readEpochFile(ctx, file) === null) return refuse(ctx, 'unreadable-epoch-file', []);
  }

  const accepted = readEpochFile(ctx, 'acceptedEpoch');
  assignEpoch(ctx, 'currentEpoch', readEpochFile(ctx, 'currentEpoch') ?? setUp(ctx, 'currentEpoch', epochOf(last)));
  const current = adoptUnfinishedEpoch(ctx, accepted);
  if (current === null) return false;

  assignEpoch(ctx, 'acceptedEpoch', accepted ?? setUp(ctx, 'acceptedEpoch', epochOf(last)));
  const { acceptedEpoch } = peek(ctx.parts, ctx.refs.peer);
  return acceptedEpoch < current ? refuse(ctx, 'accepted-epoch-below-current', [acceptedEpoch, current]) : true;
}

/** Creates a missing epoch file from the history (ID-13). */
function setUp(ctx: ZabContext, file: EpochFile, epoch: number): number {
  for (const effect of epochFileEffects(file, epoch)) ctx.effects.push(effect);
  return epoch;
}

/**
 * Returns the epoch to start with if a crash left the last zxid in a later epoch than the currentEpoch file. Returns
 * null if the server may not start. If the temporary file exists, its epoch is used (ID-14). Otherwise the server was
 * joining an epoch that it had accepted, and had not acknowledged that history yet. It may then go on in the old epoch,
 * with a longer history (ZOOKEEPER-1653). ZooKeeper refuses to start.
 */
function adoptUnfinishedEpoch(ctx: ZabContext, accepted: number | null): number | null {
  const last = peek(ctx.parts, ctx.refs.database).lastProcessedZxid;
  const { currentEpoch: current } = peek(ctx.parts, ctx.refs.peer);
  if (epochOf(last) <= current) return current;

  const temporary = readEpochFile(ctx, temporaryOf('currentEpoch'));
  if (temporary !== null) {
    // The temporary file may be in the page cache only, so a power loss can still undo this epoch.
    pushEpochWrite(ctx, 'currentEpoch', temporary);
    return temporary;
  }

  if (ctx.decide.zab.startsWithUnfinishedEpoch && accepted !== null && epochOf(last) <= accepted) return current;
  refuse(ctx, 'history-newer-than-current-epoch', [current, last]);
  return null;
}
