/**
 * Reads that a server answers from its own tree, and the watches that they register. A read and its registration are
 * one step, so no write can come between them (WATCH-30, COMMIT-04).
 */

import { InternalError } from '../../../base/assert.ts';
import type { ServerContext } from '../context.ts';
import { PERMS, type ErrorCode, type Id, type Operation, type Result } from '../protocol.ts';
import { clientInfos, isAllowed, maskedAcl } from '../tree/acl.ts';
import { countBelow, ephemeralsOf, nodeAt } from '../tree/data-tree.ts';
import { listOf } from '../tree/name-set.ts';
import { statOf, type Znode } from '../tree/znode.ts';
import type { WatchTableName } from '../watch-manager.ts';
import { setWatch } from '../watch-operations.ts';
import { isMultiWrite } from './prep-multi.ts';

export interface ReadOutcome {
  readonly error: ErrorCode;
  /** Result of the read. Null after an error, except where the reply has a body despite the error (VAL-13). */
  readonly result: Result | null;
}

/** The fields of a request that a read uses. */
interface ReadRequest {
  readonly operation: Operation;
  readonly session: string;
  readonly connection: number;
  readonly authInfo: readonly Id[];
}

/**
 * Performs a read and registers its watch. With the mutation watch-after-read, the caller registers the watch in a
 * later step.
 */
export function readOperation(ctx: ServerContext, request: ReadRequest): ReadOutcome {
  const { operation, connection, session } = request;
  const outcome = read(ctx, operation, request);
  if (ctx.decide.server.watchRegisteredWithRead) registerReadWatch(ctx, operation, outcome, connection, session);
  return outcome;
}

/** Registers the watch of a successful read. `exists` also registers one on a missing node (WATCH-10). */
export function registerReadWatch(
  ctx: ServerContext,
  operation: Operation,
  outcome: ReadOutcome,
  connection: number,
  session: string,
): void {
  const table = watchedTable(operation);
  if (table === null || !(outcome.error === 'OK' || (operation.op === 'exists' && outcome.error === 'NONODE'))) return;
  if ('path' in operation && operation.path !== null) setWatch(ctx, table, operation.path, { connection, session });
}

/** Table for the operation's watch; null if it sets none. Reads in a multiRead never set watches (MULTI-12). */
function watchedTable(operation: Operation): WatchTableName | null {
  switch (operation.op) {
    case 'exists':
    case 'getData':
      return operation.watch ? 'data' : null;
    case 'getChildren':
    case 'getChildren2':
      return operation.watch ? 'child' : null;
    default:
      return null;
  }
}

function read(ctx: ServerContext, operation: Operation, request: ReadRequest): ReadOutcome {
  switch (operation.op) {
    case 'exists':
      return readExists(ctx, operation.path, request);
    case 'getData':
      return readNode(ctx, operation.path, request, (node) => ({ op: 'getData', data: node.data, stat: statOf(node) }));
    case 'getChildren':
    case 'getChildren2':
      return readNode(ctx, operation.path, request, (node) => ({
        op: operation.op,
        children: listOf(node.children),
        stat: statOf(node),
      }));
    case 'getAllChildrenNumber':
      return readNode(ctx, operation.path, request, () => {
        return { op: 'getAllChildrenNumber', totalNumber: countBelow(ctx.parts, ctx.refs, operation.path) };
      });
    case 'getACL':
      return readAcl(ctx, operation.path, request);
    case 'getEphemerals':
      return found({ op: 'getEphemerals', ephemerals: ephemeralsBelow(ctx, operation.prefix, request.session) });
    case 'multiRead':
      return readMulti(ctx, operation.ops, request);
    case 'whoAmI':
      return found({ op: 'whoAmI', clientInfo: clientInfos(request.authInfo, ctx.config.authProviders) });
    case 'undecodable':
      return failed('MARSHALLINGERROR'); // an undecodable read takes no zxid (VAL-18)
    default:
      throw new InternalError(`${operation.op} is not read from the tree`);
  }
}

function found(result: Result): ReadOutcome {
  return { error: 'OK', result };
}

function failed(error: ErrorCode): ReadOutcome {
  return { error, result: null };
}

/** Reads a node if the client may. A malformed path is an ordinary missing node here (VAL-08). */
function readNode(
  ctx: ServerContext,
  path: string,
  request: ReadRequest,
  resultOf: (node: Znode) => Result,
): ReadOutcome {
  const node = nodeAt(ctx.parts, ctx.refs, path);
  if (node === null) return failed('NONODE');
  return mayRead(ctx, node, PERMS.READ, request) ? found(resultOf(node)) : failed('NOAUTH');
}

function mayRead(ctx: ServerContext, node: Znode, perms: number, { authInfo }: ReadRequest): boolean {
  return isAllowed(node.acl, perms, { authInfo, skipACL: ctx.config.skipACL, authProviders: ctx.config.authProviders });
}

/** Answers exists (VAL-07). With ZOOKEEPER-2590, clients need no READ permission. */
function readExists(ctx: ServerContext, path: string, request: ReadRequest): ReadOutcome {
  if (path.includes('\0')) return failed('BADARGUMENTS');
  const node = nodeAt(ctx.parts, ctx.refs, path);
  if (node === null) return failed('NONODE');
  if (ctx.decide.server.existsChecksAcl && !mayRead(ctx, node, PERMS.READ, request)) return failed('NOAUTH');
  return found({ op: 'exists', stat: statOf(node) });
}

/** Answers getACL (VAL-09). */
function readAcl(ctx: ServerContext, path: string, request: ReadRequest): ReadOutcome {
  const node = nodeAt(ctx.parts, ctx.refs, path);
  if (node === null) return failed('NONODE');
  if (!mayRead(ctx, node, PERMS.READ | PERMS.ADMIN, request)) return failed('NOAUTH');

  const acl = mayRead(ctx, node, PERMS.ADMIN, request) ? node.acl : maskedAcl(node.acl);
  return found({ op: 'getACL', acl, stat: statOf(node) });
}

/** Paths of the requesting session's own ephemeral nodes. The prefix is compared as text, not as a path (TREE-25). */
function ephemeralsBelow(ctx: ServerContext, prefix: string | null, session: string): readonly string[] {
  const paths = ephemeralsOf(ctx.parts, ctx.refs, session);
  const isAll = prefix === null || /^[\0-\x20]*\/?[\0-\x20]*$/.test(prefix);
  return isAll ? paths : paths.filter((path) => path.startsWith(prefix));
}

/**
 * Answers a multiRead. A failed read doesn't affect the others (MULTI-12). Any non-read operation fails the whole
 * request: the reply then has an empty body if every operation is a write, and otherwise no body (VAL-13).
 */
function readMulti(ctx: ServerContext, ops: readonly Operation[], request: ReadRequest): ReadOutcome {
  if (!ops.every(isMultiRead)) {
    return { error: 'MARSHALLINGERROR', result: ops.every(isMultiWrite) ? { op: 'multiRead', results: [] } : null };
  }
  return found({ op: 'multiRead', results: ops.map((operation) => read(ctx, operation, request)) });
}

function isMultiRead({ op }: Operation): boolean {
  return op === 'getData' || op === 'getChildren';
}
