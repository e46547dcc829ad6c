/**
 * Replaces `socket.connect` in this process. It reaches the simulated servers and programs that listen, and refuses
 * every other address.
 */

import { Socket } from 'node:net';
import type { ByteSocket } from '../gateway/tcp-connection.ts';
import { bindToContext, type AppProcess } from './app-process.ts';
import type { GlobalReplacement } from './patch-globals.ts';
import type { TimerHost } from './timer.ts';
import type { VirtualNetwork } from './virtual-network.ts';
import { VirtualSocket, systemError, type SocketAddress } from './virtual-socket.ts';

/** Default address of the first server. */
export const FIRST_SERVER_ADDRESS: SocketAddress = { host: '127.0.0.1', port: 2181 };
/** Local port of an application's first connection. */
const FIRST_PORT = 50_001;

export interface ConnectHost extends TimerHost {
  /** Addresses of the servers, in the order of the servers. */
  readonly addresses: readonly SocketAddress[];
  readonly process: () => AppProcess;
  readonly accept: (server: number, socket: ByteSocket) => void;
  /** Connects the socket to another program. Returns false if none listens at the address. */
  readonly connect: VirtualNetwork['connect'];
}

/**
 * Parses a ZooKeeper connect string such as `zk1:2181,zk2:2181`, optionally followed by a chroot path. Throws a
 * TypeError for anything else.
 */
export function parseConnectString(connectString: string): SocketAddress[] {
  const servers = String(connectString).replace(/\/.*/, '').split(',');
  return servers.map((server) => {
    const [, host = '', port = FIRST_SERVER_ADDRESS.port] =
      /^\s*([^\s:]+|\[[^\s\]]+\])(?::(\d{1,5}))?\s*$/.exec(server) ?? [];
    if (host === '') {
      throw new TypeError(`connectString: "${server}" isn't a valid address. For example: zk1:2181,zk2:2181`);
    }
    return { host, port: Number(port) };
  });
}

export function socketConnectReplacement(connecting: ConnectHost): GlobalReplacement {
  let port = FIRST_PORT;
  const connect = function (this: Socket, ...args: unknown[]): Socket {
    const { target, onConnect } = parseConnectArguments(args);
    if (onConnect !== null) this.once('connect', onConnect);
    const server = connecting.addresses.findIndex((address) => addressKey(address) === addressKey(target));
    if (server === -1 || 'encrypted' in this) {
      if (!connecting.connect(this, target, port++)) refuse(this, target, connecting.addresses);
      return this;
    }

    connecting.accept(server, new VirtualSocket(this, target, connecting.process(), port++, connecting));
    return this;
  };
  return { in: Socket.prototype, values: { connect } };
}

/** Formats an address for comparison. All names for localhost give the same text. */
function addressKey({ host, port }: SocketAddress): string {
  return `${/^(localhost|::1|0\.0\.0\.0|)$/.test(host) ? '127.0.0.1' : host}:${port}`;
}

/** Fails with ECONNREFUSED. The message lists the addresses that can be reached. */
function refuse(socket: Socket, target: SocketAddress, addresses: readonly SocketAddress[]): void {
  const { host: address, port } = target;
  const reached = addresses.map((each) => `${each.host}:${each.port}`).join(', ');
  const message = `connect ECONNREFUSED ${address}:${port}: this process is using a simulated network, where only ${reached} can be reached (without TLS)`;
  const error = systemError(message, { code: 'ECONNREFUSED', syscall: 'connect', address, port });
  process.nextTick(bindToContext(() => void socket.destroy(error)));
}

interface ConnectArguments {
  readonly target: SocketAddress;
  readonly onConnect: (() => void) | null;
}

/**
 * Reads the arguments of `connect(port, host?, callback?)`, `connect(path, callback?)` and `connect(options,
 * callback?)`. `net.connect` passes them as one array.
 */
function parseConnectArguments(args: readonly unknown[]): ConnectArguments {
  const [first, ...rest] = Array.isArray(args[0]) ? (args[0] as unknown[]) : args;
  const onConnect = rest.findLast((each) => typeof each === 'function') as (() => void) | undefined;
  const options = typeof first === 'object' && first !== null ? first : { port: first, host: rest[0] };
  const { host, port, path } = options as { readonly host?: unknown; readonly port?: unknown; readonly path?: unknown };
  const name = [host, path].find((each) => typeof each === 'string') ?? 'localhost';
  const target = { host: name, port: Number(port ?? 0) };
  return { target, onConnect: onConnect ?? null };
}
