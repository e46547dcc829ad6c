/**
 * Terminates TLS for the client ports. The simulation gets the outcome of each handshake, and then the connection's
 * plain packets (TLS-02).
 */

import type { X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { createServer, type TlsOptions, type TLSSocket } from 'node:tls';
import { InputError } from '../../scenario/input-error.ts';
import type { TlsHandshake } from '../../zookeeper/server/protocol.ts';
import { readKeyAndTrustStores } from './key-stores.ts';
import { formatCertificateSubject } from './subject.ts';
import type { TlsPlan } from './tls-plan.ts';

export interface HandshakeCallbacks {
  /** Receives a usable connection. A plain one on a unified port has no handshake. */
  readonly accept: (socket: Socket, handshake?: TlsHandshake) => void;
  /** Reports a failed handshake, whose connection is closed. */
  readonly reject: (handshake: TlsHandshake) => void;
}

/** Time that a client has for its handshake, in milliseconds. */
const HANDSHAKE_TIMEOUT_MS = 30_000;
/**
 * First byte of a TLS connection. A plain ZooKeeper frame never starts with it, because its length would be far too
 * large.
 */
const HANDSHAKE_RECORD = 0x16;

export class TlsTerminator {
  readonly #plan: TlsPlan;
  readonly #options: TlsOptions;
  /** Connections that haven't been accepted or rejected yet. */
  readonly #pending = new Set<Socket>();
  #isClosed = false;

  /** Throws InputError for a bad store. */
  constructor(plan: TlsPlan, warn: (line: string) => void) {
    this.#plan = plan;
    this.#options = {
      ...readKeyAndTrustStores(plan, warn),
      minVersion: plan.versions[0],
      maxVersion: plan.versions.at(-1),
      requestCert: plan.clientAuth !== 'none',
      rejectUnauthorized: plan.clientAuth === 'need',
      handshakeTimeout: HANDSHAKE_TIMEOUT_MS,
    };
    try {
      createServer(this.#options);
    } catch (error) {
      const file = plan.settings.get('ssl.keyStore.location')?.value ?? '';
      throw new InputError(
        { file, line: 0, column: 0 },
        `Node can't use this key and certificate (${reasonOf(error as Error)}). Create new ones.`,
      );
    }
  }

  admit(socket: Socket, isSecurePort: boolean, admission: HandshakeCallbacks): void {
    this.#pending.add(socket);
    socket.on('error', () => undefined).once('close', () => this.#pending.delete(socket));
    if (isSecurePort) return this.#shakeHands(socket, true, admission);

    const drop = (): void => void socket.destroy();
    socket.setTimeout(HANDSHAKE_TIMEOUT_MS, drop).once('end', drop);
    socket.once('data', (chunk) => {
      socket.pause().setTimeout(0).off('end', drop).unshift(chunk);
      if (chunk[0] === HANDSHAKE_RECORD) return this.#shakeHands(socket, false, admission);

      this.#pending.delete(socket);
      admission.accept(socket);
      socket.resume();
    });
  }

  #shakeHands(socket: Socket, isSecurePort: boolean, admission: HandshakeCallbacks): void {
    const reject = (secure: TLSSocket, failure: string): void => {
      secure.destroy();
      if (!this.#isClosed) admission.reject({ type: 'TLS', isSecurePort, subject: null, failure });
    };

    // Each connection gets its own TLS server, because a shared one wouldn't say which connection a failed handshake
    // belongs to.
    const server = createServer(this.#options);
    server.once('tlsClientError', (error, secure) =>
      reject(secure, certificateFailure(secure) ?? this.#protocolFailure(error)),
    );

    server.once('secureConnection', (secure) => {
      const certificate = secure.getPeerX509Certificate();
      const failure =
        certificate === undefined ? null : (certificateFailure(secure) ?? this.#hostFailure(certificate, socket));
      if (failure !== null) return reject(secure, failure);

      this.#pending.delete(socket);
      // Only the TCP socket underneath can send a reset.
      secure.resetAndDestroy = () => {
        socket.resetAndDestroy();
        return secure;
      };

      admission.accept(secure, {
        type: 'TLS',
        isSecurePort,
        subject: certificate === undefined ? null : formatCertificateSubject(certificate),
        failure,
      });
    });

    server.emit('connection', socket);
  }

  #hostFailure(certificate: X509Certificate, { remoteAddress = '' }: Socket): string | null {
    if (!this.#plan.verifiesClientHost) return null;
    const address = remoteAddress.replace(/^::ffff:/, '');
    const isLocal = address === '127.0.0.1' || address === '::1';
    const name = certificate.checkIP(address) ?? (isLocal ? certificate.checkHost('localhost') : undefined);
    return name === undefined
      ? `its certificate isn't for its address, ${address} (ssl.clientHostnameVerification)`
      : null;
  }

  #protocolFailure(error: NodeJS.ErrnoException): string {
    const code = error.code ?? '';
    if (code.includes('DID_NOT_RETURN_A_CERTIFICATE')) return 'it sent no certificate (ssl.clientAuth is need)';

    if (code.includes('UNSUPPORTED_PROTOCOL')) {
      return `it doesn't offer ${this.#plan.versions.join(' or ')} (ssl.enabledProtocols)`;
    }

    if (/WRONG_VERSION_NUMBER|HTTP_REQUEST|PACKET_LENGTH_TOO_LONG/.test(code)) return "it doesn't use TLS";
    if (/ALERT.*(?:CERTIFICATE|UNKNOWN_CA)/.test(code)) return "it doesn't accept the server's certificate";
    if (code.includes('HANDSHAKE_TIMEOUT')) return `it didn't finish within ${HANDSHAKE_TIMEOUT_MS / 1000} s`;
    return code === 'ECONNRESET' ? 'it closed the connection' : `of a TLS error (${reasonOf(error)})`;
  }

  close(): void {
    this.#isClosed = true;
    for (const socket of this.#pending) socket.destroy();
  }
}

function certificateFailure({ authorizationError }: TLSSocket): string | null {
  const code = authorizationError as unknown as string | null; // Node sets an error code here, although its types declare an Error
  if (code === null) return null;
  if (code === 'CERT_HAS_EXPIRED') return 'its certificate has expired';
  if (code === 'CERT_NOT_YET_VALID') return "its certificate isn't valid yet";
  return code === 'INVALID_PURPOSE'
    ? "its certificate isn't meant for clients"
    : `the trust store doesn't vouch for its certificate (${code})`;
}

function reasonOf(error: Error & { readonly reason?: string }): string {
  return error.reason ?? error.message;
}
