/**
 * How a connection gains identities: addAuth, SASL, and the TLS handshake. They belong to the connection, not to its
 * session (ACL-09, SASL-21). The reader thread handles all three, so their replies have zxid 0 and may overtake earlier
 * requests (ACL-10, WIRE-08, WIRE-10, SASL-11).
 */

import { noBytes } from '../../base/bytes.ts';
import { closeAfterSending, ownConnection } from './connections.ts';
import type { ServerContext } from './context.ts';
import { sendResponse } from './processors/request-accounting.ts';
import type { Id, SaslOutcome, TlsHandshake } from './protocol.ts';
import type { Connection } from './thread-state.ts';
import { authenticate, type AuthOperation } from './tree/auth-provider.ts';

/**
 * AuthenticationHelper.enforceAuthentication: whether the connection has authenticated with a required scheme. Checked
 * before every request.
 */
export function isAuthenticated(ctx: ServerContext, { authInfo }: Readonly<Connection>): boolean {
  return ctx.config.enforceAuthSchemes === '' || authInfo.some(({ scheme }) => isRequired(ctx, scheme));
}

function isRequired({ config }: ServerContext, scheme: string): boolean {
  return config.enforceAuthSchemes.split(',').includes(scheme);
}

/** Handles addAuth. Returns false if it failed, which closes the connection. */
export function processAuth(
  ctx: ServerContext,
  connection: Readonly<Connection>,
  xid: number,
  operation: AuthOperation,
): boolean {
  const ids = authenticate(operation, connection.authInfo, ctx.config);
  if (ids === null) {
    sendResponse(ctx, connection.id, { type: 'REPLY', xid, zxid: 0, error: 'AUTHFAILED', result: null });
    closeAfterSending(ctx, connection.id);
    return false;
  }

  addIds(ctx, connection, ids);
  sendResponse(ctx, connection.id, { type: 'REPLY', xid, zxid: 0, error: 'OK', result: { op: 'auth' } });
  return true;
}

/**
 * ZooKeeperServer.processSasl. A server without a JAAS file has no outcome and answers with a null token (SASL-15).
 * Returns false if a failure closes the connection (SASL-12, SASL-14, SASL-30).
 */
export function processSasl(
  ctx: ServerContext,
  connection: Readonly<Connection>,
  xid: number,
  outcome: SaslOutcome | undefined,
): boolean {
  if (outcome?.step === 'accepted') {
    addIds(ctx, connection, idsOf('sasl', outcome.user, ctx.config.saslSuperUsers.includes(outcome.user)));
  }

  const isRejected = outcome?.step === 'rejected';
  const failure = isRequired(ctx, 'sasl')
    ? 'SESSIONCLOSEDREQUIRESASLAUTH'
    : ctx.config.allowSaslFailedClients
      ? 'OK'
      : 'AUTHFAILED';

  const error = isRejected ? failure : 'OK';
  const result = outcome === undefined ? { token: null } : { token: isRejected ? null : noBytes, outcome };
  sendResponse(ctx, connection.id, { type: 'REPLY', xid, zxid: 0, error, result: { op: 'sasl', ...result } });
  if (error !== 'OK') closeAfterSending(ctx, connection.id);
  return error === 'OK';
}

/**
 * NettyServerCnxnFactory.CertificateVerifier. Returns false if the handshake failed, or if no provider can take its
 * certificate (TLS-06).
 */
export function processHandshake(
  ctx: ServerContext,
  connection: Readonly<Connection>,
  handshake: TlsHandshake,
): boolean {
  const { isSecurePort, subject, failure } = handshake;
  if (failure !== null || (subject !== null && !ctx.config.authProviders.includes('x509'))) return false;

  if (isSecurePort) ownConnection(ctx, connection.id).isSecurePort = true;
  if (subject !== null) addIds(ctx, connection, idsOf('x509', subject, subject === ctx.config.x509SuperUser));
  return true;
}

function idsOf(scheme: string, id: string, isSuper: boolean): Id[] {
  return [{ scheme, id }, ...(isSuper ? [{ scheme: 'super', id: '' }] : [])];
}

/** Adding a known identity changes nothing (ACL-17). */
function addIds(ctx: ServerContext, { id: connection, authInfo }: Readonly<Connection>, ids: readonly Id[]): void {
  const fresh = ids.filter(({ scheme, id }) => !authInfo.some((known) => known.scheme === scheme && known.id === id));
  if (fresh.length > 0) ownConnection(ctx, connection).authInfo = [...authInfo, ...fresh];
}
