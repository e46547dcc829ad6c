/**
 * The real TCP port on which clients reach one simulated server. It's closed whenever the simulated server would refuse
 * connections.
 */

import { createServer, type Server, type Socket } from 'node:net';
import { InputError } from '../scenario/input-error.ts';

export interface ClientPort {
  /** Node index of the server. */
  server: number;
  /** Application that the port belongs to; '' for the server's own port, which all clients share. */
  app: string;
  readonly host: string;
  /** Bound port. Before binding it may be 0, for any free port. */
  port: number;
  /** Who chose the number. A `guess` follows a port that the system chose, and hasn't been bound yet. */
  origin: 'user' | 'system' | 'guess';
  /** Port in the server's configuration; null for an added server until the configuration names one. */
  named: number | null;
  /** Whether clients must, may, or can't use TLS here. */
  tls: 'required' | 'optional' | 'off';
  /** Configuration lines (`server.N=`) from which `named` was last read. */
  lines: string;
  listener: Server | null;
  /** Accepts a new connection. Until the gateway sets it, connections are reset. */
  onSocket: (socket: Socket) => void;
  /**
   * Earliest time of the next attempt to open the port, in milliseconds on the process clock. Set when another program
   * has taken the port.
   */
  retryAt: number;
}

const PORT_MAX = 65_535;
const RETRY_MS = 1000;
const BACKLOG = 4096;

/** Binds a port for each address. If one fails, closes the others and rejects with the system's error. */
export async function bindPorts(
  addresses: readonly { readonly host: string; readonly port: number }[],
): Promise<ClientPort[]> {
  const tooHigh = addresses.find(({ port }) => port > PORT_MAX);
  if (tooHigh !== undefined) {
    throw new InputError(
      { file: `port ${tooHigh.port}`, line: 0, column: 0 },
      `ports end at ${PORT_MAX}. Choose a lower first port.`,
    );
  }

  const ports = addresses.map((address, server) => makeClientPort(server, address));
  try {
    for (const port of ports) await open(port);
  } catch (error) {
    for (const port of ports) closePort(port);
    throw error;
  }

  return ports;
}

/** Creates the record of a port, which is still closed. */
export function makeClientPort(
  server: number,
  { host, port }: { readonly host: string; readonly port: number },
): ClientPort {
  const origin = port === 0 ? 'system' : 'user';
  return {
    server,
    app: '',
    host,
    port,
    origin,
    named: null,
    tls: 'off',
    lines: '',
    listener: null,
    onSocket: reset,
    retryAt: 0,
  };
}

/**
 * Creates an added server's port, numbered one above the last. If any free port was wanted and that one is taken, it
 * gets another.
 */
export function makeNextPort(server: number, { host, port, tls, origin }: ClientPort): ClientPort {
  return { ...makeClientPort(server, { host, port: port + 1 }), tls, origin: origin === 'user' ? 'user' : 'guess' };
}

function reset(socket: Socket): void {
  socket.on('error', () => undefined);
  socket.resetAndDestroy();
}

function open(port: ClientPort): Promise<void> {
  const listener = createServer({ allowHalfOpen: true }, (socket) => port.onSocket(socket));
  port.listener = listener;
  return new Promise((resolve, reject) => {
    listener.once('error', (error) => {
      if (port.listener !== listener) return reject(error);
      port.listener = null;
      if (port.origin !== 'guess' || port.port === 0) return reject(error);

      port.port = 0;
      resolve(open(port));
    });
    listener.listen({ host: port.host, port: port.port, backlog: BACKLOG }, () => {
      listener.removeAllListeners('error');
      listener.on('error', () => undefined); // an error here means that accept() failed, for example because too many files are open
      const address = listener.address();
      if (address !== null && typeof address === 'object') port.port = address.port;
      if (port.origin === 'guess') port.origin = 'system';
      resolve();
    });
  });
}

export function closePort(port: ClientPort): void {
  port.listener?.close();
  port.listener = null;
}

/**
 * Changes the port as ServerCnxnFactory.reconfigure does: existing connections stay, new ones use the new port. The
 * next call of `setPortOpen` opens it.
 */
export function changePortNumber(port: ClientPort, to: number): void {
  closePort(port);
  port.port = to;
  port.origin = 'user';
  port.retryAt = 0;
}

/** Opens or closes the port to match the state of the simulated server. */
export function setPortOpen(port: ClientPort, isOpen: boolean, onError: (error: Error) => void): void {
  if (isOpen === (port.listener !== null)) return;
  if (!isOpen) return closePort(port);
  if (performance.now() < port.retryAt) return;
  open(port).catch((error: Error) => {
    port.retryAt = performance.now() + RETRY_MS;
    onError(error);
  });
}
