/**
 * Changes of a transaction to the database (DISK-11): the record that follows the header in a log. Replication treats
 * it as an opaque item, which `bodyOf` narrows again.
 */

import { assert, unreachable } from '../../../base/assert.ts';
import type { Bytes } from '../../../base/bytes.ts';
import { bytesLength } from '../../../base/bytes.ts';
import type { Item } from '../../../base/step.ts';
import { utf8Length } from '../../../base/utf8.ts';
import type { QuorumConfig } from '../../zab/quorum-config.ts';
import type { Txn } from '../../zab/txn.ts';
import { OPEN_ACL_UNSAFE, type Acl, type ErrorCode } from '../protocol.ts';

/**
 * Fields of all transactions that create a node. `parentCVersion` is the parent's new cversion, which counts creates
 * (TREE-13).
 */
interface NewNodeTxn extends Item {
  readonly path: string;
  readonly data: Bytes | null;
  readonly acl: Acl;
  readonly parentCVersion: number;
}

/**
 * Creates an ordinary node. If it is ephemeral, the transaction's session owns it. The type is that of the client's
 * request, and determines the reply.
 */
export interface CreateTxn extends NewNodeTxn {
  readonly type: 'create' | 'create2';
  readonly ephemeral: boolean;
}

export interface CreateContainerTxn extends NewNodeTxn {
  readonly type: 'createContainer';
}

export interface CreateTTLTxn extends NewNodeTxn {
  readonly type: 'createTTL';
  readonly ttlMs: number;
}

export type AnyCreateTxn = CreateTxn | CreateContainerTxn | CreateTTLTxn;

export interface DeleteTxn extends Item {
  readonly type: 'delete' | 'deleteContainer';
  readonly path: string;
}

/** Sets a node's data. `version` is the new version, so a replay does not raise it again. */
export interface SetDataTxn extends Item {
  readonly type: 'setData';
  readonly path: string;
  readonly data: Bytes | null;
  readonly version: number;
  /** New configuration, if the transaction is a reconfiguration. `data` contains its text. */
  readonly config?: QuorumConfig;
}

/** Sets a node's ACL. `version` is the ACL's new version. */
export interface SetAclTxn extends Item {
  readonly type: 'setACL';
  readonly path: string;
  readonly acl: Acl;
  readonly version: number;
}

/**
 * Checks a node's version. Part of a multi; 3.8.0 also accepts a separate one (PIPE-08). As in Java, `version` is the
 * node's version plus one. It has no effect when applied.
 */
export interface CheckTxn extends Item {
  readonly type: 'check';
  readonly path: string;
  readonly version: number;
}

export interface CreateSessionTxn extends Item {
  readonly type: 'createSession';
  readonly timeoutMs: number;
}

/**
 * Closes the transaction's session. PREP determines the ephemeral nodes to delete, so every server deletes the same
 * ones in the same order (SESS-20).
 */
export interface CloseSessionTxn extends Item {
  readonly type: 'closeSession';
  readonly paths2Delete: readonly string[];
}

/** Result of a request that failed validation. It takes a zxid nevertheless (ID-03). */
export interface ErrorTxn extends Item {
  readonly type: 'error';
  readonly error: ErrorCode;
}

/** Transaction that can also be part of a multi. Only setACL never is (MULTI-02). */
export type SubTxn = AnyCreateTxn | DeleteTxn | SetDataTxn | SetAclTxn | CheckTxn | ErrorTxn;

/**
 * Transactions of a multi. If an operation failed, ErrorTxns replace it and all later ones, and none has an effect
 * (MULTI-04).
 */
export interface MultiTxn extends Item {
  readonly type: 'multi';
  readonly txns: readonly SubTxn[];
}

export type TxnBody = SubTxn | CreateSessionTxn | CloseSessionTxn | MultiTxn;

export function makeErrorTxn(error: ErrorCode): ErrorTxn {
  return { type: 'error', error };
}

/** Narrows the body of a transaction. Only this layer creates bodies, so checking the type is sufficient. */
export function bodyOf(txn: Txn): TxnBody {
  const { body } = txn;
  assert(isTxnBody(body), () => `a transaction of type ${body.type}`);
  return body;
}

function isTxnBody(item: Item): item is TxnBody {
  switch (item.type) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
    case 'delete':
    case 'deleteContainer':
    case 'setData':
    case 'setACL':
    case 'check':
    case 'createSession':
    case 'closeSession':
    case 'multi':
    case 'error':
      return true;
    default:
      return false;
  }
}

const headerBytes = 32;
const digestBytes = 12;

/** Length of the serialized header, record and digest in the log (DISK-02). */
export function bytesOfTxn(body: TxnBody): number {
  return headerBytes + bytesOfBody(body) + digestBytes;
}

function bytesOfBody(body: TxnBody): number {
  switch (body.type) {
    case 'create':
    case 'create2':
      return bytesOfNewNode(body) + 1;
    case 'createContainer':
      return bytesOfNewNode(body);
    case 'createTTL':
      return bytesOfNewNode(body) + 8;
    case 'delete':
    case 'deleteContainer':
      return bytesOfText(body.path);
    case 'setData':
      return bytesOfText(body.path) + bytesOfData(body.data) + 4;
    case 'setACL':
      return bytesOfText(body.path) + bytesOfAcl(body.acl) + 4;
    case 'check':
      return bytesOfText(body.path) + 4;
    case 'createSession':
    case 'error':
      return 4;
    case 'closeSession':
      return body.paths2Delete.reduce((sum, path) => sum + bytesOfText(path), 4);
    case 'multi':
      return body.txns.reduce((sum, txn) => sum + 8 + bytesOfBody(txn), 4);
    default:
      return unreachable(body);
  }
}

function bytesOfNewNode({ path, data, acl }: AnyCreateTxn): number {
  return bytesOfText(path) + bytesOfData(data) + bytesOfAcl(acl) + 4;
}

/** Length of OPEN_ACL_UNSAFE, the ACL of almost every node, including its number of entries. */
const openAclBytes = 27;

export function bytesOfAcl(acl: Acl): number {
  return acl === OPEN_ACL_UNSAFE
    ? openAclBytes
    : acl.reduce((sum, { scheme, id }) => sum + 4 + bytesOfText(scheme) + bytesOfText(id), 4);
}

/** Length of a string in Jute: a length field and the UTF-8 bytes. */
export function bytesOfText(text: string): number {
  return 4 + utf8Length(text);
}

/** Length of a buffer in Jute: a length field, -1 for null (TREE-08), and the bytes. */
export function bytesOfData(data: Bytes | null): number {
  return data === null ? 4 : 4 + bytesLength(data);
}

/** False for a transaction that no read can reveal. */
export function changesZnodes(txn: Txn): boolean {
  const body = bodyOf(txn);
  if (body.type === 'closeSession') return body.paths2Delete.length > 0;
  return body.type !== 'createSession' && body.type !== 'error';
}
