/**
 * Checks replies against the reference model. A reply names the zxid of the tree that it shows, which for a write is
 * that of its own transaction.
 */

import type { Zxid } from '../../base/zxid.ts';
import { PERMS, STAT_FIELDS, type Operation, type Result, type Stat } from '../../zookeeper/server/protocol.ts';
import { listOf } from '../../zookeeper/server/tree/name-set.ts';
import { bodyOf, type SubTxn } from '../../zookeeper/server/tree/txn-body.ts';
import type { Txn } from '../fact.ts';
import type { CallReturn } from '../history/history.ts';
import {
  isAccessDenied,
  isAclShownCorrectly,
  userOfDigestId,
  type AclCaller,
  type ClientIdentities,
} from './access.ts';
import { isSystemPath, znodeAtZxid, subtreePathsAt, type ReferenceTree, type ReferenceZnode } from './tree.ts';
import { SESSION_OR_SERVER_ERRORS, isModeledPath, checkErrorCode, type ReferenceMismatch } from './writes.ts';

type Reply = Pick<CallReturn, 'error' | 'result' | 'session' | 'zxid'>;

/** Describes what is wrong with the reply to anything but a write, or returns null. */
export function checkReadReply(
  model: ReferenceTree,
  caller: AclCaller,
  operation: Operation,
  reply: Reply,
): ReferenceMismatch | null {
  const { error, result } = reply;
  if (SESSION_OR_SERVER_ERRORS.includes(error)) return null;

  const path = 'path' in operation ? (operation.path ?? '') : '';
  const says = (what: string | null): ReferenceMismatch | null => (what === null ? null : { path, what });
  if (error === 'OK' && result?.op !== operation.op) return says('it has no result');

  switch (operation.op) {
    case 'multiRead':
      if (!operation.ops.every(({ op }) => op === 'getData' || op === 'getChildren')) return null;
      return says(checkErrorCode([], error)) ?? checkMultiReadResults(model, caller, operation.ops, reply);
    case 'whoAmI':
      return result?.op === 'whoAmI' ? checkWhoAmI(caller, result.clientInfo) : says(checkErrorCode([], error));
    case 'getEphemerals':
      if (result?.op !== 'getEphemerals') return says(checkErrorCode([], error));
      return checkEphemeralsList(model, operation, result.ephemerals, reply.session, reply.zxid);
    case 'sync':
      return says(
        result?.op === 'sync' && result.path !== operation.path ? 'it names another path' : checkErrorCode([], error),
      );
    case 'addWatch':
      return says(checkErrorCode([['MARSHALLINGERROR', operation.mode !== 0 && operation.mode !== 1]], error));
    case 'checkWatches':
    case 'removeWatches': {
      const isKnown = operation.watcherType >= 1 && operation.watcherType <= 5;
      return says(
        checkErrorCode(
          [
            ['MARSHALLINGERROR', !isKnown],
            ['NOWATCHER', null],
          ],
          error,
        ),
      );
    }
    default:
      return ZNODE_READ_OPS.has(operation.op) && (path === '/' || isModeledPath(path))
        ? says(checkZnodeRead(model, caller, operation.op, path, reply))
        : null;
  }
}

const ZNODE_READ_OPS: ReadonlySet<string> = new Set<Operation['op']>([
  'exists',
  'getData',
  'getACL',
  'getChildren',
  'getChildren2',
  'getAllChildrenNumber',
]);

function checkMultiReadResults(
  model: ReferenceTree,
  caller: AclCaller,
  ops: readonly Operation[],
  reply: Reply,
): ReferenceMismatch | null {
  const parts = reply.result?.op === 'multiRead' ? reply.result.results : [];
  if (parts.length !== ops.length) return { path: '', what: 'it has the wrong number of results' };
  return (
    ops
      .map((each, i) => checkReadReply(model, caller, each, { ...reply, ...parts[i] }))
      .find((wrong) => wrong !== null) ?? null
  );
}

function checkZnodeRead(
  model: ReferenceTree,
  caller: AclCaller,
  op: Operation['op'],
  path: string,
  { error, result, zxid }: Reply,
): string | null {
  const node = znodeAtZxid(model, path, zxid);
  const isRefused = isAccessDenied(caller, node?.acl ?? [], op === 'getACL' ? PERMS.READ | PERMS.ADMIN : PERMS.READ);
  const wrong = checkErrorCode(
    [
      ['NONODE', node === null],
      ['NOAUTH', isRefused],
    ],
    error,
  );
  // Servers rewrite the data of a quota's znodes without a transaction.
  if (wrong !== null || node === null || result === null || isSystemPath(path)) return wrong;

  if (result.op === 'getAllChildrenNumber') {
    const count = subtreePathsAt(model, path, zxid).length - 1;
    return count === result.totalNumber ? null : `the znode has ${count} descendants, not ${result.totalNumber}`;
  }

  if (result.op === 'getData' && result.data !== node.data) return "the data doesn't match";
  if (result.op === 'getACL' && !isAclShownCorrectly(caller, node.acl, result.acl)) return "the ACL doesn't match";
  if ('children' in result && !isSameList(result.children, listOf(node.children))) return "the children don't match";
  return 'stat' in result && result.stat !== null ? checkStat(node, result.stat) : null;
}

function isSameList(a: readonly string[], b: readonly string[]): boolean {
  if (a.length !== b.length) return false;
  const names = new Set(b);
  return new Set(a).size === names.size && a.every((name) => names.has(name));
}

function checkEphemeralsList(
  model: ReferenceTree,
  { prefix }: { readonly prefix: string | null },
  shown: readonly string[],
  session: string,
  zxid: Zxid,
): ReferenceMismatch | null {
  const own: string[] = [];
  for (const key of model.states.keys()) {
    if (
      znodeAtZxid(model, key, zxid)?.owner === session &&
      (prefix === null || prefix.trim() === '/' || key.startsWith(prefix))
    ) {
      own.push(key);
    }
  }
  return isSameList(shown, own) ? null : { path: '', what: `the session owns ${own.join(', ') || 'no znodes'}` };
}

function checkStat(node: ReferenceZnode, stat: Stat): string | null {
  const { length } = node.children;
  const expected: Stat = {
    czxid: node.czxid,
    mzxid: node.mzxid,
    ctime: node.ctime,
    mtime: node.mtime,
    version: node.version,
    cversion: (2 * node.creates - length) | 0,
    aversion: node.aversion,
    ephemeralOwner: node.owner,
    dataLength: node.data?.length ?? 0,
    numChildren: length,
    pzxid: node.pzxid,
  };
  for (const field of STAT_FIELDS) {
    if (expected[field] !== stat[field]) return `${field} is ${expected[field]}, not ${stat[field]}`;
  }
  return null;
}

/** The reply to whoAmI must name all certain identities, and no impossible ones. */
function checkWhoAmI(
  { certain, possible }: ClientIdentities,
  shown: readonly { readonly scheme: string; readonly user: string }[],
): ReferenceMismatch | null {
  const users = shown.flatMap(({ scheme, user }) => (scheme === 'digest' ? [user] : []));
  const missing = certain.map(userOfDigestId).find((user) => !users.includes(user));
  const strange = users.find((user) => !possible.some((id) => userOfDigestId(id) === user));
  if (missing !== undefined) return { path: '', what: `the client is also authenticated as ${missing}` };
  return strange === undefined ? null : { path: '', what: `the client never authenticated as ${strange}` };
}

/** Describes how the reply to a write differs from the write's transaction, or returns null. */
export function checkWriteReply(model: ReferenceTree, txn: Txn, { error, result }: Reply): ReferenceMismatch | null {
  const body = bodyOf(txn);
  if (body.type === 'createSession' || body.type === 'closeSession') return null;

  if (body.type !== 'multi') {
    return checkWriteResult(body, { error, result }) ?? checkFinalStat(model, body, result, txn.zxid);
  }

  const parts = result?.op === 'multi' ? result.results : [];
  if (error !== 'OK' || parts.length !== body.txns.length) {
    return { path: '', what: 'it has the wrong number of results' };
  }

  const isDone = body.txns.every(({ type }) => type !== 'error');
  const wrongs = body.txns.map((sub, i) => {
    const part = parts[i] ?? { error, result };
    if (isDone || sub.type === 'error') return checkWriteResult(sub, part);
    return part.error === 'OK' && part.result === null
      ? null
      : { path: sub.path, what: 'it reports on an operation that was rolled back' };
  });

  return wrongs.find((wrong) => wrong !== null) ?? null;
}

function checkWriteResult(sub: SubTxn, { error, result }: Pick<Reply, 'error' | 'result'>): ReferenceMismatch | null {
  if (sub.type === 'error') {
    return error === sub.error || SESSION_OR_SERVER_ERRORS.includes(error)
      ? null
      : { path: '', what: `it should have failed with ${sub.error}` };
  }

  const { path } = sub;
  if (error !== 'OK') return { path, what: `it failed with ${error} but took effect` };
  if (result === null) return { path, what: 'it has no result' };
  if ('path' in result && result.path !== path) return { path, what: `the write was to ${path}, not ${result.path}` };

  const version = sub.type === 'setData' ? sub.version : sub.type === 'setACL' ? null : 0;
  const shown = 'stat' in result ? result.stat?.version : undefined;
  return version === null || shown === undefined || shown === version
    ? null
    : { path, what: `version is ${version}, not ${shown}` };
}

function checkFinalStat(
  model: ReferenceTree,
  sub: SubTxn,
  result: Result | null,
  zxid: Zxid,
): ReferenceMismatch | null {
  if (
    sub.type === 'error' ||
    isSystemPath(sub.path) ||
    result === null ||
    !('stat' in result) ||
    result.stat === null
  ) {
    return null;
  }
  const node = znodeAtZxid(model, sub.path, zxid);
  const what = node === null ? null : checkStat(node, result.stat);
  return what === null ? null : { path: sub.path, what };
}
