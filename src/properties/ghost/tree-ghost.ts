/**
 * Tree according to the committed history, as far as the properties need it: the owners of ephemeral znodes, and each
 * znode's present and past number of children. It computes by itself which znodes a closed session deletes, because the
 * list in a closeSession is only the leader's view.
 */

import type { Zxid } from '../../base/zxid.ts';
import { classifyTxn, forEachZnodeChange, type ZnodeChange } from '../../ensemble/txn-view.ts';
import type { Txn } from '../fact.ts';
import { itemAt, type ChunkedList } from './chunked-list.ts';

interface ChildCounts {
  readonly children: number;
  /** Number of children ever created, which is the number of the next sequential name (TREE-10). */
  readonly made: number;
}

interface ZnodeTables {
  /** Znodes that have or had a child. */
  readonly parents: Map<string, ChildCounts>;
  /** Session of each ephemeral znode, by path. */
  readonly owners: Map<string, string>;
  /** Ephemeral znodes of each session. */
  readonly ephemerals: Map<string, Set<string>>;
  /** Znodes that were deleted with a session, by zxid of the closeSession. */
  readonly gone: Map<Zxid, readonly string[]>;
  /** Sequential znodes whose number was above their parent's counter when they were created. */
  readonly ahead: Set<string>;
}

export interface TreeGhost {
  /** Number of committed transactions read so far. */
  scanned: number;
  nodes: ZnodeTables;
  /** Whether a fork shares `nodes`, which must then be copied before a write. */
  isShared: boolean;
  /** First deletion of a znode that still had children. */
  orphaned: { readonly path: string; readonly zxid: Zxid } | null;
}

export function makeTreeGhost(): TreeGhost {
  const nodes = {
    parents: new Map(),
    owners: new Map(),
    ephemerals: new Map(),
    gone: new Map(),
    ahead: new Set<string>(),
  };
  return { scanned: 0, nodes, isShared: false, orphaned: null };
}

export function copyTreeGhost(tree: TreeGhost): TreeGhost {
  tree.isShared = true;
  return { scanned: tree.scanned, nodes: tree.nodes, isShared: true, orphaned: tree.orphaned };
}

function writableZnodeTables(tree: TreeGhost): ZnodeTables {
  if (!tree.isShared) return tree.nodes;
  const { parents, owners, ephemerals, gone, ahead } = tree.nodes;
  const copies = new Map<string, Set<string>>();
  for (const [session, paths] of ephemerals) copies.set(session, new Set(paths));
  tree.nodes = {
    parents: new Map(parents),
    owners: new Map(owners),
    ephemerals: copies,
    gone: new Map(gone),
    ahead: new Set(ahead),
  };

  tree.isShared = false;
  return tree.nodes;
}

/** Reads the transactions committed since the last call. */
export function catchUpTreeGhost(tree: TreeGhost, committed: ChunkedList<Txn>): void {
  for (; tree.scanned < committed.length; tree.scanned++) {
    const txn = itemAt(committed, tree.scanned);
    if (txn === undefined) continue;
    if (classifyTxn(txn) === 'closes-session') onClose(tree, txn);
    else forEachZnodeChange(txn, tree, onChange);
  }
}

function onClose(tree: TreeGhost, txn: Txn): void {
  const paths = [...(tree.nodes.ephemerals.get(txn.session) ?? [])];
  if (paths.length === 0) return;
  writableZnodeTables(tree).gone.set(txn.zxid, paths);
  for (const path of paths) onChange(tree, 'delete', path, txn);
}

function onChange(tree: TreeGhost, change: ZnodeChange, path: string, { session, zxid }: Txn): void {
  if (change === 'setData') return;
  const nodes = writableZnodeTables(tree);
  const parent = path.slice(0, path.lastIndexOf('/'));
  const { children, made } = nodes.parents.get(parent) ?? { children: 0, made: 0 };
  removeEphemeral(nodes, path);
  if (change === 'delete') {
    if ((nodes.parents.get(path)?.children ?? 0) > 0) tree.orphaned ??= { path, zxid };
    nodes.parents.delete(path);
    nodes.parents.set(parent, { children: children - 1, made });
    return;
  }

  nodes.parents.set(parent, { children: children + 1, made: made + 1 });
  if (sequenceNumberOf(path) > made) nodes.ahead.add(path);
  if (change === 'create-ephemeral') {
    nodes.owners.set(path, session);
    nodes.ephemerals.set(session, (nodes.ephemerals.get(session) ?? new Set()).add(path));
  }
}

function removeEphemeral({ owners, ephemerals }: ZnodeTables, path: string): void {
  const session = owners.get(path);
  if (session === undefined) return;

  owners.delete(path);
  const paths = ephemerals.get(session);
  paths?.delete(path);
  if (paths?.size === 0) ephemerals.delete(session);
}

const NUMBER_LENGTH = 10;

/** Number in a name that a sequential create could have produced; -1 for other names. */
function sequenceNumberOf(path: string): number {
  const text = path.slice(-NUMBER_LENGTH);
  return /^\d{10}$/.test(text) ? Number(text) : -1;
}

/** Whether a sequential create may find its name taken, because somebody used a future number (TREE-28). */
export function maySequentialNameBeTaken({ nodes: { ahead } }: TreeGhost, prefix: string): boolean {
  for (const path of ahead) if (path.startsWith(prefix) && path.length === prefix.length + NUMBER_LENGTH) return true;
  return false;
}

const nothing: readonly string[] = [];

/** Znodes that belonged to the session when it was closed at `zxid`. */
export function ephemeralsDeletedAt({ nodes: { gone } }: TreeGhost, zxid: Zxid): readonly string[] {
  return gone.get(zxid) ?? nothing;
}

/**
 * Calls `visit` for each znode that a committed transaction creates, deletes or sets. The tree must have read the
 * transaction.
 */
export function forEachCommittedChange<S>(
  tree: TreeGhost,
  txn: Txn,
  state: S,
  visit: (state: S, change: ZnodeChange, path: string, txn: Txn) => void,
): void {
  if (classifyTxn(txn) !== 'closes-session') return forEachZnodeChange(txn, state, visit);
  for (const path of ephemeralsDeletedAt(tree, txn.zxid)) visit(state, 'delete', path, txn);
}
