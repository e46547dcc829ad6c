/**
 * The AdminServer's ShedConnectionsCommand (ZOOKEEPER-5015): closes about a given percentage of a server's client
 * connections.
 */

import { randomInt } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { resolveClientRef } from '../actions/client-ref.ts';
import { bytesOfUtf8 } from '../base/bytes.ts';
import { peek } from '../base/parts.ts';
import { serverContextOf } from '../ensemble/views.ts';
import type { AdminFields } from '../zookeeper/server/admin/admin-commands.ts';
import { servingChain } from '../zookeeper/server/admin/server-view.ts';
import type { ServerContext } from '../zookeeper/server/context.ts';
import { NO_SESSION, PERMS } from '../zookeeper/server/protocol.ts';
import { isAllowed } from '../zookeeper/server/tree/acl.ts';
import { authenticate } from '../zookeeper/server/tree/auth-provider.ts';
import { nodeAt } from '../zookeeper/server/tree/data-tree.ts';
import type { Gateway } from './gateway.ts';

interface CommandOutcome {
  readonly status: number;
  readonly fields: AdminFields;
}

export function shedConnections(
  gateway: Gateway,
  node: number,
  request: IncomingMessage,
  body: string,
): CommandOutcome {
  const ctx = serverContextOf(gateway.ensemble, node);
  if (servingChain(ctx) === null) return failure(200, 'This ZooKeeper instance is not currently serving requests');

  const percentage = checkCredentials(ctx, request) ?? parsePercentage(body);
  if (typeof percentage !== 'number') return percentage;

  // The choice needn't be repeatable, because each connection is closed by an action, which the recording keeps.
  const chosen = peek(ctx.parts, ctx.refs.connections).slots.flatMap((each) =>
    each !== null && randomInt(100) < percentage ? [each] : [],
  );
  const clients = chosen.flatMap(
    ({ session, address }) =>
      resolveClientRef(gateway.ensemble, session === NO_SESSION ? address : `0x${session}`) ?? [],
  );

  for (const client of clients) gateway.act({ type: 'close', client });
  return { status: 200, fields: { connections_shed: clients.length, percentage_requested: percentage } };
}

/** The caller needs every permission on the root. Returns null if it has them. */
function checkCredentials(
  { parts, refs, config }: ServerContext,
  { headers, socket }: IncomingMessage,
): CommandOutcome | null {
  if (headers.authorization === undefined) return failure(401, 'Auth info is missing for the command');
  const [scheme = '', secret, ...more] = headers.authorization.split(' ');
  const address = [{ scheme: 'ip', id: socket.remoteAddress ?? '' }];
  const operation = { op: 'auth', scheme, auth: secret === undefined ? null : bytesOfUtf8(secret) } as const;
  const authInfo = scheme === 'ip' ? address : authenticate(operation, [], config);
  if (authInfo === null || more.length > 0) return failure(401, 'Not authenticated');

  const acl = nodeAt(parts, refs, '/')?.acl ?? [];
  const access = { authInfo, skipACL: config.skipACL, authProviders: config.authProviders };
  const hasAll = [PERMS.READ, PERMS.WRITE, PERMS.CREATE, PERMS.DELETE, PERMS.ADMIN].every((perm) =>
    isAllowed(acl, perm, access),
  );
  return hasAll ? null : failure(403, 'Not authorized');
}

function parsePercentage(body: string): number | CommandOutcome {
  let json: unknown;
  try {
    json = body.trim() === '' ? {} : JSON.parse(body);
  } catch {
    return failure(400, 'Invalid JSON or failed to read request body');
  }

  if (typeof json !== 'object' || json === null || !('percentage' in json)) {
    return failure(400, 'Missing required field: percentage');
  }

  // Jackson's asInt drops a fraction, and reads anything that isn't a number as 0.
  const percentage = Math.trunc(Number(json.percentage)) || 0;
  return percentage < 0 || percentage > 100 ? failure(400, 'Percentage must be between 0 and 100') : percentage;
}

function failure(status: number, error: string): CommandOutcome {
  return { status, fields: { error } };
}
