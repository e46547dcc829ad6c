/**
 * PrepRequestProcessor.pRequest2TxnCreate: validates the four create operations in ZooKeeper's order of checks
 * (VAL-01), and makes their transactions.
 */

import { assert } from '../../../base/assert.ts';
import { NO_SESSION, PERMS, type CreateMode, type ErrorCode, type Operation } from '../protocol.ts';
import { fixupAcl } from '../tree/acl.ts';
import { CONTAINER_OWNER, TTL_MAX_MS, ttlOwner } from '../tree/ephemeral-type.ts';
import { isValidPath, parentOf, sequenceSuffix } from '../tree/path.ts';
import { quotaExceeded } from '../tree/quota-check.ts';
import type { AnyCreateTxn } from '../tree/txn-body.ts';
import { isEphemeral, statOfNew } from '../tree/znode.ts';
import { addChange, draftOf, hasPermission, recordFor, type Prep } from './prep-record.ts';

export type AnyCreateOperation = Extract<Operation, { readonly acl: unknown; readonly mode: unknown }>;

export function prepareCreate(prep: Prep, operation: AnyCreateOperation): AnyCreateTxn | ErrorCode {
  const { ctx, zxid, timeMs } = prep;
  const refused = checkMode(prep, operation);
  if (refused !== 'OK') return refused;

  const parentKey = parentOf(operation.path);
  if (parentKey === null) return 'BADARGUMENTS';

  const acl = fixupAcl(
    operation.acl,
    prep.authInfo,
    prep.ctx.decide.server.aclTakesIpv6,
    prep.ctx.config.authProviders,
  );
  if (acl === null) return 'INVALIDACL';

  const parent = recordFor(ctx, parentKey);
  if (parent === null) return 'NONODE';
  if (!hasPermission(prep, parent.acl, PERMS.CREATE)) return 'NOAUTH';

  const number = ctx.decide.server.numbersBy === 'creates' ? parent.cversion : parent.childCount;
  const path = isSequential(operation.mode) ? operation.path + sequenceSuffix(number) : operation.path;
  if (!isValidPath(path)) return 'BADARGUMENTS';
  if (recordFor(ctx, path) !== null) return 'NODEEXISTS';
  if (isEphemeral(parent)) return 'NOCHILDRENFOREPHEMERALS';

  const exceeded = quotaExceeded(ctx, path, null, operation.data, 1);
  if (exceeded !== 'OK') return exceeded;

  const txn = txnOf(operation, path, acl, (parent.cversion + 1) | 0);
  const next = draftOf(parent, parent.data, parent.acl, parent.childCount + 1);
  next.cversion = txn.parentCVersion;
  next.pzxid = zxid;
  addChange(prep, parentKey, parent, next);
  addChange(prep, path, null, draftOf(statOfNew(zxid, timeMs, ownerOf(txn, prep.session)), operation.data, acl, 0));
  return txn;
}

/** validateCreateRequest: checks the create mode, the time to live and the session. */
function checkMode({ ctx, sessionCheck, ownerCheck = sessionCheck }: Prep, operation: AnyCreateOperation): ErrorCode {
  const { mode } = operation;
  if (mode === 'UNKNOWN') return 'BADARGUMENTS';
  if (isTtl(mode) && !ctx.config.extendedTypesEnabled) return 'UNIMPLEMENTED';

  const ttlMs = operation.op === 'createTTL' ? operation.ttlMs : -1;
  if (isTtl(mode) ? ttlMs < 1 || ttlMs > TTL_MAX_MS : ttlMs >= 0) return 'BADARGUMENTS';

  // Java accepts this operation, and every server then crashes when it applies the transaction (TREE-27).
  if (operation.op === 'createTTL' && !isTtl(mode)) return 'BADARGUMENTS';
  return isEphemeralMode(mode) ? ownerCheck : sessionCheck;
}

export function isEphemeralMode(mode: CreateMode | 'UNKNOWN'): boolean {
  return mode === 'EPHEMERAL' || mode === 'EPHEMERAL_SEQUENTIAL';
}

export function isTtl(mode: CreateMode | 'UNKNOWN'): boolean {
  return mode === 'PERSISTENT_WITH_TTL' || mode === 'PERSISTENT_SEQUENTIAL_WITH_TTL';
}

export function isSequential(mode: CreateMode | 'UNKNOWN'): boolean {
  return (
    mode === 'PERSISTENT_SEQUENTIAL' || mode === 'EPHEMERAL_SEQUENTIAL' || mode === 'PERSISTENT_SEQUENTIAL_WITH_TTL'
  );
}

/**
 * Makes the transaction. The operation alone determines whether the node is a container or has a time to live. For the
 * others, the mode determines whether the node is ephemeral (TREE-17, TREE-27).
 */
function txnOf(
  operation: AnyCreateOperation,
  path: string,
  acl: AnyCreateTxn['acl'],
  parentCVersion: number,
): AnyCreateTxn {
  const { data, mode } = operation;
  switch (operation.op) {
    case 'createContainer':
      return { type: 'createContainer', path, data, acl, parentCVersion };
    case 'createTTL':
      return { type: 'createTTL', path, data, acl, parentCVersion, ttlMs: operation.ttlMs };
    default: {
      return { type: operation.op, path, data, acl, ephemeral: isEphemeralMode(mode), parentCVersion };
    }
  }
}

/**
 * Owner field of the new node. PrepRequestProcessor and the applying server both use this function. Java's
 * PrepRequestProcessor derives the owner from the mode instead, and can predict a wrong digest.
 */
export function ownerOf(txn: AnyCreateTxn, session: string): string {
  switch (txn.type) {
    case 'createContainer':
      return CONTAINER_OWNER;
    case 'createTTL':
      assert(txn.ttlMs >= 1 && txn.ttlMs <= TTL_MAX_MS, () => `a time to live of ${txn.ttlMs} ms`);
      return ttlOwner(txn.ttlMs);
    default:
      return txn.ephemeral ? session : NO_SESSION;
  }
}
