/**
 * State of a server's database, apart from the Zab layer's: the tree, the sessions, the watches, and the leader's
 * outstanding changes. Each is a separate copy-on-write part, which only its own module modifies.
 */

import type { Parts, Ref } from '../../base/parts.ts';
import { allocate, replace } from '../../base/parts.ts';
import { makeTable } from '../../base/table.ts';
import type { PeerRefs } from '../zab/context.ts';
import { allotPeer } from '../zab/peer-state.ts';
import {
  clearOutstandingChanges,
  makeOutstandingChanges,
  outstandingChangesKind,
  type OutstandingChanges,
} from './processors/outstanding-changes.ts';
import { makeSessionTable, sessionTableKind, type SessionTable } from './session-table.ts';
import { allotThreads, type ThreadRefs } from './thread-state.ts';
import {
  containersKind,
  ephemeralsKind,
  makeTree,
  quotasKind,
  resetTree,
  treeChunkKind,
  treeKind,
  type TreeRefs,
} from './tree/data-tree.ts';
import { makeWatches, watchesKind, type Watches } from './watch-manager.ts';

/** Parts of the database. All survive role changes except `outstanding`. */
export interface DataRefs extends TreeRefs {
  readonly sessions: Ref<SessionTable>;
  readonly watches: Ref<Watches>;
  readonly outstanding: Ref<OutstandingChanges>;
}

export interface ServerRefs extends PeerRefs, DataRefs, ThreadRefs {}

const chunkCount = 16;

/** Allocates the state of a new server's database. */
export function allotData(parts: Parts): DataRefs {
  const refs: DataRefs = {
    tree: allocate(parts, treeKind, makeTree()),
    chunks: Array.from({ length: chunkCount }, () => allocate(parts, treeChunkKind, makeTable())),
    ephemerals: allocate(parts, ephemeralsKind, makeTable()),
    containers: allocate(parts, containersKind, makeTable()),
    quotas: allocate(parts, quotasKind, makeTable()),
    sessions: allocate(parts, sessionTableKind, makeSessionTable()),
    watches: allocate(parts, watchesKind, makeWatches()),
    outstanding: allocate(parts, outstandingChangesKind, makeOutstandingChanges()),
  };
  resetTree(parts, refs);
  return refs;
}

/** Allocates all of a server's state. */
export function allotServer(parts: Parts): ServerRefs {
  return Object.assign(allotPeer(parts), allotData(parts), allotThreads(parts));
}

/** Clears the database in its existing slots when the server's process restarts. */
export function resetData(parts: Parts, refs: DataRefs): void {
  resetTree(parts, refs);
  replace(parts, refs.sessions, makeSessionTable());
  replace(parts, refs.watches, makeWatches());
  clearOutstandingChanges(parts, refs.outstanding);
}
