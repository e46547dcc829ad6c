/**
 * Local sessions (SESS-29 to SESS-31). With localSessionsEnabled, a new session is known only to its own server, and
 * opening it takes no transaction. A local session cannot own ephemeral nodes. With localSessionsUpgradingEnabled, the
 * first create of an ephemeral node makes the session global.
 */

import { peek } from '../../base/parts.ts';
import type { ServerContext } from './context.ts';
import { isEphemeralMode } from './processors/prep-create.ts';
import { NO_CONNECTION, type ServerRequest } from './processors/request.ts';
import type { ErrorCode, Operation } from './protocol.ts';
import { isGlobalSession, isLocalSession, takeForUpgrade } from './session-tracker.ts';
import { trackerOf } from './thread-state.ts';

/** ZooKeeperServer.setLocalSessionFlag: marks requests that open or close a local session. */
export function withLocalFlag(ctx: ServerContext, incarnation: number, request: ServerRequest): ServerRequest {
  const { op } = request.operation;
  if (op !== 'createSession' && op !== 'closeSession') return request;
  return isLocalSession(ctx, incarnation, request.session) ? { ...request, isLocal: true } : request;
}

export interface Upgrade {
  /** Request that opens the session at the leader; null if the session needs no upgrade. */
  readonly first: ServerRequest | null;
  readonly request: ServerRequest;
}

/**
 * QuorumZooKeeperServer.checkUpgradeSession. If upgrades are disabled, the request continues with an error, and the
 * leader refuses it.
 */
export function upgradeSession(ctx: ServerContext, incarnation: number, request: ServerRequest): Upgrade {
  const { session, origin, operation, exception } = request;
  if (exception === 'THROTTLEDOP' || !makesEphemeral(operation) || !isLocalSession(ctx, incarnation, session)) {
    return { first: null, request };
  }

  if (!ctx.config.localSessionsUpgradingEnabled) {
    return { first: null, request: { ...request, exception: 'EPHEMERALONLOCALSESSION' } };
  }

  const timeoutMs = takeForUpgrade(ctx, incarnation, session);
  ctx.note({ type: 'local-session', session, what: 'upgraded' });
  const first: ServerRequest = {
    type: 'request',
    session,
    cxid: 0,
    operation: { op: 'createSession', timeoutMs },
    connection: NO_CONNECTION,
    origin,
    owner: null,
    authInfo: [],
    exception: 'OK',
  };

  return { first, request };
}

function makesEphemeral(operation: Operation): boolean {
  switch (operation.op) {
    case 'create':
    case 'create2':
      return isEphemeralMode(operation.mode);
    case 'multi':
      return operation.ops.some(makesEphemeral);
    default:
      return false;
  }
}

/**
 * LeaderSessionTracker.checkGlobalSession: fails unless the session is valid and global. The leader's own client gets
 * the error from its failed session upgrade.
 */
export function ownerCheckOf(
  ctx: ServerContext,
  incarnation: number,
  { session, exception }: ServerRequest,
  sessionCheck: ErrorCode,
): ErrorCode {
  if (exception !== 'OK') return exception;
  return sessionCheck === 'OK' && !isGlobalSession(ctx, incarnation, session) ? 'SESSIONEXPIRED' : sessionCheck;
}

/** Value of the gauge `local_sessions`. */
export function countLocalSessions(ctx: ServerContext, incarnation: number): number {
  const tracker = trackerOf(peek(ctx.parts, ctx.refs.trackers), incarnation);
  let count = 0;
  if (tracker !== null) for (const [, { scope }] of tracker.sessions) if (scope === 'local') count += 1;
  return count;
}
