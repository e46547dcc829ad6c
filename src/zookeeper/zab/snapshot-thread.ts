/**
 * Thread that SyncRequestProcessor starts for a periodic snapshot. The snapshot is not fsynced (ID-20). The log
 * meanwhile continues in a new file.
 *
 * The database may be cleared during the walk. ZooKeeper's thread then finishes the old DataTree. Here that tree is
 * gone, so the thread gives up and leaves its file without a seal. To go on would mix two trees.
 *
 * A purge may delete the file during the walk. ZooKeeper's thread then writes the rest to its open file, which nobody
 * can read anymore, so here the thread just ends.
 */

import { assert } from '../../base/assert.ts';
import { own, peek } from '../../base/parts.ts';
import type { Item } from '../../base/step.ts';
import type { ZabContext } from './context.ts';
import { beginTakeSnapshot, isSnapshotItem, stepTakeSnapshot, type SnapshotItem } from './snapshot-file.ts';
import { ownSyncInstance } from './sync-thread.ts';

export function stepSnapshotThread(ctx: ZabContext, input: Item): void {
  if (input.type === 'take-snapshot') return begin(ctx);
  if (input.type === 'failed') {
    // DISK-17: the process exits if it cannot write a snapshot.
    ctx.effects.push({ type: 'exit', reason: 'snapshot-failed' });
    ctx.thread.ending = true;
    return;
  }

  assert(isSnapshotItem(input), () => `the SnapshotThread got ${input.type}`);
  if (isAbandoned(ctx, input) || stepTakeSnapshot(ctx, input)) end(ctx);
}

function isAbandoned(ctx: ZabContext, item: SnapshotItem): boolean {
  if (item.type === 'snapshot-taken') return false;

  const hasTree = peek(ctx.parts, ctx.refs.database).walkers.includes(ctx.thread.id);
  return !hasTree || !ctx.disk.exists(item.file);
}

function begin(ctx: ZabContext): void {
  const database = own(ctx.parts, ctx.refs.database);
  if (!database.initialized) return end(ctx);
  database.walkers = [...database.walkers, ctx.thread.id];
  beginTakeSnapshot(ctx, { sync: false });
}

function end(ctx: ZabContext): void {
  const database = own(ctx.parts, ctx.refs.database);
  database.walkers = database.walkers.filter((id) => id !== ctx.thread.id);

  // The SyncThread that started this snapshot may have ended.
  const instance = ownSyncInstance(ctx);
  if (instance !== null) instance.snapping = false;
  ctx.thread.ending = true;
}
