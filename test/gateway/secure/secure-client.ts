// A secured ensemble, and a client's side of SASL and TLS.

import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { connect, type ConnectionOptions } from 'node:tls';
import { expect, onTestFinished } from 'vitest';
import { bytesOfUtf8, noBytes, utf8OfBytes } from '../../../src/base/bytes.ts';
import type { EnsembleOptions, RunningEnsemble } from '../../../src/gateway/library-types.d.ts';
import { startEnsemble } from '../../../src/gateway/library.ts';
import type { ErrorCode } from '../../../src/zookeeper/server/protocol.ts';
import { savedAs } from '../../support/folder.ts';
import { isStall } from '../../support/stalls.ts';
import { clientOf, tcpClient, type TcpClient } from '../../support/tcp-client.ts';
import { issue, type Identity } from './certificates.ts';

export const JAAS = 'java.security.auth.login.config';
export const SASL_PROVIDER = { 'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider' };
export const NETTY = { serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory' };

/** Every user's password is `<name>-secret`. */
export function jaasProperty(): Record<string, string> {
  const users = ['alice', 'bob', 'super', 'root'].map((user) => `user_${user}="${user}-secret"`).join('\n  ');
  return {
    [JAAS]: savedAs(
      'jaas.conf',
      `Server {\n  org.apache.zookeeper.server.auth.DigestLoginModule required\n  ${users};\n};\n`,
    ),
  };
}

export const authority = issue('/CN=authority', { isAuthority: true });
export const server = issue('/CN=localhost', { issuer: authority, isLocal: true });
export const alice = issue('/C=DE/O=Lab, Inc/CN=alice', { issuer: authority, isLocal: true });
export const ALICE = 'CN=alice,O=Lab\\, Inc,C=DE';

/** Settings for PEM stores. */
export function stores({ key, cert }: Identity = server): Record<string, string> {
  return {
    'ssl.keyStore.location': savedAs('keys.pem', key + cert),
    'ssl.trustStore.location': savedAs('trust.pem', authority.cert),
  };
}

export interface Started extends RunningEnsemble {
  /** Ports of the first server. */
  readonly port: number;
  readonly securePort: number;
  readonly logged: string[];
}

/** Starts one server, unless the options ask for more, and stops it after the test. */
export async function started(options: EnsembleOptions): Promise<Started> {
  const logged: string[] = [];
  const config = { '4lw.commands.whitelist': '*', ...options.config };
  const ensemble = await startEnsemble({
    servers: 1,
    log: (line) => isStall(line) || logged.push(line),
    ...options,
    config,
  });

  onTestFinished(ensemble.stop);
  return {
    ...ensemble,
    port: ensemble.servers[0]?.port ?? 0,
    securePort: ensemble.servers[0]?.securePort ?? 0,
    logged,
  };
}

export type Session = TcpClient & {
  readonly known: { readonly session: string; readonly password: string; readonly timeoutMs: number };
};

export function tlsSocket(
  port: number,
  { key, cert, minVersion, maxVersion }: ConnectionOptions,
): ReturnType<typeof connect> {
  return connect({ port, host: '127.0.0.1', ca: authority.cert, key, cert, minVersion, maxVersion });
}

/** Opens or resumes a session. Rejects if the connection ends first. */
export async function session(
  port: number,
  { tls, of }: { tls?: ConnectionOptions; of?: Session } = {},
): Promise<Session> {
  const client = tls === undefined ? await tcpClient(port) : clientOf(tlsSocket(port, tls));
  const closed = once(client.socket, 'close').then(() => Promise.reject(new Error('closed without a ConnectResponse')));
  return { ...client, known: await Promise.race([client.handshake(of?.known), closed]) };
}

export async function fourLetters(word: string, port: number, tls?: ConnectionOptions): Promise<string> {
  const socket = tls === undefined ? (await tcpClient(port)).socket.removeAllListeners('data') : tlsSocket(port, tls);
  socket.write(word);
  return (await socket.toArray()).join('');
}

export async function sendToken(
  client: TcpClient,
  text: string,
): Promise<{ error: ErrorCode; zxid: number; token: string | null }> {
  const { error, zxid, result } = await client.call({ op: 'sasl', token: bytesOfUtf8(text) });
  return { error, zxid, token: result?.op === 'sasl' && result.token !== null ? utf8OfBytes(result.token) : null };
}

/** Returns the response of RFC 2831, and the `rspauth` that the server must answer with. `changes` replaces directives. */
export function responseTo(
  challenge: string | null,
  user: string,
  password: string,
  changes: Record<string, string> = {},
): { token: string; rspauth: string } {
  const nonce = /nonce="([^"]*)"/.exec(challenge ?? '')?.[1] ?? '';
  const usual = {
    charset: 'utf-8',
    username: user,
    realm: 'zk-sasl-md5',
    nonce,
    nc: '00000001',
    cnonce: 'client-nonce',
  };

  const fields = { ...usual, 'digest-uri': 'zookeeper/zk-sasl-md5', qop: 'auth', ...changes };
  const md5 = (...parts: (string | Buffer)[]): Buffer =>
    createHash('md5')
      .update(Buffer.concat(parts.map((part) => Buffer.from(part))))
      .digest();

  const authzid = changes['authzid'] === undefined ? '' : `:${changes['authzid']}`;
  const first = md5(md5(`${user}:${fields.realm}:${password}`), `:${fields.nonce}:${fields.cnonce}${authzid}`).toString(
    'hex',
  );
  const proof = (method: string): string =>
    md5(
      `${first}:${fields.nonce}:${fields.nc}:${fields.cnonce}:${fields.qop}:${md5(`${method}:${fields['digest-uri']}`).toString('hex')}`,
    ).toString('hex');

  const token = Object.entries({ ...fields, response: proof('AUTHENTICATE') }).map(
    ([key, value]) => `${key}="${value}"`,
  );
  return { token: token.join(','), rspauth: `rspauth=${proof('')}` };
}

export async function logIn(
  client: TcpClient,
  user: string,
  password = `${user}-secret`,
  changes = {},
): ReturnType<typeof sendToken> {
  const { token: challenge } = await sendToken(client, '');
  return sendToken(client, responseTo(challenge, user, password, changes).token);
}

export async function loggedIn(port: number, user: string): Promise<Session> {
  const client = await session(port);
  expect((await logIn(client, user)).error).toBe('OK');
  return client;
}

/** Returns the connection's identities other than its address. */
export async function idsOf(client: TcpClient): Promise<string[]> {
  const { result } = await client.call({ op: 'whoAmI' });
  if (result?.op !== 'whoAmI') throw new Error('whoAmI failed');
  return result.clientInfo.flatMap(({ scheme, user }) => (scheme === 'ip' ? [] : `${scheme}:${user}`)).toSorted();
}

export async function create(client: TcpClient, path: string, scheme: string, id = ''): Promise<ErrorCode> {
  return (
    await client.call({ op: 'create', path, data: noBytes, acl: [{ perms: 31, scheme, id }], mode: 'PERSISTENT' })
  ).error;
}

export async function read(client: TcpClient, path: string): Promise<ErrorCode> {
  return (await client.call({ op: 'getData', path, watch: false })).error;
}

export async function aclOf(client: TcpClient, path: string): Promise<string[]> {
  const { result } = await client.call({ op: 'getACL', path });
  return result?.op === 'getACL' ? result.acl.map(({ scheme, id }) => `${scheme}:${id}`) : [];
}

export async function addAuth(client: TcpClient, scheme: string, secret: string): Promise<ErrorCode> {
  return (await client.call({ op: 'auth', scheme, auth: bytesOfUtf8(secret) })).error;
}
