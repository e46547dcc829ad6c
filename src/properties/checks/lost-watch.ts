/**
 * I-WLOST: no watch is lost. If a znode changes after a client's read set a watch on it, the client receives an event.
 * The same holds for a change that setWatches finds after a reconnect (WATCH-33 to WATCH-39).
 *
 * A watch counts as lost in two cases. In the first, a reply on the client's connection covers the change, and the
 * event does not follow within a grace period. An event that is only late violates I-WORD instead. In the second, the
 * run ends without the event, although the client was connected for long enough to a server that had delivered the
 * change. An exist watch is not lost if its znode appeared and vanished while the client was disconnected (WATCH-43). A
 * read without a reply sets no watch. Exercised by an event for a change to a watched znode.
 */

import type { EventNote } from '../../actions/note.ts';
import { maxHealthyLatencyUs } from '../causes/client-failures.ts';
import { canSettingsCauseTimeouts } from '../causes/recent-faults.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';
import { lastAppliedZxid } from '../ghost/applied-history.ts';
import { clientFaultsEndAt } from '../ghost/fault-windows.ts';
import type { ClientGhost } from '../ghost/ghost.ts';
import { isPersistentWatch } from '../ghost/persistent-watches.ts';
import { watchMemory } from '../ghost/watch-ghost.ts';
import { isWatchSatisfiedBy, type TrackedWatch, type WatchGhost } from '../ghost/watch-registry.ts';
import { defineInvariant } from '../property.ts';
import { possibleTimeoutsMs } from '../reference/sessions.ts';
import { makeWatchViolation, nameWatchAndChange, type WatchViolation } from './watch-order.ts';

type Finding = WatchViolation<'I-WLOST'>;

export const noLostWatchInvariant = defineInvariant({
  id: 'I-WLOST',
  statement: 'a watch fires whenever the znode it is watching changes',
  exercisedBy: 'a watch fires',
  memory: watchMemory,
  types: ['client-returned', 'client-event'],
  onNote: checkNote,
  atEnd: checkEnd,
  sentence: ({ operands }, w) => {
    const [watch, change] = nameWatchAndChange(operands, w);
    return `${operands.client}'s ${watch} never fired for ${change}`;
  },
});

function checkNote(check: CheckState, note: EventNote, where: NoteOrigin, watches: WatchGhost): Finding | null {
  const due = watches.clients.get(where.node)?.due ?? [];
  if (note.type === 'client-event') countEvent(check, note, due);
  return note.type === 'client-returned' && note.zxid !== -1 ? checkReply(check, where, due) : null;
}

function checkEnd(check: CheckState, at: number, watches: WatchGhost): Finding | null {
  for (const [node, { due }] of watches.clients) {
    const found = checkClient(check, node, at, due);
    if (found !== null) return found;
  }
  return null;
}

function countEvent({ counts }: CheckState, note: NoteOf<'client-event'>, due: readonly TrackedWatch[]): void {
  for (const watch of due) {
    if (isWatchSatisfiedBy(watch, note)) counts['I-WLOST'] += 1;
  }
}

function checkReply(check: CheckState, { node, at }: NoteOrigin, due: readonly TrackedWatch[]): Finding | null {
  for (const watch of due) {
    if (watch.overdueAt !== -1 && at - watch.overdueAt > check.live.graceUs) {
      return makeWatchViolation('I-WLOST', check, node, watch);
    }
  }
  return null;
}

function checkClient(check: CheckState, node: number, at: number, due: readonly TrackedWatch[]): Finding | null {
  const { ghost, live } = check;
  const client = ghost.clients[node];
  const server = client === undefined ? undefined : ghost.servers[client.server];
  for (const watch of due) {
    if (watch.overdueAt !== -1 && !watch.fired) return makeWatchViolation('I-WLOST', check, node, watch);
    if (client === undefined || server === undefined) continue;

    const since = Math.max(client.connectedAt, server.deliveredAt);
    const isSettled =
      (!watch.fired && since + live.withinUs < at) ||
      hasWorkingConnection(check, client, since, at) ||
      (isPersistentWatch(watch) && hasUndisturbedConnection(check, client, since, at));

    if (isSettled && watch.armed && lastAppliedZxid(server.line, ghost.committed) >= watch.due) {
      return makeWatchViolation('I-WLOST', check, node, watch);
    }
  }

  return null;
}

/**
 * Whether the connection is newer than every fault, so that it can't have broken unnoticed, and has had time to deliver
 * what was sent by `since`. That isn't enough for a one-shot watch, whose event may depend on a setWatches that's still
 * queued.
 */
function hasUndisturbedConnection(
  { ghost, live }: CheckState,
  { node, connectedAt }: ClientGhost,
  since: number,
  at: number,
): boolean {
  if (ghost.reader === null || canSettingsCauseTimeouts(ghost.reader.spec)) return false;
  return (
    clientFaultsEndAt(ghost.faults, node) < connectedAt &&
    since + maxHealthyLatencyUs(ghost.reader.spec) + live.graceUs < at
  );
}

/**
 * Whether the connection has outlasted the client's timeout without a fault, so that everything sent by `since` must
 * have arrived.
 */
function hasWorkingConnection({ ghost, live }: CheckState, { node }: ClientGhost, since: number, at: number): boolean {
  if (ghost.reader === null || canSettingsCauseTimeouts(ghost.reader.spec)) return false;
  const timeoutUs = 1000 * Math.max(...(possibleTimeoutsMs(ghost, node) ?? [Infinity]));
  return Math.max(since, clientFaultsEndAt(ghost.faults, node)) + timeoutUs + live.graceUs < at;
}
