/**
 * DataTree.processTxn and the session table: applies committed transactions to this server. The same code replays logs
 * on top of fuzzy snapshots. It is therefore idempotent, and tolerates nodes that already exist or are already gone
 * (DISK-23, DISK-24).
 *
 * The operations of a multi are applied one by one, as are the deletions of a closeSession: the snapshot thread can run
 * between them. `applyTxnStep` applies one of them. Callers use a separate event for each if other threads can observe
 * the tree, and `applyTxn` otherwise.
 */

import { unreachable } from '../../../base/assert.ts';
import { own, peek } from '../../../base/parts.ts';
import { sortedKeys } from '../../../base/table.ts';
import type { Zxid } from '../../../base/zxid.ts';
import type { ZabContext } from '../../zab/context.ts';
import type { Txn } from '../../zab/txn.ts';
import { serverContext, type ServerContext } from '../context.ts';
import { ownerOf } from '../processors/prep-create.ts';
import { OPEN_ACL_UNSAFE, type Acl, type ErrorCode, type Result } from '../protocol.ts';
import { hasSession, putSession, removeSession, sessionTimeout } from '../session-table.ts';
import { triggerCreated, triggerDataChanged, triggerDeleted, type WatchDelivery } from '../watch-manager.ts';
import { dropUnreadable } from '../watch-permission.ts';
import { createNode, deleteNode, ephemeralsOf, nodeAt, setNodeAcl, setNodeData } from './data-tree.ts';
import { digestText } from './digest.ts';
import { hasQuotas, quotaAtCreate, quotaAtDelete, quotaAtSetData } from './quota.ts';
import {
  bodyOf,
  type AnyCreateTxn,
  type DeleteTxn,
  type MultiTxn,
  type SetAclTxn,
  type SetDataTxn,
  type SubTxn,
} from './txn-body.ts';
import { statOf } from './znode.ts';

/** Result of applying a transaction, or its first steps. Plain data, so that a step can pass it to the next. */
export interface ApplyOutcome {
  readonly error: ErrorCode;
  /** Result for the client; null after an error, and if no result was requested. */
  readonly result: Result | null;
  /** Watch events in the order in which they must be queued (WATCH-31). */
  readonly events: readonly WatchDelivery[];
  /** Paths of the ephemeral nodes that a closeSession deleted. */
  readonly deleted: readonly string[];
}

interface Applied {
  readonly error: ErrorCode;
  readonly result: Result | null;
}

const done: Applied = { error: 'OK', result: null };
const none: readonly never[] = [];

export const NOTHING_APPLIED: ApplyOutcome = { error: 'OK', result: null, events: none, deleted: none };

/**
 * Applies a whole transaction. `withResult` is needed only on the server whose client waits, because a result requires
 * a Stat.
 */
export function applyTxn(ctx: ServerContext, txn: Txn, withResult = true): ApplyOutcome {
  const steps = applySteps(ctx, txn);
  let outcome = NOTHING_APPLIED;
  for (let step = 0; step < steps; step++) outcome = applyTxnStep(ctx, txn, step, outcome, withResult);
  return outcome;
}

/**
 * ZooKeeperServer.processTxn for transactions that the leader sends during synchronization. They also update the
 * session table (ZOOKEEPER-1367).
 */
export function applySynced(ctx: ServerContext, txn: Txn): void {
  const { session } = txn;
  const timeoutMs = sessionTimeout(ctx.parts, ctx.refs.sessions, session);
  applyTxn(ctx, txn, false);
  if (ctx.decide.server.syncFeedsSessionTable) return;

  if (timeoutMs === null) removeSession(ctx.parts, ctx.refs.sessions, session);
  else putSession(ctx.parts, ctx.refs.sessions, session, timeoutMs);
}

/**
 * Number of steps that a transaction takes. It is 1, except for multi, closeSession and with the mutation of
 * ZOOKEEPER-1090.
 */
export function applySteps(ctx: ServerContext, txn: Txn): number {
  return operationsOf(txn) + (ctx.decide.server.advancesZxidBeforeApply ? 1 : 0);
}

function operationsOf(txn: Txn): number {
  const body = bodyOf(txn);
  if (body.type === 'multi') return Math.max(1, body.txns.length);
  return body.type === 'closeSession' ? Math.max(1, body.paths2Delete.length) : 1;
}

/**
 * Applies step `step`, counted from 0. `soFar` is the outcome of the previous step. The last step returns the complete
 * outcome.
 */
export function applyTxnStep(
  ctx: ServerContext,
  txn: Txn,
  step: number,
  soFar: ApplyOutcome,
  withResult = true,
): ApplyOutcome {
  const isEarly = ctx.decide.server.advancesZxidBeforeApply;
  if (isEarly && step === 0) {
    advanceLastProcessed(ctx, txn.zxid);
    return NOTHING_APPLIED;
  }

  const at = isEarly ? step - 1 : step;
  const isLast = at === operationsOf(txn) - 1;
  if (!isLast) own(ctx.parts, ctx.refs.tree).applyingZxid = txn.zxid;
  const outcome = applyOperation(ctx, txn, at, isLast, soFar, withResult);

  // ZOOKEEPER-3127: a snapshot that starts now is named after this transaction, but contains only its first operations.
  if (ctx.decide.server.multiAdvancesZxidPerSubop) advanceLastProcessed(ctx, txn.zxid);
  if (isLast) finish(ctx, txn);
  return outcome;
}

function applyOperation(
  ctx: ServerContext,
  txn: Txn,
  at: number,
  isLast: boolean,
  soFar: ApplyOutcome,
  withResult: boolean,
): ApplyOutcome {
  const body = bodyOf(txn);
  switch (body.type) {
    case 'createSession':
      putSession(ctx.parts, ctx.refs.sessions, txn.session, body.timeoutMs);
      ctx.note({ type: 'session-opened', session: txn.session, timeoutMs: body.timeoutMs, zxid: txn.zxid });
      return NOTHING_APPLIED;
    case 'closeSession':
      return applyCloseSession(ctx, txn, body.paths2Delete, at, isLast, soFar);
    case 'multi':
      return applyMulti(ctx, txn, body, at, soFar, withResult);
    default: {
      const events: WatchDelivery[] = [];
      const applied = applySubTxn(ctx, txn, body, events, withResult);
      if (applied === done && events.length === 0) return NOTHING_APPLIED;
      return { error: applied.error, result: applied.result, events, deleted: none };
    }
  }
}

/**
 * Applies one operation of a multi. If any operation failed, the earlier ones report OK without having an effect, and
 * the later ones RUNTIMEINCONSISTENCY (MULTI-03).
 */
function applyMulti(
  ctx: ServerContext,
  txn: Txn,
  body: MultiTxn,
  at: number,
  soFar: ApplyOutcome,
  withResult: boolean,
): ApplyOutcome {
  const before = soFar.result?.op === 'multi' ? soFar.result.results : none;
  const sub = body.txns[at];
  if (sub === undefined) return { ...NOTHING_APPLIED, result: { op: 'multi', results: none } }; // an empty multi succeeds (MULTI-08)

  const failed = body.txns.some((each) => each.type === 'error');
  const events: WatchDelivery[] = [];
  const applied = failed && sub.type !== 'error' ? done : applySubTxn(ctx, txn, sub, events, withResult);
  return {
    error: 'OK',
    result: withResult ? { op: 'multi', results: [...before, applied] } : null,
    events: soFar.events.concat(events),
    deleted: none,
  };
}

function applySubTxn(ctx: ServerContext, txn: Txn, sub: SubTxn, events: WatchDelivery[], withResult: boolean): Applied {
  switch (sub.type) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return applyCreate(ctx, txn, sub, events, withResult);
    case 'delete':
    case 'deleteContainer':
      return applyDelete(ctx, txn, sub, events);
    case 'setData':
      return applySetData(ctx, txn, sub, events, withResult);
    case 'setACL':
      return applySetAcl(ctx, sub, withResult);
    case 'check':
      return { error: 'OK', result: { op: 'check' } };
    case 'error':
      return { error: sub.error, result: null };
    default:
      return unreachable(sub);
  }
}

function applyCreate(
  ctx: ServerContext,
  txn: Txn,
  sub: AnyCreateTxn,
  events: WatchDelivery[],
  withResult: boolean,
): Applied {
  const { parts, refs } = ctx;
  const { path, data, acl, parentCVersion } = sub;
  const made = { path, data, acl, owner: ownerOf(sub, txn.session), parentCVersion, zxid: txn.zxid, time: txn.timeMs };
  const error = createNode(
    parts,
    refs,
    made,
    ctx.decide.server.existingChildRejoinsParent,
    parentCVersion >= 0 || ctx.decide.server.sequenceWraps,
  );
  if (error !== 'OK') return { error, result: null };

  quotaAtCreate(parts, refs, path, data);
  const from = events.length;
  triggerCreated(parts, refs.watches, path, parentName(path), events);
  if (events.length > from) dropUnreadable(ctx, events, from, acl, aclAt(ctx, parentName(path)), txn.zxid);
  if (!withResult) return done;

  const node = nodeAt(parts, refs, path);
  return { error, result: { op: sub.type, path, stat: node === null ? null : statOf(node) } };
}

function applyDelete(ctx: ServerContext, txn: Txn, sub: DeleteTxn, events: WatchDelivery[]): Applied {
  const error = deleteAndTrigger(ctx, sub.path, txn.zxid, events);
  return error === 'OK' ? { error, result: { op: sub.type } } : { error, result: null };
}

function deleteAndTrigger(ctx: ServerContext, path: string, zxid: Zxid, events: WatchDelivery[]): 'OK' | 'NONODE' {
  const { parts, refs } = ctx;
  const node = nodeAt(parts, refs, path);
  const error = deleteNode(parts, refs, path, zxid, ctx.decide.server.deleteOfMissingRaisesPzxid);
  if (error !== 'OK' || node === null) return error;

  quotaAtDelete(parts, refs, path, node.data);
  const from = events.length;
  triggerDeleted(parts, refs.watches, path, parentName(path), events);
  if (events.length > from) dropUnreadable(ctx, events, from, node.acl, aclAt(ctx, parentName(path)), zxid);
  return error;
}

function applySetData(
  ctx: ServerContext,
  txn: Txn,
  sub: SetDataTxn,
  events: WatchDelivery[],
  withResult: boolean,
): Applied {
  const { parts, refs } = ctx;
  const before = hasQuotas(parts, refs) ? (nodeAt(parts, refs, sub.path)?.data ?? null) : null;
  const node = setNodeData(parts, refs, sub.path, sub.data, sub.version, txn.zxid, txn.timeMs);
  if (node === null) return { error: 'NONODE', result: null };

  quotaAtSetData(parts, refs, sub.path, before, sub.data);
  addDataChanged(ctx, sub.path, node.acl, txn.zxid, events);
  if (!withResult) return done;

  const stat = statOf(node);
  // The result of a reconfiguration also contains the new configuration (RCFG-28).
  return {
    error: 'OK',
    result: sub.config === undefined ? { op: 'setData', stat } : { op: 'reconfig', data: sub.data, stat },
  };
}

/** Adds events for all watches on the node whose connections may read it (WATCH-03). */
export function addDataChanged(ctx: ServerContext, path: string, acl: Acl, zxid: Zxid, events: WatchDelivery[]): void {
  const from = events.length;
  triggerDataChanged(ctx.parts, ctx.refs.watches, path, events);
  if (events.length > from) dropUnreadable(ctx, events, from, acl, acl, zxid);
}

function aclAt(ctx: ServerContext, path: string): Acl {
  return nodeAt(ctx.parts, ctx.refs, path)?.acl ?? OPEN_ACL_UNSAFE;
}

/** Sets the ACL of a node. This fires no watches. */
function applySetAcl(ctx: ServerContext, sub: SetAclTxn, withResult: boolean): Applied {
  const node = setNodeAcl(ctx.parts, ctx.refs, sub.path, sub.acl, sub.version);
  if (node === null) return { error: 'NONODE', result: null };
  return withResult ? { error: 'OK', result: { op: 'setACL', stat: statOf(node) } } : done;
}

/**
 * Removes the session from the table, and then deletes its nodes (SESS-22). The paths in the transaction come first,
 * followed by any that remain in the index.
 */
function applyCloseSession(
  ctx: ServerContext,
  txn: Txn,
  paths: readonly string[],
  at: number,
  isLast: boolean,
  soFar: ApplyOutcome,
): ApplyOutcome {
  const { parts, refs } = ctx;
  if (at === 0) removeSession(parts, refs.sessions, txn.session);
  const events = [...soFar.events];
  const deleted = [...soFar.deleted];
  if (ctx.decide.server.ephemeralsDeletedOnClose) {
    const path = paths[at];
    if (path !== undefined) killNodes(ctx, [path], txn.zxid, deleted, events);
    const left = isLast ? ephemeralsOf(parts, refs, txn.session) : none;
    killNodes(ctx, left, txn.zxid, deleted, ctx.decide.server.closeSessionNames === 'applied' ? [] : events);
  }

  if (isLast) ctx.note({ type: 'session-closed', session: txn.session, zxid: txn.zxid, deleted });
  return { error: 'OK', result: { op: 'closeSession' }, events, deleted };
}

function killNodes(
  ctx: ServerContext,
  paths: readonly string[],
  zxid: Zxid,
  deleted: string[],
  events: WatchDelivery[],
): void {
  for (const path of paths) if (deleteAndTrigger(ctx, path, zxid, events) === 'OK') deleted.push(path);
}

/**
 * ZooKeeperServer.loadData: deletes ephemeral nodes whose sessions are not in the table, without a transaction (ID-23,
 * SESS-33).
 */
export function removeDeadEphemerals(ctx: ZabContext): void {
  const server = serverContext(ctx);
  const { parts, refs } = server;
  const { lastProcessedZxid } = peek(parts, refs.database);
  for (const session of sortedKeys(peek(parts, refs.ephemerals))) {
    if (!hasSession(parts, refs.sessions, session)) {
      killNodes(server, ephemeralsOf(parts, refs, session), lastProcessedZxid, [], []);
    }
  }

  const tree = own(parts, refs.tree);
  tree.lastDigest = tree.digest; // a snapshot taken now must contain this digest
}

/**
 * Raises lastProcessedZxid, which never decreases (DISK-26). Except with mutations, this happens after the whole
 * transaction is in the tree (ZOOKEEPER-1090, 3127).
 */
function advanceLastProcessed(ctx: ServerContext, zxid: Zxid): void {
  if (zxid > peek(ctx.parts, ctx.refs.database).lastProcessedZxid) {
    own(ctx.parts, ctx.refs.database).lastProcessedZxid = zxid;
  }
}

function finish(ctx: ServerContext, txn: Txn): void {
  const { zxid } = txn;
  advanceLastProcessed(ctx, zxid);
  const tree = own(ctx.parts, ctx.refs.tree);
  tree.applyingZxid = 0;

  // The tree is still fuzzy, so its digest is not compared (DIG-05). This includes transactions that a SNAP already
  // contains and that are sent again after it (SYNC-26).
  if (zxid < Math.max(tree.fuzzyUntilZxid, tree.lastDigestZxid)) return;
  const digest = digestText(tree.digest);
  if (zxid === tree.fuzzyUntilZxid && tree.fuzzyUntilDigest !== null && tree.fuzzyUntilDigest !== tree.digest) {
    ctx.note({ type: 'digest', zxid, digest, expected: digestText(tree.fuzzyUntilDigest) });
  }

  tree.fuzzyUntilZxid = 0;
  tree.fuzzyUntilDigest = null;
  tree.lastDigestZxid = zxid;
  tree.lastDigest = tree.digest;
  ctx.note({ type: 'digest', zxid, digest, expected: txn.digest }); // `expected` is the leader's digest (DIG-04)
}

/** Path of the parent, with '/' for the root, as watches use it. */
function parentName(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash <= 0 ? '/' : path.slice(0, slash);
}
