/**
 * Persistent and recursive watches. Each change committed after such a watch was set must reach the client as an event
 * of its own. A lost connection discards the outstanding events. On the new connection, events are due for changes
 * after the reply to setWatches2 (WATCH-41), or at the latest after the first reply to anything else. A change causes
 * one event, however many watches concern it (WATCH-16), and however often one multi makes it.
 */

import type { Zxid } from '../../base/zxid.ts';
import type { ZnodeChange } from '../../ensemble/txn-view.ts';
import type { NoteOf } from '../fact.ts';
import {
  disarmWatch,
  watchEventForChange,
  isWatchSatisfiedBy,
  parentPath,
  findWatch,
  TABLES_BY_WATCHER_TYPE,
  type ClientWatches,
  type TrackedWatch,
  type WatchEvent,
  type WatchGhost,
} from './watch-registry.ts';

/** Records which clients must receive which events about a committed change. */
export function expectPersistentEvents(watches: WatchGhost, change: ZnodeChange, path: string, zxid: Zxid): void {
  const event = watchEventForChange(change);
  expectEventForWatchers(watches, 'persistent', path, path, event, zxid);
  if (change !== 'setData') {
    expectEventForWatchers(watches, 'persistent', parentPath(path), parentPath(path), 'NodeChildrenChanged', zxid);
  }

  if (watches.recursive === 0) return;
  for (let at = path; ; at = parentPath(at)) {
    expectEventForWatchers(watches, 'recursive', at, path, event, zxid);
    if (at === '/') return;
  }
}

/** Records that every client with this type of watch on `watched` must receive the event about `path`. */
function expectEventForWatchers(
  watches: WatchGhost,
  table: 'persistent' | 'recursive',
  watched: string,
  path: string,
  event: WatchEvent,
  zxid: Zxid,
): void {
  for (const node of watches.interested.get(watched) ?? []) {
    const client = watches.clients.get(node);
    const watch = client === undefined ? null : findWatch(client, table, watched);
    if (client !== undefined && watch !== null) addExpectedEvent(client, watch, path, event, zxid);
  }
}

/** Records the events that a new watch must get for a change that was committed before the checker learned of the watch. */
export function catchUpPersistentWatch(
  client: ClientWatches,
  watch: TrackedWatch,
  change: ZnodeChange,
  path: string,
  zxid: Zxid,
): void {
  if (watch.table === 'recursive') {
    if (isAtOrBelow(path, watch.path)) addExpectedEvent(client, watch, path, watchEventForChange(change), zxid);
    return;
  }
  if (path === watch.path) addExpectedEvent(client, watch, path, watchEventForChange(change), zxid);
  if (change !== 'setData' && parentPath(path) === watch.path) {
    addExpectedEvent(client, watch, watch.path, 'NodeChildrenChanged', zxid);
  }
}

function addExpectedEvent(
  client: ClientWatches,
  watch: TrackedWatch,
  path: string,
  event: WatchEvent,
  zxid: Zxid,
): void {
  const { table, armed, since } = watch;
  if (!armed || zxid <= since) return;
  if (client.due.some((other) => other.event === event && other.path === path && other.due === zxid)) return;

  const paths = path === watch.path ? { path } : { path, watched: watch.path };
  client.due.push({
    ...paths,
    table,
    event,
    since,
    due: zxid,
    fired: false,
    overdueAt: -1,
    seen: -1,
    armed: true,
    needsRestoring: false,
    isWithheldAtRestore: false,
  });
}

export function isAtOrBelow(path: string, ancestor: string): boolean {
  return path === ancestor || path.startsWith(ancestor === '/' ? '/' : `${ancestor}/`);
}

/** Marks the event as queued by a server. */
export function onPersistentEventFired(client: ClientWatches, { event, path, zxid }: NoteOf<'watch-fired'>): void {
  const found = client.due.find(
    (each) => each.event === event && each.path === path && !each.fired && (zxid === -1 || each.due === zxid),
  );
  if (found !== undefined) found.fired = true;
}

/** Removes the event, which has reached the client. */
export function onPersistentEventReceived(client: ClientWatches, note: NoteOf<'client-event'>): void {
  const found = client.due.findIndex((each) => each.event !== null && isWatchSatisfiedBy(each, note));
  if (found !== -1) client.due = client.due.filter((_, i) => i !== found);
}

/** Removes the event, because the server withheld it (WATCH-23) and it will never arrive. */
export function onPersistentEventWithheld(
  client: ClientWatches,
  { event, path, zxid }: NoteOf<'watch-withheld'>,
): void {
  client.due = client.due.filter((each) => each.event !== event || each.path !== path || each.due !== zxid);
}

/** Disarms the persistent watches and discards their outstanding events, because the connection is lost. */
export function disarmPersistentWatches(client: ClientWatches): void {
  for (const watch of client.watches.values()) {
    if (!isPersistentWatch(watch)) continue;
    watch.armed = false;
    watch.needsRestoring = true;
  }
  client.due = client.due.filter((each) => each.event === null);
}

/**
 * Stops expecting events for a watch that the client is removing, because the server stops sending them at some point
 * before it replies. Its watches of other types on the path remain (DataTree.removeWatch).
 */
export function disarmWatchForRemoval(client: ClientWatches, path: string, watcherType: number): void {
  const tables = TABLES_BY_WATCHER_TYPE[watcherType] ?? [];
  for (const table of tables) {
    const watch = findWatch(client, table, path);
    if (watch !== null) disarmWatch(client, watch);
  }
  client.due = client.due.filter(
    (each) => each.event === null || !tables.includes(each.table) || !isAtOrBelow(each.path, path),
  );
}

export function isPersistentWatch({ table }: TrackedWatch): boolean {
  return table === 'persistent' || table === 'recursive';
}
