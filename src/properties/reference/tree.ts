/**
 * Reference model of the tree: a second, simple implementation of ZooKeeper's data model. It applies the committed
 * history and keeps every earlier state of each znode, so a reply can be compared with the tree at its zxid. It shares
 * no rule with the servers.
 */

import { noBytes, type Bytes } from '../../base/bytes.ts';
import type { Zxid } from '../../base/zxid.ts';
import { NO_SESSION, OPEN_ACL_UNSAFE, READ_ACL_UNSAFE, type Acl } from '../../zookeeper/server/protocol.ts';
import { listOf, noNames, withName, withoutName, type Names } from '../../zookeeper/server/tree/name-set.ts';
import { bodyOf, type AnyCreateTxn, type SubTxn } from '../../zookeeper/server/tree/txn-body.ts';
import type { Txn } from '../fact.ts';
import { itemAt } from '../ghost/chunked-list.ts';
import { committedTree, type GhostState } from '../ghost/ghost.ts';
import { ephemeralsDeletedAt } from '../ghost/tree-ghost.ts';

export interface ReferenceZnode {
  readonly czxid: Zxid;
  readonly mzxid: Zxid;
  readonly pzxid: Zxid;
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  readonly aversion: number;
  /** Number of children that were ever created. */
  readonly creates: number;
  /** Session that owns an ephemeral znode; NO_SESSION for any other. */
  readonly owner: string;
  /** Time to live in milliseconds; 0 for a container; null for znodes that only clients and sessions delete. */
  readonly ttlMs: number | null;
  readonly data: Bytes | null;
  readonly acl: Acl;
  readonly children: Names;
}

/** State of a znode from a zxid on; null while it does not exist. */
export interface ReferenceZnodeVersion {
  readonly from: Zxid;
  readonly node: ReferenceZnode | null;
  readonly before: ReferenceZnodeVersion | null;
}

/**
 * A transaction that no correct leader produces.
 *
 * - missing: the znode or its parent doesn't exist.
 * - exists: a create finds that the znode already exists.
 * - has-children: a delete finds children.
 * - below-ephemeral: a create is under an ephemeral znode.
 * - version: the new version doesn't follow the previous one.
 * - kept: the servers automatically deleted a znode that they must keep.
 */
export interface InvalidTxn {
  readonly why: 'missing' | 'exists' | 'has-children' | 'below-ephemeral' | 'version' | 'kept';
  readonly path: string;
  readonly zxid: Zxid;
}

export interface ReferenceTree {
  states: Map<string, ReferenceZnodeVersion>;
  /** Whether a fork of the run shares `states` too. The next change copies it. */
  isShared: boolean;
  /** Number of committed transactions applied so far. */
  applied: number;
  flaw: InvalidTxn | null;
}

const EMPTY_ZNODE = {
  czxid: 0,
  mzxid: 0,
  pzxid: 0,
  ctime: 0,
  mtime: 0,
  version: 0,
  aversion: 0,
  creates: 0,
  owner: NO_SESSION,
  ttlMs: null,
  data: noBytes,
  acl: OPEN_ACL_UNSAFE,
  children: noNames,
} as const;

export function makeReferenceTree(): ReferenceTree {
  const states = new Map<string, ReferenceZnodeVersion>();
  const put = (path: string, change: Partial<ReferenceZnode>): void => {
    states.set(path, { from: 0, node: { ...EMPTY_ZNODE, ...change }, before: null });
  };
  put('', { children: withName(noNames, 'zookeeper') });
  put('/zookeeper', { children: withName(withName(noNames, 'quota'), 'config') });
  put('/zookeeper/quota', {});
  put('/zookeeper/config', { aversion: -1, acl: READ_ACL_UNSAFE });
  return { states, isShared: false, applied: 0, flaw: null };
}

export function copyReferenceTree(model: ReferenceTree): ReferenceTree {
  model.isShared = true;
  return { states: model.states, isShared: true, applied: model.applied, flaw: model.flaw };
}

/** Applies the transactions committed since the last call, up to the first invalid one. */
export function catchUpReferenceTree(model: ReferenceTree, ghost: GhostState): void {
  const { committed } = ghost;
  if (model.applied === committed.length || model.flaw !== null) return;

  committedTree(ghost);
  if (model.isShared) {
    model.states = new Map(model.states);
    model.isShared = false;
  }

  for (; model.applied < committed.length && model.flaw === null; model.applied++) {
    const txn = itemAt(committed, model.applied);
    if (txn !== undefined) model.flaw = apply(model, txn, ghost);
  }
}

function apply(model: ReferenceTree, txn: Txn, { tree, reader }: GhostState): InvalidTxn | null {
  const body = bodyOf(txn);
  if (
    body.type === 'deleteContainer' &&
    txn.session === NO_SESSION &&
    mustKeepUnusedContainer(model, body.path, txn, reader?.spec.server.containerMaxNeverUsedIntervalMs)
  ) {
    return { why: 'kept', path: body.path, zxid: txn.zxid };
  }
  switch (body.type) {
    case 'createSession':
      return null;
    case 'closeSession':
      for (const path of ephemeralsDeletedAt(tree, txn.zxid)) remove(model, txn, path);
      return null;
    case 'multi': {
      if (body.txns.some(({ type }) => type === 'error')) return null;
      for (const sub of body.txns) {
        const flaw = applySub(model, txn, sub);
        if (flaw !== null) return flaw;
      }
      return null;
    }
    default:
      return applySub(model, txn, body);
  }
}

function applySub(model: ReferenceTree, txn: Txn, sub: SubTxn): InvalidTxn | null {
  if (sub.type === 'error') return null;
  const { zxid, timeMs } = txn;
  const { path } = sub;
  const flaw = (why: InvalidTxn['why']): InvalidTxn => ({ why, path, zxid });
  const node = latestZnode(model, path);
  if ('parentCVersion' in sub) {
    return node === null ? create(model, txn, sub) : flaw('exists');
  }

  if (node === null) return flaw('missing');
  switch (sub.type) {
    case 'delete':
    case 'deleteContainer':
      if (node.children.length > 0) return flaw('has-children');
      if (
        sub.type === 'deleteContainer' &&
        txn.session === NO_SESSION &&
        !mayBeAutoDeleted(model, path, node, timeMs)
      ) {
        return flaw('kept');
      }
      remove(model, txn, path);
      return null;
    case 'setData':
      put(model, path, zxid, { ...node, data: sub.data, version: sub.version, mzxid: zxid, mtime: timeMs });
      // Only `set-counter` writes without a session, and it may set any number.
      return isSystemPath(path) || txn.session === NO_SESSION || sub.version === nextVersion(node.version)
        ? null
        : flaw('version');
    case 'setACL':
      put(model, path, zxid, { ...node, acl: sub.acl, aversion: sub.version });
      return isSystemPath(path) || sub.version === nextVersion(node.aversion) ? null : flaw('version');
    default:
      return sub.version === nextVersion(node.version) ? null : flaw('version');
  }
}

function create(model: ReferenceTree, { zxid, timeMs, session }: Txn, txn: AnyCreateTxn): InvalidTxn | null {
  const { path, data, acl } = txn;
  const above = parentPathKey(path);
  const parent = latestZnode(model, above);
  if (parent === null) return { why: 'missing', path: above, zxid };
  if (parent.owner !== NO_SESSION) return { why: 'below-ephemeral', path, zxid };

  const creates = session === NO_SESSION ? txn.parentCVersion : (parent.creates + 1) | 0;
  put(model, above, zxid, {
    ...parent,
    creates,
    pzxid: zxid,
    children: withName(parent.children, path.slice(above.length + 1)),
  });

  const owner = 'ephemeral' in txn && txn.ephemeral ? session : NO_SESSION;
  const ttlMs = txn.type === 'createTTL' ? txn.ttlMs : txn.type === 'createContainer' ? 0 : null;
  const made = { czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: timeMs, mtime: timeMs };
  put(model, path, zxid, { ...EMPTY_ZNODE, ...made, owner, ttlMs, data, acl });
  return txn.parentCVersion === creates ? null : { why: 'version', path: above, zxid };
}

function remove(model: ReferenceTree, { zxid }: Txn, path: string): void {
  const above = parentPathKey(path);
  const parent = latestZnode(model, above);
  put(model, path, zxid, null);
  if (parent !== null) {
    put(model, above, zxid, {
      ...parent,
      pzxid: zxid,
      children: withoutName(parent.children, path.slice(above.length + 1)),
    });
  }
}

function put({ states }: ReferenceTree, named: string, from: Zxid, node: ReferenceZnode | null): void {
  const path = named === '/' ? '' : named;
  const before = states.get(path) ?? null;
  // Several changes by one transaction are visible only together.
  states.set(path, { from, node, before: before?.from === from ? before.before : before });
}

/**
 * Longest delay between a leader's decision to delete an expired TTL znode and the deletion, in milliseconds. A write
 * in between doesn't save it.
 */
const TTL_DELETION_LAG_MS = 2000;

/** Whether servers may delete the znode without a client: an empty container, or a znode whose time to live has passed. */
function mayBeAutoDeleted(
  { states }: ReferenceTree,
  path: string,
  { ttlMs, czxid }: ReferenceZnode,
  nowMs: number,
): boolean {
  if (ttlMs === null) return false;
  if (ttlMs === 0) return true;
  for (let at = states.get(path) ?? null; at !== null && at.node?.czxid === czxid; at = at.before) {
    if (nowMs - at.node.mtime > ttlMs) return true;
    if (nowMs - at.node.mtime > TTL_DELETION_LAG_MS) return false;
  }
  return false;
}

/**
 * Whether the znode is a container that never had a child and isn't old enough to be deleted for that. An interval of 0
 * keeps it forever.
 */
function mustKeepUnusedContainer(
  model: ReferenceTree,
  path: string,
  { timeMs }: Txn,
  intervalMs: number | null = null,
): boolean {
  const node = latestZnode(model, path);
  if (intervalMs === null || node?.ttlMs !== 0 || node.creates > 0) return false;
  // If this path was ever deleted, the leader may have been deleting the earlier container, so allow it.
  for (let state = model.states.get(path) ?? null; state !== null; state = state.before) {
    if (state.node === null) return false;
  }
  return intervalMs === 0 || timeMs - node.ctime <= intervalMs;
}

function latestZnode({ states }: ReferenceTree, key: string): ReferenceZnode | null {
  return states.get(key === '/' ? '' : key)?.node ?? null;
}

/** State of the znode at the zxid; null if it did not exist. */
export function znodeAtZxid({ states }: ReferenceTree, path: string, zxid: Zxid): ReferenceZnode | null {
  let state = states.get(path === '/' ? '' : path) ?? null;
  while (state !== null && state.from > zxid) state = state.before;
  return state?.node ?? null;
}

/** The states that transactions after the zxid have left the znode in, newest first. Null stands for a deletion. */
export function znodeStatesAfter({ states }: ReferenceTree, path: string, zxid: Zxid): (ReferenceZnode | null)[] {
  const later: (ReferenceZnode | null)[] = [];
  for (
    let state = states.get(path === '/' ? '' : path) ?? null;
    state !== null && state.from > zxid;
    state = state.before
  ) {
    later.push(state.node);
  }
  return later;
}

/** Paths of the znode and all its descendants at the zxid. */
export function subtreePathsAt(model: ReferenceTree, path: string, zxid: Zxid): string[] {
  const node = znodeAtZxid(model, path, zxid);
  return node === null
    ? []
    : [
        path,
        ...listOf(node.children).flatMap((name) => subtreePathsAt(model, `${path === '/' ? '' : path}/${name}`, zxid)),
      ];
}

/** Versions skip -1, which stands for any version in a request. */
export function nextVersion(version: number): number {
  const next = (version + 1) | 0;
  return next === -1 ? 0 : next;
}

export function parentPathKey(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}

/** Whether the servers maintain the znode themselves. */
export function isSystemPath(path: string): boolean {
  return path === '/zookeeper' || path.startsWith('/zookeeper/');
}
