/**
 * Simulated disk. Operations take effect in the page cache immediately, and an fsync takes its own time. After a power
 * loss, names are durable at once, as on a journalling file system: create, rename, truncate and delete happen whole
 * and in order. Contents are durable after an fsync or a write-back. With the fault `lateNames`, the name of a new file
 * is durable some seconds later, or when its directory is synced.
 */

import type { ActionResult } from '../base/action-result.ts';
import { unreachable } from '../base/assert.ts';
import { hashString } from '../base/hash.ts';
import { own, peek, type Ref } from '../base/parts.ts';
import { drawBelow, streamOf, subStream } from '../base/random.ts';
import type { PartialWrite } from '../base/step.ts';
import { sortedKeys } from '../base/table.ts';
import { noteDiskFailure } from './disk-note.ts';
import type { DiskEffect, DiskFaults, DiskOperation, DiskPart, FilePart, SyncMark } from './disk-state.ts';
import {
  appendRecord,
  createFile,
  cutFile,
  recordAt,
  removeFile,
  renameFile,
  tearRecord,
  truncateFile,
} from './file.ts';
import { threadRef } from './node-index.ts';
import { scheduleDisk } from './schedule.ts';
import type { ThreadPart } from './thread-state.ts';
import { settleThread } from './thread.ts';
import type { NodeHandle, World } from './world.ts';

const FSYNC = streamOf('fsync');
const POWER_LOSS = streamOf('power-loss');

/**
 * Virtual microseconds until the file system's journal makes a new directory entry durable: ext4's usual commit
 * interval.
 */
const NAMES_LATE_US = 5_000_000;

const PARTIAL_CREATE: PartialWrite = { type: 'partial-create' };
const PARTIAL_APPEND: PartialWrite = { type: 'partial-append' };
const TORN_MIDDLE: PartialWrite = { type: 'torn-middle' };

/** Performs every disk operation except fsync. Returns the error's name if it failed. */
export function performDisk(world: World, handle: NodeHandle, effect: DiskEffect): 'io' | 'full' | null {
  const { parts } = world;
  const { files, faults } = peek(parts, handle.disk);
  const isFull =
    faults.full && handle.program.hasRealDisk !== true && (effect.type === 'create' || effect.type === 'append');
  const error = takeFailure(world, handle, effect.type) ? 'io' : isFull ? 'full' : null;
  if (error !== null) {
    noteDiskFailure(world, { operation: effect.type, files: ['file' in effect ? effect.file : effect.from], error });
  }

  switch (effect.type) {
    case 'create': {
      const ref = createFile(parts, handle.disk, effect.file);
      writeBack(world, ref);
      if (faults.lateNames) own(parts, ref).namedAt = world.now + NAMES_LATE_US;
      if (error !== null) appendRecord(parts, ref, PARTIAL_CREATE, 0);
      return error;
    }
    case 'append': {
      const ref = files.get(effect.file);
      if (ref === undefined) return 'io';

      writeBack(world, ref);
      if (error === null) appendRecord(parts, ref, effect.record, effect.bytes);
      else appendRecord(parts, ref, PARTIAL_APPEND, effect.bytes >> 1);
      return error;
    }
    default:
      return error === 'io' ? error : changeNames(world, handle, effect);
  }
}

/**
 * Makes a file durable if it has been dirty for long enough. Only a power loss can reveal that, so it needs no event:
 * it's worked out before each write and each power loss.
 */
function writeBack({ config: { writeBackUs = null }, parts, now }: World, ref: Ref<FilePart>): void {
  if (writeBackUs === null) return;
  const file = own(parts, ref);
  if (file.synced < file.length && now >= file.dirtiedAt + writeBackUs) {
    file.synced = file.length;
    file.durable = true;
  }
  if (file.synced === file.length) file.dirtiedAt = now;
}

/** Performs a rename, truncate, or delete. These work even on a full disk. */
function changeNames(
  { parts }: World,
  handle: NodeHandle,
  effect: Exclude<DiskEffect, { type: 'create' | 'append' }>,
): 'io' | null {
  switch (effect.type) {
    case 'rename':
      return renameFile(parts, handle.disk, effect.from, effect.to) ? null : 'io';
    case 'truncate':
      truncateFile(parts, handle.disk, effect.file, effect.records);
      return null;
    case 'delete':
      removeFile(parts, handle.disk, effect.file);
      return null;
    default:
      return unreachable(effect);
  }
}

function takeFailure(world: World, handle: NodeHandle, op: DiskOperation): boolean {
  const { failing } = peek(world.parts, handle.disk).faults;
  if (failing === null || (failing.op !== 'any' && failing.op !== op)) return false;

  const disk = own(world.parts, handle.disk);
  disk.faults = { ...disk.faults, failing: failing.times > 1 ? { ...failing, times: failing.times - 1 } : null };
  return true;
}

/** Starts an fsync. The thread stays blocked until the disk's own event. */
export function startSync(
  world: World,
  handle: NodeHandle,
  slot: Ref<ThreadPart>,
  names: readonly string[],
): 'io' | null {
  if (takeFailure(world, handle, 'fsync')) {
    noteDiskFailure(world, { operation: 'fsync', files: names, error: 'io' });
    return 'io';
  }

  const disk = own(world.parts, handle.disk);
  const thread = own(world.parts, slot);
  const marks = names.map((file): SyncMark => {
    const ref = disk.files.get(file);
    return { file, length: ref === undefined ? 0 : peek(world.parts, ref).length };
  });

  const time = Math.round(syncTime(world, handle, thread, marks) * disk.faults.slow);
  disk.pending.push({ thread: thread.id, marks, at: world.now + time, cause: world.record.id });
  thread.syncing = true;
  scheduleDisk(world, handle.disk);
  return null;
}

/**
 * Picks an fsync's random duration, keyed by the files' names and lengths, so that adding one fsync doesn't change the
 * others' durations.
 */
function syncTime(world: World, handle: NodeHandle, thread: ThreadPart, marks: readonly SyncMark[]): number {
  const times = handle.fsyncTimes;
  if (times.length === 0 || world.choosing) return 0;

  let stream = subStream(thread.stream, FSYNC);
  for (const { file, length } of marks) stream = subStream(stream, hashString(file) * 0x100000 + (length % 0x100000));
  return times[drawBelow(world.key, stream, 0, times.length)] ?? 0;
}

/** Runs the disk's event: completes the earliest fsync, or that of thread `id`. */
export function runDisk(world: World, slot: Ref<DiskPart>, id = -1): void {
  const disk = own(world.parts, slot);
  let first = 0;
  for (let i = 0; i < disk.pending.length; i++) {
    const sync = disk.pending[i];
    if (sync !== undefined && (sync.thread === id || (id === -1 && sync.at < (disk.pending[first]?.at ?? 0)))) {
      first = i;
    }
  }

  const done = first === 0 ? disk.pending.shift() : disk.pending.splice(first, 1)[0];
  if (done === undefined) return;

  const { record } = world;
  record.cause = done.cause;
  record.effect = { type: 'fsync', files: done.marks.map((mark) => mark.file) };
  if (!disk.faults.lying && world.decide.fsyncIsDurable) for (const mark of done.marks) keepSynced(world, disk, mark);
  scheduleDisk(world, slot);
  const thread = threadRef(world, disk.node, done.thread);
  if (thread === null) return;

  own(world.parts, thread).syncing = false;
  settleThread(world, thread);
}

function keepSynced(world: World, disk: DiskPart, { file: name, length }: SyncMark): void {
  const ref = disk.files.get(name);
  if (ref === undefined) return;

  const file = own(world.parts, ref);
  file.durable = true;

  // No release of ZooKeeper syncs a directory (ZOOKEEPER-2003).
  const hasRealDisk = world.nodes[disk.node]?.program.hasRealDisk === true;
  if (world.decide.fsyncKeepsNames && !hasRealDisk) file.namedAt = 0;
  file.synced = Math.max(file.synced, Math.min(length, file.length));
}

/** Drops the pending fsyncs of a process that ended. Its writes stay in the page cache. */
export function forgetSyncs(world: World, handle: NodeHandle): void {
  own(world.parts, handle.disk).pending = [];
  scheduleDisk(world, handle.disk);
}

/** How many unsynced records each file keeps after a power loss: a fixed number, or a random one for each file. */
export interface PowerLoss {
  readonly keep: ReadonlyMap<string, number> | 'none' | 'all' | 'drawn';
  /** Whether the first record that a file loses is left behind partly written (torn). */
  readonly torn: boolean;
  /** Whether the torn record keeps its end and lacks its middle. */
  readonly middle?: boolean;
}

export function loseUnsynced(world: World, handle: NodeHandle, how: PowerLoss): void {
  const { parts } = world;
  const disk = own(parts, handle.disk);
  const stream = subStream(subStream(handle.stream, POWER_LOSS), disk.losses);
  disk.losses += 1;
  for (const name of sortedKeys(disk.files)) {
    const ref = disk.files.get(name);
    if (ref === undefined) continue;

    writeBack(world, ref);
    const { length, synced, durable, namedAt } = peek(parts, ref);
    if (namedAt > world.now) {
      removeFile(parts, handle.disk, name);
      continue;
    }

    if (length === synced && durable) continue;
    const survivors = synced + survivorsOf(world, how, name, length - synced, stream);
    const torn = how.torn && survivors < length;
    if (survivors === 0 && !durable && !torn) removeFile(parts, handle.disk, name);
    else keepPrefix(world, ref, survivors, torn, how.middle === true ? TORN_MIDDLE : null);
  }
}

function keepPrefix(
  world: World,
  ref: Ref<FilePart>,
  survivors: number,
  torn: boolean,
  left: PartialWrite | null,
): void {
  cutFile(world.parts, ref, torn ? survivors + 1 : survivors);
  if (torn) tearRecord(world.parts, ref, survivors, left);
  const file = own(world.parts, ref);
  file.synced = file.length;
  file.durable = true;
}

/**
 * Number of unsynced records that survive a power loss. They're always a prefix, whose length is chosen separately for
 * each file.
 */
function survivorsOf(world: World, how: PowerLoss, name: string, unsynced: number, stream: number): number {
  if (how.keep === 'none') return 0;
  if (how.keep === 'all') return unsynced;
  if (how.keep === 'drawn') return drawBelow(world.key, subStream(stream, hashString(name)), 0, unsynced + 1);
  return Math.min(unsynced, how.keep.get(name) ?? 0);
}

export function setDiskFaults(world: World, handle: NodeHandle, faults: Partial<DiskFaults>): ActionResult {
  const before = peek(world.parts, handle.disk).faults;
  const after = { ...before, ...faults };
  if (isSameDisk(before, after)) return 'already';

  own(world.parts, handle.disk).faults = after;
  return 'done';
}

function isSameDisk(a: DiskFaults, b: DiskFaults): boolean {
  const isFailingAlike = a.failing?.op === b.failing?.op && a.failing?.times === b.failing?.times;
  return isFailingAlike && a.full === b.full && a.slow === b.slow && a.lying === b.lying && a.lateNames === b.lateNames;
}

/** Damages the last record of a file permanently. */
export function tearTail(world: World, handle: NodeHandle, name: string): ActionResult {
  const ref = peek(world.parts, handle.disk).files.get(name);
  const length = ref === undefined ? 0 : peek(world.parts, ref).length;
  if (ref === undefined || length === 0) return 'no-record';
  if (recordAt(peek(world.parts, ref), length - 1) === null) return 'already';

  tearRecord(world.parts, ref, length - 1);
  return 'done';
}
