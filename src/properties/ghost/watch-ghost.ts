/**
 * The watches that each client relies on, and the events that are due for them. If a change is committed after the zxid
 * at which a watch was set, the client must receive an event before any reply that shows the change (WATCH-28). I-WORD
 * and I-WLOST share this memory.
 */

import type { EventNote } from '../../actions/note.ts';
import { sortedKeys } from '../../base/table.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { ZnodeChange } from '../../ensemble/txn-view.ts';
import type { NoteOf, Txn, NoteOrigin } from '../fact.ts';
import type { PropertyMemory } from '../memory.ts';
import { countCommittedUpTo } from './applied-history.ts';
import { itemAt } from './chunked-list.ts';
import { committedTree, lastCommittedZxid, type GhostState } from './ghost.ts';
import {
  catchUpPersistentWatch,
  disarmWatchForRemoval,
  disarmPersistentWatches,
  expectPersistentEvents,
  isPersistentWatch,
  onPersistentEventFired,
  onPersistentEventReceived,
  onPersistentEventWithheld,
} from './persistent-watches.ts';
import { forEachCommittedChange } from './tree-ghost.ts';
import {
  copyWatchGhost,
  disarmWatch,
  registerWatch,
  unregisterWatch,
  unregisterClientWatches,
  discardServerWatchEvents,
  makeWatchGhost,
  parentPath,
  recordServerWatchEvent,
  findWatch,
  type ClientWatches,
  type ServerWatchEvent,
  type TrackedWatch,
  type WatchGhost,
  type WatchTable,
} from './watch-registry.ts';

/**
 * Maximum number of recent commits that a new watch is checked against. The server that set it may not have applied
 * them yet.
 */
const LAG_MAX = 4096;

/** The watch-tracking state that both watch invariants (I-WORD and I-WLOST) share. */
export const watchMemory: PropertyMemory<WatchGhost> = {
  make: makeWatchGhost,
  copy: copyWatchGhost,
  key: keyOfWatches,
  learning: {
    types: [
      'committed',
      'established',
      'watch-fired',
      'watch-withheld',
      'replied',
      'client-invoked',
      'client-returned',
      'client-event',
      'client-state',
      'client-session',
      'client-resets-watches',
      'client-watches-on',
      'client-expired',
      'node-down',
    ],
    learn: learnWatches,
  },
};

function keyOfWatches({ clients, handled }: WatchGhost): unknown {
  const ledgers = [...clients].sort(byNode).map(([node, { watches, due }]) => {
    const known = sortedKeys(watches).map((key) => withoutTimestamps(watches.get(key)));
    return [node, known, due.map(withoutTimestamps)];
  });
  return [ledgers, [...handled].sort(byNode)];
}

function byNode([a]: readonly [number, unknown], [b]: readonly [number, unknown]): number {
  return a - b;
}

function withoutTimestamps(watch: TrackedWatch | undefined): unknown {
  return watch === undefined ? null : { ...watch, overdueAt: watch.overdueAt === -1 ? -1 : 0 };
}

function learnWatches(watches: WatchGhost, ghost: GhostState, note: EventNote, where: NoteOrigin): void {
  switch (note.type) {
    case 'committed':
    case 'established':
      return scanNewCommits(watches, ghost);
    case 'watch-fired':
    case 'watch-withheld':
      return onHandled(watches, ghost, note);
    case 'replied':
      if (note.operation.op === 'setWatches' || note.operation.op === 'setWatches2') onRearmed(watches, ghost, note);
      else if (note.operation.op === 'ping') onPingAnswered(watches, ghost, note, where.node);
      return;
    default:
      recordClientNote(watches, ghost, note, where);
  }
}

function recordClientNote(watches: WatchGhost, ghost: GhostState, note: EventNote, where: NoteOrigin): void {
  const client = watches.clients.get(where.node);
  switch (note.type) {
    case 'client-invoked':
      if (client !== undefined && note.operation.op === 'removeWatches') {
        disarmWatchForRemoval(client, note.operation.path, note.operation.watcherType);
      }
      return;
    case 'client-returned':
      // The reply to an earlier addWatch may have armed the watch again since the removal was sent.
      if (client !== undefined && note.operation.op === 'removeWatches' && note.error === 'OK') {
        disarmWatchForRemoval(client, note.operation.path, note.operation.watcherType);
      }
      if (client !== undefined) markOverdue(client, note.zxid, where.at);
      expectRestoredWatches(watches, ghost, where.node, note.zxid);
      register(watches, ghost, note, where.node);
      return discardServerWatchEvents(watches, where.node, note.zxid);
    case 'client-event':
      discardServerWatchEvents(watches, where.node, note.zxid);
      if (client === undefined) return;
      for (const table of note.consumed) unregisterWatch(watches, client, where.node, table, note.path);
      return onPersistentEventReceived(client, note);
    case 'client-state':
      watches.handled.delete(where.node);
      if (client !== undefined) onState(watches, client, note, where.node);
      return;
    case 'client-session':
      if (note.how === 'created') unregisterClientWatches(watches, where.node);
      return;
    case 'client-resets-watches':
      if (client !== undefined) {
        for (const watch of client.watches.values()) if (watch.table === 'exist') disarmWatch(client, watch);
      }
      return;
    case 'client-watches-on':
      onPersistentRearmed(watches, ghost, where.node, note);
      return discardServerWatchEvents(watches, where.node, note.zxid);
    case 'client-expired':
    case 'node-down':
      return unregisterClientWatches(watches, where.node);
    default:
  }
}

/** Table for the watch of a read or of addWatch (CLI-14); null for none. */
function watchTableSetBy({ operation, error }: NoteOf<'client-returned'>): WatchTable | null {
  if (operation.op === 'addWatch') return error !== 'OK' ? null : operation.mode === 0 ? 'persistent' : 'recursive';
  if (!('watch' in operation) || !operation.watch) return null;
  if (operation.op === 'exists') return error === 'OK' ? 'data' : error === 'NONODE' ? 'exist' : null;
  return error !== 'OK' ? null : operation.op === 'getData' ? 'data' : 'child';
}

function register(watches: WatchGhost, ghost: GhostState, note: NoteOf<'client-returned'>, node: number): void {
  const table = watchTableSetBy(note);
  if (table === null || !('path' in note.operation)) return;

  const { path } = note.operation;
  if (path === null) return;

  const client = watches.clients.get(node);
  const known = client === undefined ? null : findWatch(client, table, path);
  // A triggered watch keeps waiting for its event, and so does a persistent watch that is set again.
  if (known !== null && (known.due !== -1 || (isPersistentWatch(known) && known.armed))) return;

  catchUp(watches, ghost, node, registerWatch(watches, node, table, path, note.zxid));
}

/**
 * Checks a new watch against the changes that were committed after the server set it but before the client got the
 * reply.
 */
function catchUp(watches: WatchGhost, ghost: GhostState, node: number, watch: TrackedWatch): void {
  const client = watches.clients.get(node);
  if (client === undefined) return;

  catchUpChanges(ghost, client, watch);
  const later = (watches.handled.get(node) ?? []).filter(({ zxid }) => zxid > watch.since);
  if (isPersistentWatch(watch)) {
    for (const event of later) handlePersistent(client, event);
    return;
  }

  const first = later.find(({ event, path }) => path === watch.path && TABLES_BY_EVENT[event].includes(watch.table));
  if (first !== undefined) handleOneShot(client, watch, first);
}

function catchUpChanges(ghost: GhostState, client: ClientWatches, watch: TrackedWatch): void {
  if (watch.since >= lastCommittedZxid(ghost)) return;
  const { committed } = ghost;
  const tree = committedTree(ghost);
  const first = Math.max(countCommittedUpTo(committed, watch.since), committed.length - LAG_MAX);
  for (let i = first; i < committed.length && watch.due === -1; i++) {
    const txn = itemAt(committed, i);
    if (txn !== undefined) forEachCommittedChange(tree, txn, { client, watch }, applyChangeToWatch);
  }
}

interface ClientAndWatch {
  readonly client: ClientWatches;
  readonly watch: TrackedWatch;
}

function applyChangeToWatch({ client, watch }: ClientAndWatch, change: ZnodeChange, path: string, txn: Txn): void {
  if (isPersistentWatch(watch)) return catchUpPersistentWatch(client, watch, change, path, txn.zxid);
  if (watch.due === -1 && isTriggeredBy(watch, change, path)) markEventDue(client, watch, txn.zxid);
}

/** Whether the watch waits for this kind of event. */
function isTriggeredBy({ table, path: watched }: TrackedWatch, change: ZnodeChange, path: string): boolean {
  if (table === 'child' && change !== 'setData' && parentPath(path) === watched) return true;
  if (path !== watched) return false;
  return table !== 'child' || change === 'delete';
}

function markEventDue(client: ClientWatches, watch: TrackedWatch, zxid: Zxid): void {
  if (watch.due !== -1 || !watch.armed || zxid <= watch.since) return;
  watch.due = zxid;
  client.due.push(watch);
}

/**
 * Reads the transactions committed since the last call, whether by a quorum of acks or as part of a new leader's
 * history.
 */
function scanNewCommits(watches: WatchGhost, ghost: GhostState): void {
  const { committed } = ghost;
  const first = watches.scanned;
  watches.scanned = committed.length;
  if (watches.interested.size === 0) return;

  const tree = committedTree(ghost);
  for (let i = first; i < committed.length; i++) {
    const txn = itemAt(committed, i);
    if (txn !== undefined) forEachCommittedChange(tree, txn, watches, onChange);
  }
}

function onChange(watches: WatchGhost, change: ZnodeChange, path: string, txn: Txn): void {
  for (const node of watches.interested.get(path) ?? []) {
    triggerWatch(watches, node, 'data', path, txn.zxid);
    triggerWatch(watches, node, 'exist', path, txn.zxid);
    if (change === 'delete') triggerWatch(watches, node, 'child', path, txn.zxid);
  }

  expectPersistentEvents(watches, change, path, txn.zxid);
  if (change === 'setData') return;

  const parent = parentPath(path);
  for (const node of watches.interested.get(parent) ?? []) triggerWatch(watches, node, 'child', parent, txn.zxid);
}

function triggerWatch(watches: WatchGhost, node: number, table: WatchTable, path: string, zxid: Zxid): void {
  const client = watches.clients.get(node);
  const watch = client === undefined ? null : findWatch(client, table, path);
  if (client !== undefined && watch !== null) markEventDue(client, watch, zxid);
}

const TABLES_BY_EVENT: Readonly<Record<NoteOf<'watch-fired'>['event'], readonly WatchTable[]>> = {
  NodeCreated: ['data', 'exist'],
  NodeDataChanged: ['data', 'exist'],
  NodeDeleted: ['data', 'exist', 'child'],
  NodeChildrenChanged: ['child'],
};

/** Client that receives the session's events; -1 if it has moved on to another session, whose watches are unrelated. */
function listenerOf({ sessions, clients }: GhostState, session: string): number {
  const node = sessions.get(session)?.client ?? -1;
  return clients[node]?.session === session ? node : -1;
}

function onHandled(watches: WatchGhost, ghost: GhostState, event: ServerWatchEvent): void {
  const node = listenerOf(ghost, event.session);
  if (node === -1) return;

  recordServerWatchEvent(watches, node, event);
  const client = watches.clients.get(node);
  if (client !== undefined) handle(client, event);
}

function handle(client: ClientWatches, event: ServerWatchEvent): void {
  for (const table of TABLES_BY_EVENT[event.event]) {
    const watch = findWatch(client, table, event.path);
    if (watch !== null) handleOneShot(client, watch, event);
  }
  handlePersistent(client, event);
}

/** A withheld event (WATCH-23) consumes the server's watch, and the client does not know. */
function handleOneShot(client: ClientWatches, watch: TrackedWatch, { type, zxid }: ServerWatchEvent): void {
  if (type === 'watch-fired') {
    watch.fired = true;
    return;
  }

  disarmWatch(client, watch);
  if (zxid === -1) watch.isWithheldAtRestore = true;
}

function handlePersistent(client: ClientWatches, event: ServerWatchEvent): void {
  if (event.type === 'watch-fired') onPersistentEventFired(client, event);
  else onPersistentEventWithheld(client, event);
}

/** After a reconnect, re-arms the client's `exists` watches from the zxid of the server's reply (WATCH-36, WATCH-37). */
function onRearmed(watches: WatchGhost, ghost: GhostState, { session, zxid }: NoteOf<'replied'>): void {
  const node = listenerOf(ghost, session);
  const client = watches.clients.get(node);
  if (client === undefined) return;
  for (const watch of client.watches.values()) {
    if (watch.armed || watch.isWithheldAtRestore || isPersistentWatch(watch)) continue;
    rearm(watches, ghost, node, watch, zxid);
  }
}

function rearm(watches: WatchGhost, ghost: GhostState, node: number, watch: TrackedWatch, since: Zxid): void {
  watch.armed = true;
  watch.needsRestoring = false;
  watch.since = since;
  catchUp(watches, ghost, node, watch);
}

function onPingAnswered(
  watches: WatchGhost,
  ghost: GhostState,
  { session, zxid }: NoteOf<'replied'>,
  server: number,
): void {
  const node = listenerOf(ghost, session);
  if (ghost.clients[node]?.server === server) expectRestoredWatches(watches, ghost, node, zxid);
}

/**
 * A client restores its watches ahead of every call and ping (CLI-06). So they must work from such a reply on, whatever
 * the client has reported.
 */
function expectRestoredWatches(watches: WatchGhost, ghost: GhostState, node: number, replyZxid: Zxid): void {
  const client = watches.clients.get(node);
  if (client === undefined || !client.hasNewConnection || replyZxid <= 0) return;

  client.hasNewConnection = false;
  for (const watch of client.watches.values()) if (watch.needsRestoring) rearm(watches, ghost, node, watch, replyZxid);
}

/** Re-arms the persistent watches once the client has the reply to setWatches2. */
function onPersistentRearmed(
  watches: WatchGhost,
  ghost: GhostState,
  node: number,
  note: NoteOf<'client-watches-on'>,
): void {
  const client = watches.clients.get(node);
  if (client === undefined) return;
  for (const table of ['persistent', 'recursive'] as const) {
    for (const path of note[table]) {
      const watch = findWatch(client, table, path);
      if (watch !== null && !watch.armed) rearm(watches, ghost, node, watch, note.zxid);
    }
  }
}

function markOverdue(client: ClientWatches, zxid: Zxid, at: number): void {
  for (const watch of client.due) {
    if (watch.due > zxid || watch.overdueAt !== -1) continue;
    watch.overdueAt = at;
    watch.seen = zxid;
  }
}

/** Discards the events on a lost connection, which will never arrive. */
function onState(
  watches: WatchGhost,
  client: ClientWatches,
  { state, why }: NoteOf<'client-state'>,
  node: number,
): void {
  if (state === 'CLOSED' || why === 'opened') return unregisterClientWatches(watches, node);
  for (const watch of client.watches.values()) {
    watch.fired = false;
    // A server may handle setWatches before its client learns that it's connected.
    if (state === 'CONNECTING') watch.isWithheldAtRestore = false;
  }
  client.hasNewConnection = true;
  disarmPersistentWatches(client);
}
