/**
 * ZKWatchManager: the watches that the client believes it has, and the requests that set them again on a new
 * connection.
 */

import { sortedKeys } from '../../base/table.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { ErrorCode, Operation, WatchEventType } from '../server/protocol.ts';
import type { ClientState } from './client-state.ts';
import type { WatchRemovedType, WatchTable } from './note.ts';

type Watches = ClientState['watches'];
type SetWatches = Extract<Operation, { readonly op: 'setWatches' | 'setWatches2' }>;

/**
 * Total path length at which a SetWatches request is full, in characters (CLI-09). It keeps the request below
 * jute.maxbuffer.
 */
const BATCH_LENGTH_MAX = 128 * 1024;

/** ZooKeeper.WatchRegistration: registers a watch after the reply. For exists, NONODE also registers one (CLI-14). */
export function registerWatch(watches: Watches, operation: Operation, error: ErrorCode): void {
  const table = tableFor(operation, error);
  if (table !== null && 'path' in operation && operation.path !== null) watches[table].set(operation.path, true);
}

function tableFor(operation: Operation, error: ErrorCode): WatchTable | null {
  switch (operation.op) {
    case 'exists':
      if (!operation.watch) return null;
      return error === 'OK' ? 'data' : error === 'NONODE' ? 'exist' : null;
    case 'getData':
      return operation.watch && error === 'OK' ? 'data' : null;
    case 'getChildren':
    case 'getChildren2':
      return operation.watch && error === 'OK' ? 'child' : null;
    case 'addWatch':
      return error !== 'OK' ? null : operation.mode === 0 ? 'persistent' : 'recursive';
    default:
      return null;
  }
}

const TABLES_OF: Readonly<Record<WatchEventType, readonly WatchTable[]>> = {
  NodeCreated: ['data', 'exist'],
  NodeDataChanged: ['data', 'exist'],
  NodeDeleted: ['data', 'exist', 'child'],
  NodeChildrenChanged: ['child'],
};

/** ZKWatchManager.materialize: removes the watches that the event triggers. Returns the tables that contained them. */
export function takeWatches(watches: Watches, event: WatchEventType, path: string): WatchTable[] {
  const taken: WatchTable[] = [];
  for (const table of TABLES_OF[event]) if (watches[table].delete(path)) taken.push(table);
  return taken;
}

/** ZKWatchManager.addPersistentWatches: whether a persistent or recursive watch receives this event. */
export function hasPersistentWatch(
  watches: Watches,
  event: WatchEventType,
  path: string,
  recursiveHearsOfChildren: boolean,
): boolean {
  if (watches.persistent.has(path)) return true;
  if (event === 'NodeChildrenChanged' && !recursiveHearsOfChildren) return false;
  if (watches.recursive.size === 0) return false;
  for (let at = path; ; at = at.slice(0, at.lastIndexOf('/')) || '/') {
    if (watches.recursive.has(at)) return true;
    if (at === '/' || !at.startsWith('/')) return false;
  }
}

/** Tables for each Watcher.WatcherType, by number (WATCH-25), as in ZKWatchManager.removeWatcher. */
const TABLES_OF_TYPE: readonly (readonly WatchTable[] | undefined)[] = [
  undefined,
  ['child'],
  ['data', 'exist'],
  ['data', 'exist', 'child', 'persistent', 'recursive'],
  ['persistent'],
  ['recursive'],
];

/**
 * ZKWatchManager.containsWatcher: whether there is a watch to remove. Without one the request is not sent. An unknown
 * type counts as present, so that the server can reject it.
 */
export function hasWatchOfType(watches: Watches, path: string, watcherType: number): boolean {
  const tables = TABLES_OF_TYPE[watcherType];
  return tables === undefined || tables.some((table) => watches[table].has(path));
}

const REMOVED: readonly (readonly [event: WatchRemovedType, tables: readonly WatchTable[]])[] = [
  ['DataWatchRemoved', ['data', 'exist']],
  ['ChildWatchRemoved', ['child']],
  ['PersistentWatchRemoved', ['persistent', 'recursive']],
];

/**
 * ZKWatchManager.removeWatcher: removes the watches. Returns the events for their watchers and the tables that
 * contained them (WATCH-27).
 */
export function removeWatches(
  watches: Watches,
  path: string,
  watcherType: number,
): { event: WatchRemovedType; consumed: WatchTable[] }[] {
  const requested = TABLES_OF_TYPE[watcherType] ?? [];
  return REMOVED.map(([event, tables]) => ({
    event,
    consumed: tables.filter((table) => requested.includes(table) && watches[table].delete(path)),
  })).filter(({ consumed }) => consumed.length > 0);
}

const WATCH_TABLES = ['data', 'exist', 'child', 'persistent', 'recursive'] as const;

export function countWatches(watches: Watches): number {
  let count = 0;
  for (const table of WATCH_TABLES) count += watches[table].size;
  return count;
}

/**
 * Returns the SetWatches requests of a new connection in the order of their creation. They are sent in reverse order
 * (CLI-06).
 */
export function makeSetWatches(
  watches: Watches,
  relativeZxid: Zxid,
  lengthMax: number = BATCH_LENGTH_MAX,
): SetWatches[] {
  const batches: SetWatches[] = [];
  let batch = emptyBatch();
  let length = 0;
  const flush = (): void => {
    batches.push(batchOperation(batch, relativeZxid));
    batch = emptyBatch();
    length = 0;
  };

  for (const table of WATCH_TABLES) {
    // Java uses the order of a hash map. Sorted paths make the request independent of the order in which watches were
    // set.
    for (const path of sortedKeys(watches[table])) {
      batch[table].push(path);
      length += path.length;
      if (length >= lengthMax) flush();
    }
  }

  if (WATCH_TABLES.some((table) => batch[table].length > 0)) flush();
  return batches;
}

type Batch = Record<WatchTable, string[]>;

function emptyBatch(): Batch {
  return { data: [], exist: [], child: [], persistent: [], recursive: [] };
}

/**
 * CLI-09: builds a setWatches request. setWatches2 is used only for persistent watches, because servers before 3.6 do
 * not support it.
 */
function batchOperation({ data, exist, child, persistent, recursive }: Batch, relativeZxid: Zxid): SetWatches {
  if (persistent.length + recursive.length === 0) return { op: 'setWatches', relativeZxid, data, exist, child };
  return { op: 'setWatches2', relativeZxid, data, exist, child, persistent, persistentRecursive: recursive };
}
