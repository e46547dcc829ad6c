/**
 * Lookups of servers' host names. Each function notes a failure, which in Java is an UnknownHostException or an
 * unresolved address.
 */

import type { ZabContext } from './context.ts';

/**
 * Whether this server has an address for a peer. It looks the name up before each connection, but keeps the old address
 * if that fails (QuorumServer.recreateSocketAddresses). `isFromConfig` is false for the name in a peer's first message,
 * which has no old address.
 */
export function resolvesPeer(ctx: ZabContext, node: number, isFromConfig = true): boolean {
  if (ctx.canResolve(node, isFromConfig)) return true;
  ctx.note({ type: 'name-unresolved', node });
  return false;
}

/**
 * Whether this server has an address to bind a port to (CFG-15). The Listener and each new Leader look up the server's
 * own name again.
 */
export function resolvesItself(ctx: ZabContext, port: 'election' | 'quorum'): boolean {
  if (ctx.config.quorumListenOnAllIPs || ctx.canResolve(ctx.node, false)) return true;
  if (port === 'quorum' && !ctx.decide.zab.leaderResolvesOwnName && ctx.canResolve(ctx.node, true)) return true;
  ctx.note({ type: 'bind-failed', port });
  return false;
}
