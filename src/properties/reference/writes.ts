/**
 * Derives the outcome of a write from the client's request and the tree before it, and compares the leader's
 * transaction with that. Each operation lists its reasons to fail in the order in which ZooKeeper checks them.
 */

import { bytesLength, type Bytes } from '../../base/bytes.ts';
import type { Zxid } from '../../base/zxid.ts';
import { NO_SESSION, PERMS, type Acl, type ErrorCode, type Operation } from '../../zookeeper/server/protocol.ts';
import type { SubTxn, TxnBody } from '../../zookeeper/server/tree/txn-body.ts';
import { isAccessDenied, isAclInvalid, isAclStoredCorrectly, type AclCaller, type BooleanOrUnknown } from './access.ts';
import { exceedsQuota } from './quotas.ts';
import { parentPathKey, nextVersion, znodeAtZxid, type ReferenceTree } from './tree.ts';

export interface ReferenceMismatch {
  readonly path: string;
  readonly what: string;
}

/** Everything other than the request itself that determines a write's outcome. */
export interface WriteContext {
  readonly model: ReferenceTree;
  /** Zxid of the previous transaction. */
  readonly before: Zxid;
  readonly caller: AclCaller;
  readonly hasTtls: boolean;
  /** `lagging`: earlier writes were still in progress, and quotas count only the applied ones (QUOTA-06). */
  readonly quotas: 'off' | 'exact' | 'lagging';
}

/** What a write needs to know about a znode. */
interface DraftZnode {
  readonly version: number;
  readonly aversion: number;
  readonly creates: number;
  readonly children: number;
  readonly isEphemeral: boolean;
  readonly acl: Acl;
  readonly data: Bytes | null;
}

interface WriteInProgress extends WriteContext {
  /** Changes by the earlier operations of a multi. */
  readonly drafts: Map<string, DraftZnode | null>;
}

interface Prediction {
  readonly refusals: readonly (readonly [ErrorCode, BooleanOrUnknown])[];
  /** Fields of the transaction if the write succeeds. */
  readonly txn: Readonly<Record<string, unknown>>;
  /** Znodes that it changes. */
  readonly changes: readonly (readonly [string, DraftZnode | null])[];
}

/** Errors that depend on the session or the server instead of the tree. I-CAUSE checks them. */
export const SESSION_OR_SERVER_ERRORS: readonly ErrorCode[] = [
  'SESSIONEXPIRED',
  'SESSIONMOVED',
  'SESSIONCLOSEDREQUIRESASLAUTH',
  'EPHEMERALONLOCALSESSION',
  'NOTREADONLY',
  'THROTTLEDOP',
];

/**
 * Describes how the transaction differs from what the request asks for. Null if it doesn't, or if the model doesn't
 * cover the request.
 */
export function checkTransaction(
  situation: WriteContext,
  operation: Operation,
  body: TxnBody,
): ReferenceMismatch | null {
  const writing = { ...situation, drafts: new Map() };
  if (operation.op === 'closeSession') {
    return body.type === 'closeSession' ? null : { path: '', what: "it didn't close the session" };
  }

  if (operation.op !== 'multi') return checkOperation(writing, operation, body);
  if (!operation.ops.every((each) => predict(writing, each) !== null)) return null;
  if (body.type === 'error' && SESSION_OR_SERVER_ERRORS.includes(body.error)) return null;

  if (body.type !== 'multi' || body.txns.length !== operation.ops.length) {
    return { path: '', what: "its transaction doesn't have the same operations" };
  }

  for (const [i, each] of operation.ops.entries()) {
    const sub = body.txns[i];
    const wrong = sub === undefined ? null : checkOperation(writing, each, sub);
    if (wrong !== null) return wrong;
    if (sub?.type !== 'error') continue;

    const isAbandoned = body.txns
      .slice(i + 1)
      .every((later) => later.type === 'error' && later.error === 'RUNTIMEINCONSISTENCY');
    return isAbandoned ? null : { path: '', what: "a multi's operations must all succeed or all fail" };
  }

  return null;
}

function checkOperation(
  writing: WriteInProgress,
  operation: Operation,
  body: TxnBody | SubTxn,
): ReferenceMismatch | null {
  const prediction = predict(writing, operation, 'acl' in body ? body.acl : []);
  if (prediction === null || !('path' in operation)) return null;

  const says = (what: string): ReferenceMismatch => ({ path: operation.path ?? '', what });
  const error = body.type === 'error' ? body.error : 'OK';
  const wrong = checkErrorCode(prediction.refusals, error);
  if (wrong !== null) return says(wrong);
  if (error !== 'OK') return null;

  const actual = new Map<string, unknown>(Object.entries(body));
  for (const [field, value] of Object.entries(prediction.txn)) {
    if (actual.get(field) !== value) {
      return says(`its transaction has ${field} ${String(actual.get(field))} instead of ${String(value)}`);
    }
  }

  if ('acl' in operation && 'acl' in body && !isAclStoredCorrectly(writing.caller, operation.acl, body.acl)) {
    return says('it stored a different ACL');
  }

  for (const [path, draft] of prediction.changes) writing.drafts.set(path === '/' ? '' : path, draft);
  return null;
}

/**
 * Describes the mismatch if `error` isn't the expected one, or returns null. The first reason to fail that applies
 * decides the expected error.
 */
export function checkErrorCode(refusals: Prediction['refusals'], error: ErrorCode): string | null {
  if (SESSION_OR_SERVER_ERRORS.includes(error)) return null;
  const decisive = refusals.find(([each, applies]) => applies === true || (applies === null && each === error));
  const expected = decisive?.[0] ?? 'OK';
  if (expected === error) return null;
  if (expected !== 'OK') return `it should have failed with ${expected}`;

  const possible = refusals.flatMap(([each, applies]) => (applies === null ? [` or failed with ${each}`] : []));
  return `it failed with ${error} but should have succeeded${possible.join('')}`;
}

function draftAt({ drafts, model, before }: WriteInProgress, path: string): DraftZnode | null {
  const drafted = drafts.get(path === '/' ? '' : path);
  if (drafted !== undefined) return drafted;

  const node = znodeAtZxid(model, path, before);
  if (node === null) return null;

  const { version, aversion, creates, acl, data } = node;
  return {
    version,
    aversion,
    creates,
    acl,
    data,
    children: node.children.length,
    isEphemeral: node.owner !== NO_SESSION,
  };
}

/** Paths that every operation accepts and that no server changes by itself. Conformance tests cover the others. */
export function isModeledPath(path: string): boolean {
  return (
    /^(\/[\w\u00c0-\ud7ff-][\w.:\u00c0-\ud7ff-]*)+$/.test(path) && !/^\/zookeeper(\/config.*|\/quota)?$/.test(path)
  );
}

/** `stored` is the ACL in the leader's transaction, which checkOperation compares with the request. */
function predict(writing: WriteInProgress, operation: Operation, stored: Acl = []): Prediction | null {
  if (!('path' in operation) || operation.path === null) return null;
  const isRootChange = operation.path === '/' && 'version' in operation && operation.op !== 'delete';
  if (!isModeledPath(operation.path) && !isRootChange) return null;
  switch (operation.op) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return predictCreate(writing, operation, stored);
    case 'delete':
    case 'deleteContainer':
      return predictDelete(writing, operation);
    case 'setData':
    case 'setACL':
    case 'check':
      return predictChange(writing, operation, stored);
    default:
      return null;
  }
}

function sizeOf(data: Bytes | null): number {
  return data === null ? 0 : bytesLength(data);
}

function isOverQuota(
  { model, before, quotas }: WriteInProgress,
  path: string,
  count: number,
  bytes: number,
): BooleanOrUnknown {
  return quotas !== 'off' && exceedsQuota(model, before, path, { count, bytes }, quotas === 'exact');
}

function predictCreate(
  writing: WriteInProgress,
  operation: Extract<Operation, { mode: string }>,
  acl: Acl,
): Prediction | null {
  const { op, mode, data } = operation;
  const isTtl = mode.endsWith('TTL');
  const ttlMs = op === 'createTTL' ? operation.ttlMs : 0;
  if (mode === 'UNKNOWN' || isTtl !== (ttlMs > 0 && ttlMs < 0x100_0000_0000) || isTtl !== (op === 'createTTL')) {
    return null;
  }

  if ((mode === 'CONTAINER') !== (op === 'createContainer')) return null;
  const above = parentPathKey(operation.path);
  const parent = draftAt(writing, above);
  const path = operation.path + (mode.includes('SEQUENTIAL') ? formatSequence(parent?.creates ?? 0) : '');
  const isEphemeral = mode.startsWith('EPHEMERAL');
  const kind = isTtl ? { ttlMs } : op === 'createContainer' ? {} : { ephemeral: isEphemeral };
  return {
    refusals: [
      ['UNIMPLEMENTED', isTtl && !writing.hasTtls],
      ['INVALIDACL', isAclInvalid(writing.caller, operation.acl)],
      ['NONODE', parent === null],
      ['NOAUTH', isAccessDenied(writing.caller, parent?.acl ?? [], PERMS.CREATE)],
      ['NODEEXISTS', draftAt(writing, path) !== null],
      ['NOCHILDRENFOREPHEMERALS', parent?.isEphemeral === true],
      ['QUOTAEXCEEDED', isOverQuota(writing, path, 1, sizeOf(data))],
    ],
    txn: { type: op, path, data, ...kind },
    changes: [
      [above, parent && { ...parent, creates: (parent.creates + 1) | 0, children: parent.children + 1 }],
      [path, { version: 0, aversion: 0, creates: 0, children: 0, isEphemeral, acl, data }],
    ],
  };
}

/** Ten characters, one of which may be the sign. */
function formatSequence(number: number): string {
  return number < 0 ? `-${String(-number).padStart(9, '0')}` : String(number).padStart(10, '0');
}

function isVersionMismatch(requested: number, version: number | undefined): boolean {
  return requested !== -1 && requested !== version;
}

function predictDelete(
  writing: WriteInProgress,
  operation: Extract<Operation, { op: 'delete' | 'deleteContainer' }>,
): Prediction {
  const { op, path } = operation;
  const above = parentPathKey(path);
  const parent = draftAt(writing, above);
  const node = draftAt(writing, path);
  const missing = ['NONODE', node === null] as const;
  const notEmpty = ['NOTEMPTY', (node?.children ?? 0) > 0] as const;
  return {
    refusals:
      op === 'deleteContainer'
        ? [missing, notEmpty, ['BADVERSION', node?.isEphemeral === true]]
        : [
            ['NOAUTH', isAccessDenied(writing.caller, parent?.acl ?? [], PERMS.DELETE)],
            missing,
            ['BADVERSION', isVersionMismatch(operation.version, node?.version)],
            notEmpty,
          ],
    txn: { type: op, path },
    changes: [
      [above, parent && { ...parent, children: parent.children - 1 }],
      [path, null],
    ],
  };
}

const REQUIRED_PERMS = { setData: PERMS.WRITE, setACL: PERMS.ADMIN, check: PERMS.READ } as const;

function predictChange(
  writing: WriteInProgress,
  operation: Extract<Operation, { op: keyof typeof REQUIRED_PERMS }>,
  acl: Acl,
): Prediction {
  const { op, path } = operation;
  const node = draftAt(writing, path);
  const current = (op === 'setACL' ? node?.aversion : node?.version) ?? 0;
  const version = nextVersion(current);
  const data = op === 'setData' ? { data: operation.data } : {};
  const changed = op === 'setData' ? { version, ...data } : op === 'setACL' ? { aversion: version, acl } : {};
  return {
    refusals: [
      ['INVALIDACL', op === 'setACL' && isAclInvalid(writing.caller, operation.acl)],
      ['NONODE', node === null],
      ['NOAUTH', isAccessDenied(writing.caller, node?.acl ?? [], REQUIRED_PERMS[op])],
      [
        'QUOTAEXCEEDED',
        op === 'setData' && isOverQuota(writing, path, 0, sizeOf(operation.data) - sizeOf(node?.data ?? null)),
      ],
      ['BADVERSION', isVersionMismatch(operation.version, current)],
    ],
    txn: { type: op, path, version, ...data },
    changes: [[path, node && { ...node, ...changed }]],
  };
}
