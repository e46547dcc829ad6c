/**
 * ZooKeeperServer.authWriteRequest: with enableEagerACLCheck, a server refuses writes that the ACLs in its own tree
 * forbid, before they take a zxid (ACL-12).
 */

import type { ServerContext } from '../context.ts';
import { PERMS, type Acl, type Operation } from '../protocol.ts';
import type { RequestProcessors } from '../thread-state.ts';
import { fixupAcl, isAllowed } from '../tree/acl.ts';
import { nodeAt } from '../tree/data-tree.ts';
import { isSpecialPath, parentOf } from '../tree/path.ts';
import { endRequest, sendResponse } from './request-accounting.ts';
import { NO_CONNECTION, type ServerRequest } from './request.ts';

/**
 * Whether the request may continue. False if a write of this server's own client has been refused. Later stages check
 * reads and invalid paths.
 */
export function authWriteRequest(ctx: ServerContext, chain: RequestProcessors, request: ServerRequest): boolean {
  if (!ctx.config.enableEagerACLCheck || request.connection === NO_CONNECTION) return true;
  const error = screen(ctx, request);
  if (error === 'OK') return true;

  endRequest(ctx, chain, request);
  sendResponse(ctx, request.connection, { type: 'REPLY', xid: request.cxid, zxid: 0, error, result: null });
  return false;
}

function screen(ctx: ServerContext, { operation, authInfo }: ServerRequest): 'OK' | 'NOAUTH' | 'INVALIDACL' {
  const requested = requestedOf(operation);
  if (requested === null) return 'OK';

  const { path, perms, acl } = requested;
  if (acl !== null && fixupAcl(acl, authInfo, ctx.decide.server.aclTakesIpv6, ctx.config.authProviders) === null) {
    return 'INVALIDACL';
  }

  const node = nodeAt(ctx.parts, ctx.refs, path);
  return node === null ||
    isAllowed(node.acl, perms, { authInfo, skipACL: ctx.config.skipACL, authProviders: ctx.config.authProviders })
    ? 'OK'
    : 'NOAUTH';
}

interface Requested {
  readonly path: string;
  readonly perms: number;
  /** ACL that the operation sets; null for none. */
  readonly acl: Acl | null;
}

/**
 * Permission that the operation needs, and on which node. Null for operations without an early check: reads, multi, and
 * creates of containers and TTL nodes.
 */
function requestedOf(operation: Operation): Requested | null {
  switch (operation.op) {
    case 'create':
    case 'create2':
      return ofParent(operation.path, PERMS.CREATE, operation.acl);
    case 'delete':
      return ofParent(operation.path, PERMS.DELETE, null);
    case 'setData':
      return { path: operation.path, perms: PERMS.WRITE, acl: null };
    case 'setACL':
      return { path: operation.path, perms: PERMS.ADMIN, acl: operation.acl };
    default:
      return null;
  }
}

function ofParent(path: string, perms: number, acl: Acl | null): Requested | null {
  const parent = parentOf(path);
  return parent === null || isSpecialPath(path) ? null : { path: parent, perms, acl };
}
