/**
 * Connections between the programs of a simulation. A program that listens can be reached by its name. A localhost
 * address reaches the caller's own listener on that port if there is one, and otherwise any other program's.
 *
 * Latency is the same as to the servers. A program that is cut off can't reach any other.
 */

import { Server, Socket } from 'node:net';
import type { AppProcess } from './app-process.ts';
import type { GlobalReplacement } from './patch-globals.ts';
import type { TimerHost } from './timer.ts';
import { VirtualSocket, systemError, type SocketAddress } from './virtual-socket.ts';

export interface VirtualNetworkHost extends TimerHost {
  /** Virtual microseconds. */
  readonly now: () => number;
  readonly process: () => AppProcess;
  /** Draws the latency of the next packet, in milliseconds. */
  readonly latencyMs: (from: AppProcess, to: AppProcess) => number;
  readonly isCut: (from: AppProcess, to: AppProcess) => boolean;
}

interface Listener {
  readonly server: Server;
  readonly process: AppProcess;
  readonly port: number;
}

/** Internal fields of Node's Server that its own `close` and `address` use. */
interface ServerInternals {
  _handle: unknown;
  _connections: number;
  _emitCloseIfDrained?: () => void;
}

export interface VirtualNetwork {
  readonly replacement: GlobalReplacement;
  /** Connects the socket to a program that listens at `target`. Returns false if there is none. */
  readonly connect: (socket: Socket, target: SocketAddress, port: number) => boolean;
}

/** First port that `listen(0)` assigns. */
const FIRST_FREE_PORT = 30_001;
/** Milliseconds after which a lost packet is sent again. */
const RETRANSMIT_MS = 200;
const LOCAL_HOST_PATTERN = /^(localhost|127\.0\.0\.1|::1|0\.0\.0\.0|::|)$/;

export function makeVirtualNetwork(hooks: VirtualNetworkHost): VirtualNetwork {
  const listeners = new Set<Listener>();
  let freePort = FIRST_FREE_PORT;
  const listen = function (this: Server, ...args: unknown[]): Server {
    const [first] = args;
    const requested = typeof first === 'object' && first !== null ? (first as { readonly port?: unknown }).port : first;
    const then = args.findLast((each) => typeof each === 'function') as (() => void) | undefined;
    if (then !== undefined) this.once('listening', then);
    const process = hooks.process();
    const port = Number(requested ?? 0) || freePort++;
    const isTaken = [...listeners].some((other) => other.process === process && other.port === port);
    if (isTaken) {
      const error = systemError(`listen EADDRINUSE: address already in use :::${port}`, {
        code: 'EADDRINUSE',
        syscall: 'listen',
        port,
      });
      hooks.after(0, () => process.take(() => this.emit('error', error)));
      return this;
    }

    const listener = { server: this, process, port };
    const leave = { abandon: () => void listeners.delete(listener) };
    listeners.add(listener);
    process.connections.add(leave);
    const close = (): void => {
      leave.abandon();
      process.connections.delete(leave);
    };

    const getsockname = (out: object): void => void Object.assign(out, { address: '127.0.0.1', family: 'IPv4', port });
    Object.assign(this, { _handle: { close, getsockname, ref: () => undefined, unref: () => undefined } });
    hooks.after(0, () => process.take(() => this.emit('listening')));
    return this;
  };

  const find = ({ host, port }: SocketAddress): Listener | undefined => {
    const there = [...listeners].filter((each) => each.port === port);
    const own = there.find(({ process }) => process === hooks.process());
    return LOCAL_HOST_PATTERN.test(host) ? (own ?? there[0]) : there.find(({ process }) => process.name === host);
  };

  const connect = (socket: Socket, target: SocketAddress, port: number): boolean => {
    const listener = find(target);
    if (listener === undefined) return false;

    const near = new VirtualSocket(socket, target, hooks.process(), port, hooks);
    const accepted = new Socket();
    const far = new VirtualSocket(accepted, { host: near.remoteAddress, port }, listener.process, listener.port, hooks);
    const connector = hooks.process();
    const there = makeOrderedDelivery(hooks, connector, listener.process);
    const back = makeOrderedDelivery(hooks, listener.process, connector);
    there(() => {
      trackConnection(listener.server, accepted);
      far.onAnswered();
      listener.process.take(() => listener.server.emit('connection', accepted));
      back(() => near.onAnswered());
    });

    connectSockets(near, far, there);
    connectSockets(far, near, back);
    return true;
  };

  return { connect, replacement: { in: Server.prototype, values: { listen } } };
}

function connectSockets(from: VirtualSocket, to: VirtualSocket, send: (work: () => void) => void): void {
  from.on('data', (bytes: Uint8Array) => send(() => to.write(bytes)));
  from.on('end', () => send(() => to.destroySoon()));
}

/** Counts the connection in Node's Server, which emits `close` only after its last connection has closed. */
function trackConnection(server: Server, accepted: Socket): void {
  const inside = server as unknown as ServerInternals;
  inside._connections += 1;
  accepted.once('close', () => {
    inside._connections -= 1;
    inside._emitCloseIfDrained?.();
  });
}

/**
 * Returns a function that delivers work after the network latency, in order. Nothing arrives while the connection is
 * cut.
 */
function makeOrderedDelivery(
  { now, after, latencyMs, isCut }: VirtualNetworkHost,
  from: AppProcess,
  to: AppProcess,
): (work: () => void) => void {
  const queue: (() => void)[] = [];
  let lastUs = 0;
  const arrive = (): void => {
    if (isCut(from, to)) return void after(RETRANSMIT_MS, arrive);
    queue.shift()?.();
  };
  return (work) => {
    queue.push(work);
    lastUs = Math.max(lastUs, now() + latencyMs(from, to) * 1000);
    after((lastUs - now()) / 1000, arrive);
  };
}
