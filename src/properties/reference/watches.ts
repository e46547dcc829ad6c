/**
 * Each client's watches in the reference model. I-WLOST makes sure that a watch fires. This model makes sure that
 * nothing else does, and that checkWatches and removeWatches find exactly the watches that are set.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { WatchTable } from '../../zookeeper/client/note.ts';
import type { NoteOf } from '../fact.ts';
import { TABLES_BY_WATCHER_TYPE } from '../ghost/watch-registry.ts';
import { isPathWithin } from './quotas.ts';
import { isSystemPath, znodeStatesAfter, type ReferenceTree, type ReferenceZnode } from './tree.ts';
import type { ReferenceMismatch } from './writes.ts';

interface Watch {
  readonly table: WatchTable;
  readonly path: string;
  /** Zxid of the reply that first set it. */
  readonly since: Zxid;
}

/** Watches by the client's node. The lists are replaced, never changed. */
export type WatchesByClient = Map<number, readonly Watch[]>;

const ONE_SHOT_TABLES_BY_EVENT: Readonly<Record<string, readonly WatchTable[]>> = {
  NodeCreated: ['data', 'exist'],
  NodeDataChanged: ['data', 'exist'],
  NodeDeleted: ['data', 'exist', 'child'],
  NodeChildrenChanged: ['child'],
};

/**
 * Checks a client's note against its watches, and updates them. `isWithheld` says whether a server has dropped an event
 * for the path (WATCH-23).
 */
export function checkClientWatches(
  all: WatchesByClient,
  node: number,
  note: EventNote,
  isWithheld: (path: string) => boolean,
): ReferenceMismatch | null {
  if (note.type === 'client-state' && note.why === 'opened') all.delete(node);
  if (note.type === 'client-event') return checkWatchEvent(all, node, note);
  return note.type === 'client-returned' ? checkWatchReply(all, node, note, isWithheld) : null;
}

/**
 * Whether a client got an event for a one-shot watch although no change since that watch was set can have caused it.
 * This needs no zxid, which an event lacks if setWatches or an older release sent it.
 */
export function isUnexplainedEvent(
  all: WatchesByClient,
  model: ReferenceTree,
  node: number,
  { event, path }: NoteOf<'client-event'>,
): boolean {
  const tables = ONE_SHOT_TABLES_BY_EVENT[event] ?? [];
  const triggered = (all.get(node) ?? []).filter((watch) => watch.path === path && tables.includes(watch.table));
  if (triggered.length === 0 || isSystemPath(path)) return false;

  const since = Math.min(...triggered.map((watch) => watch.since));
  // A multi may have made any change to a znode before deleting it.
  return !znodeStatesAfter(model, path, since).some((state) => state === null || lastChangeFor(event, state) > since);
}

/**
 * Zxid of the last change that can have caused the event. A znode that was created again may have been deleted by the
 * same multi.
 */
function lastChangeFor(event: string, { czxid, mzxid, pzxid }: ReferenceZnode): Zxid {
  if (event === 'NodeDataChanged') return mzxid;
  return event === 'NodeChildrenChanged' ? pzxid : czxid;
}

/** Removes the watches on `path` from `tables`, and returns the tables that had one. */
function removeFromTables(
  all: WatchesByClient,
  node: number,
  path: string,
  tables: readonly WatchTable[],
): WatchTable[] {
  const watches = all.get(node) ?? [];
  const taken = watches.filter((watch) => watch.path === path && tables.includes(watch.table));
  all.set(
    node,
    watches.filter((watch) => !taken.includes(watch)),
  );
  return taken.map(({ table }) => table);
}

function checkWatchEvent(
  all: WatchesByClient,
  node: number,
  { event, path, zxid, consumed }: NoteOf<'client-event'>,
): ReferenceMismatch | null {
  const tables = ONE_SHOT_TABLES_BY_EVENT[event];
  if (tables === undefined) {
    return consumed.length > 0 ? null : { path, what: `it got ${event} although no such watch was removed` };
  }

  const taken = removeFromTables(all, node, path, tables);
  if (taken.length !== consumed.length) {
    return { path, what: `${event} used up ${consumed.length} of its watches instead of ${taken.length}` };
  }

  const isReceived = (watch: Watch): boolean =>
    watch.table === 'persistent'
      ? watch.path === path
      : watch.table === 'recursive' &&
        event !== 'NodeChildrenChanged' &&
        (watch.path === '/' || isPathWithin(path, watch.path));
  // After a reconnect, a server reports a deletion once for each table (WATCH-48).
  if (taken.length > 0 || zxid === -1 || all.get(node)?.some(isReceived) === true) return null;
  return { path, what: `it got ${event} without having a watch for that` };
}

function checkWatchReply(
  all: WatchesByClient,
  node: number,
  note: NoteOf<'client-returned'>,
  isWithheld: (path: string) => boolean,
): ReferenceMismatch | null {
  const { operation, error } = note;
  if (!('path' in operation) || operation.path === null) return null;

  const { path } = operation;
  if ('watcherType' in operation) {
    const tables = TABLES_BY_WATCHER_TYPE[operation.watcherType] ?? [];
    const isSet = (all.get(node) ?? []).some((watch) => watch.path === path && tables.includes(watch.table));
    if (error === 'OK' && operation.op === 'removeWatches') removeFromTables(all, node, path, tables);
    if (error === 'OK' && !isSet) return { path, what: `${operation.op} found a watch that isn't set` };
    return error === 'NOWATCHER' && isSet && !isWithheld(path)
      ? { path, what: `${operation.op} missed a watch that is set` }
      : null;
  }

  const table = tableSetBy(note);
  const watches = all.get(node) ?? [];
  if (table !== null && !watches.some((watch) => watch.path === path && watch.table === table)) {
    all.set(node, [...watches, { table, path, since: note.zxid }]);
  }

  return null;
}

function tableSetBy({ operation, error }: NoteOf<'client-returned'>): WatchTable | null {
  if (operation.op === 'addWatch') return error !== 'OK' ? null : operation.mode === 0 ? 'persistent' : 'recursive';
  if (!('watch' in operation) || !operation.watch) return null;
  if (error === 'OK') return operation.op.startsWith('getChildren') ? 'child' : 'data';
  return error === 'NONODE' && operation.op === 'exists' ? 'exist' : null;
}
