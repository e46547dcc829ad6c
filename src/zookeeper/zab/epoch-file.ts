/** acceptedEpoch and currentEpoch. Both exist in a file and in memory (ID-08, ID-09). */

import { own } from '../../base/parts.ts';
import type { Effect, Item } from '../../base/step.ts';
import type { ZabContext } from './context.ts';

export type EpochFile = 'acceptedEpoch' | 'currentEpoch';

export interface EpochRecord extends Item {
  readonly type: 'epoch';
  readonly epoch: number;
}

/** Item that a thread sends itself once it has renamed the new epoch file into place. */
export interface EpochWritten extends Item {
  readonly type: 'epoch-written';
  readonly file: EpochFile;
  readonly epoch: number;
}

export function isEpochWritten(input: Item): input is EpochWritten {
  return input.type === 'epoch-written';
}

export function temporaryOf(file: string): string {
  return `${file}.tmp`;
}

/** Size of an epoch file, whose content is a number as text. */
const EPOCH_BYTES = 8;

/**
 * AtomicFileOutputStream: writes and fsyncs a temporary file, then renames it. A crash leaves the old value or the new
 * one.
 */
export function epochFileEffects(file: EpochFile, epoch: number): Effect[] {
  const temporary = temporaryOf(file);
  const record: EpochRecord = { type: 'epoch', epoch };
  return [
    { type: 'create', file: temporary },
    { type: 'append', file: temporary, record, bytes: EPOCH_BYTES },
    { type: 'fsync', files: [temporary] },
    { type: 'rename', from: temporary, to: file },
  ];
}

/** Returns the epoch in the file; null if it is absent or unreadable. */
export function readEpochFile(ctx: ZabContext, file: string): number | null {
  const record = ctx.disk.record(file, 0);
  return record !== null && isEpochRecord(record) ? record.epoch : null;
}

export function isEpochRecord(record: Item): record is EpochRecord {
  return record.type === 'epoch';
}

/**
 * Writes the file, then changes the epoch in memory: the thread must pass the `epoch-written` item to `assignEpoch`.
 * With the other order, an I/O error leaves the memory ahead of the file (ZOOKEEPER-2307).
 */
export function pushEpochWrite(ctx: ZabContext, file: EpochFile, epoch: number): void {
  const isSaved = ctx.decide.zab.keepsEpochFiles && (file === 'currentEpoch' || ctx.decide.zab.savesAcceptedEpoch);
  if (!isSaved) return assignEpoch(ctx, file, epoch);

  const isAssignedFirst = ctx.decide.zab.assignsEpochBeforeFile;
  if (isAssignedFirst) assignEpoch(ctx, file, epoch);
  for (const effect of epochFileEffects(file, epoch)) ctx.effects.push(effect);
  const item: EpochWritten = { type: 'epoch-written', file, epoch };
  if (!isAssignedFirst) ctx.effects.push({ type: 'continue', item });
}

/** Changes the epoch in memory. */
export function assignEpoch(ctx: ZabContext, file: EpochFile, epoch: number): void {
  const peer = own(ctx.parts, ctx.refs.peer);
  if (file === 'acceptedEpoch') {
    peer.acceptedEpoch = epoch;
    ctx.note({ type: 'accepted-epoch', epoch });
  } else {
    peer.currentEpoch = epoch;
    ctx.note({ type: 'current-epoch', epoch });
  }
}
