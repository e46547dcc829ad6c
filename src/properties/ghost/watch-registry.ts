/** The registry of watches that clients rely on. The trackers for one-shot and persistent watches both write to it. */

import type { Zxid } from '../../base/zxid.ts';
import type { ZnodeChange } from '../../ensemble/txn-view.ts';
import type { NoteOf } from '../fact.ts';

export type WatchTable = NoteOf<'client-event'>['consumed'][number];
export type WatchEvent = NoteOf<'watch-fired'>['event'];

const WATCH_TABLES: readonly WatchTable[] = ['data', 'exist', 'child', 'persistent', 'recursive'];

export interface TrackedWatch {
  /**
   * The watched znode. For an entry that tracks one event of a persistent watch, it's the znode that the event is
   * about.
   */
  readonly path: string;
  /** Set if the event is about a znode below a recursive watch: the path of that watch. */
  readonly watched?: string;
  readonly table: WatchTable;
  /**
   * For a persistent watch, the exact event that the client must receive. Null for a one-shot watch, which gets the
   * first event of any kind.
   */
  readonly event: WatchEvent | null;
  /** The watch concerns changes after this zxid. */
  since: Zxid;
  /**
   * Zxid of the first change that triggers the watch; -1 for none yet. Always -1 for a persistent watch, whose changes
   * are entries of their own.
   */
  due: Zxid;
  /** Whether a server has queued the event on the client's current connection. */
  fired: boolean;
  /** Virtual time of a reply that showed the change before the event arrived; -1 for none. */
  overdueAt: number;
  /** Zxid of the reply at `overdueAt`; -1 for none. */
  seen: Zxid;
  /**
   * Whether the server certainly has the watch. False in three cases:
   *
   * - For an exist watch between the reconnect and the reply to setWatches: a znode that appeared and vanished
   *   meanwhile causes no event (WATCH-43).
   * - For a persistent watch after its connection is lost (WATCH-41).
   * - For a watch that is being removed.
   */
  armed: boolean;
  /** Whether it's a persistent watch that the client has yet to set again on its new connection. */
  needsRestoring: boolean;
  /** Whether setWatches withheld its event, so that the server hasn't registered it for this connection (WATCH-23). */
  isWithheldAtRestore: boolean;
}

export interface ClientWatches {
  readonly watches: Map<string, TrackedWatch>;
  /** Triggered watches, and the outstanding events of persistent ones. */
  due: TrackedWatch[];
  /** Whether a watch may need restoring. It saves going through all the watches at every reply. */
  hasNewConnection: boolean;
}

/** A server queued an event for a client or withheld it (WATCH-23). */
export type ServerWatchEvent = NoteOf<'watch-fired' | 'watch-withheld'>;

export interface WatchGhost {
  /** Watches of each client, by the client's node. */
  readonly clients: Map<number, ClientWatches>;
  /**
   * Events that servers have queued or withheld since each client's last reply, by the client's process index. A server
   * has a watch before the client gets the reply to the call that set it, so these events may belong to a watch that
   * isn't registered here yet.
   */
  readonly handled: Map<number, ServerWatchEvent[]>;
  /** Clients with a watch on the path. */
  readonly interested: Map<string, readonly number[]>;
  /** Number of committed transactions read so far. */
  scanned: number;
  /** Number of recursive watches. While it is 0, no ancestors are checked. */
  recursive: number;
}

export function makeWatchGhost(): WatchGhost {
  return { clients: new Map(), handled: new Map(), interested: new Map(), scanned: 0, recursive: 0 };
}

export function copyWatchGhost(ghost: WatchGhost): WatchGhost {
  const clients = new Map<number, ClientWatches>();
  for (const [node, { watches, due, hasNewConnection }] of ghost.clients) {
    const copies = new Map<string, TrackedWatch>();
    for (const [key, watch] of watches) copies.set(key, { ...watch });
    const copyOf = (watch: TrackedWatch): TrackedWatch =>
      (watch.event === null ? copies.get(watchKey(watch.table, watch.path)) : null) ?? { ...watch };
    clients.set(node, { watches: copies, due: due.map(copyOf), hasNewConnection });
  }

  const handled = new Map<number, ServerWatchEvent[]>();
  for (const [node, events] of ghost.handled) handled.set(node, events.slice());
  return {
    clients,
    handled,
    interested: new Map(ghost.interested),
    scanned: ghost.scanned,
    recursive: ghost.recursive,
  };
}

export function watchKey(table: WatchTable, path: string): string {
  return `${table}:${path}`;
}

export function findWatch(client: ClientWatches, table: WatchTable, path: string): TrackedWatch | null {
  return client.watches.get(watchKey(table, path)) ?? null;
}

export function parentPath(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash <= 0 ? '/' : path.slice(0, slash);
}

/** Event for the changed znode itself; its parent's event is NodeChildrenChanged. */
export function watchEventForChange(change: ZnodeChange): WatchEvent {
  return change === 'setData' ? 'NodeDataChanged' : change === 'delete' ? 'NodeDeleted' : 'NodeCreated';
}

/** Registers a watch for the client. */
export function registerWatch(
  watches: WatchGhost,
  node: number,
  table: WatchTable,
  path: string,
  since: Zxid,
): TrackedWatch {
  let client = watches.clients.get(node);
  if (client === undefined) {
    client = { watches: new Map(), due: [], hasNewConnection: false };
    watches.clients.set(node, client);
  }

  const key = watchKey(table, path);
  if (table === 'recursive' && !client.watches.has(key)) watches.recursive++;
  const watch: TrackedWatch = {
    path,
    table,
    event: null,
    since,
    due: -1,
    fired: false,
    overdueAt: -1,
    seen: -1,
    armed: true,
    needsRestoring: false,
    isWithheldAtRestore: false,
  };

  client.watches.set(key, watch);
  const nodes = watches.interested.get(path) ?? [];
  if (!nodes.includes(node)) watches.interested.set(path, [...nodes, node]);
  return watch;
}

export function unregisterWatch(
  watches: WatchGhost,
  client: ClientWatches,
  node: number,
  table: WatchTable,
  path: string,
): void {
  const watch = findWatch(client, table, path);
  if (watch === null) return;

  client.watches.delete(watchKey(table, path));
  if (table === 'recursive') watches.recursive--;
  if (watch.due !== -1) client.due = client.due.filter((other) => other !== watch);
  if (!WATCH_TABLES.some((other) => client.watches.has(watchKey(other, path)))) {
    removeWatcherOfPath(watches, node, path);
  }
}

export function unregisterClientWatches(watches: WatchGhost, node: number): void {
  watches.handled.delete(node);
  const client = watches.clients.get(node);
  if (client === undefined) return;

  watches.clients.delete(node);
  for (const { path, table } of client.watches.values()) {
    if (table === 'recursive') watches.recursive--;
    removeWatcherOfPath(watches, node, path);
  }
}

function removeWatcherOfPath(watches: WatchGhost, node: number, path: string): void {
  const rest = (watches.interested.get(path) ?? []).filter((other) => other !== node);
  if (rest.length === 0) watches.interested.delete(path);
  else watches.interested.set(path, rest);
}

/**
 * Number of events remembered for each client. If more pile up before the client receives anything, a new watch isn't
 * checked against the oldest.
 */
const SERVER_EVENTS_MAX = 4096;

export function recordServerWatchEvent({ handled }: WatchGhost, node: number, event: ServerWatchEvent): void {
  const events = handled.get(node);
  if (events === undefined) handled.set(node, [event]);
  else events.push(event);
  if (events !== undefined && events.length > SERVER_EVENTS_MAX) events.splice(0, SERVER_EVENTS_MAX / 2);
}

/**
 * Discards handled events up to `zxid`, which the client has seen. Any watch that it learns of later was set after
 * them.
 */
export function discardServerWatchEvents({ handled }: WatchGhost, node: number, zxid: Zxid): void {
  const events = handled.get(node);
  if (events === undefined) return;
  const later = events.filter((event) => event.zxid > zxid);
  if (later.length > 0) handled.set(node, later);
  else handled.delete(node);
}

/** Suspends the watch: it is not checked until it is armed again. */
export function disarmWatch(client: ClientWatches, watch: TrackedWatch): void {
  watch.armed = false;
  watch.needsRestoring = false;
  watch.overdueAt = -1;
  if (watch.due === -1) return;

  watch.due = -1;
  client.due = client.due.filter((other) => other !== watch);
}

/**
 * Whether this event satisfies the watch. A persistent watch waits for each event separately. ZooKeeper 3.8.0 doesn't
 * report an event's zxid.
 */
export function isWatchSatisfiedBy(
  watch: TrackedWatch,
  { event, path, zxid, consumed }: NoteOf<'client-event'>,
): boolean {
  if (watch.path !== path) return false;
  return watch.event === null
    ? consumed.includes(watch.table)
    : watch.event === event && (zxid === -1 || zxid === watch.due);
}

/** The watch tables that checkWatches and removeWatches act on, indexed by watcher type (WATCH-25). */
export const TABLES_BY_WATCHER_TYPE: readonly (readonly WatchTable[])[] = [
  [],
  ['child'],
  ['data', 'exist'],
  ['data', 'exist', 'child', 'persistent', 'recursive'],
  ['persistent'],
  ['recursive'],
];
