// A client on a real socket that uses the wire codec. It makes one call at a time and records how its connection ended.

import { connect, type Socket } from 'node:net';
import type { ClientPacket, Operation, ServerPacket } from '../../src/zookeeper/server/protocol.ts';
import { NO_SESSION } from '../../src/zookeeper/server/protocol.ts';
import { encodeClientPacket } from '../../src/zookeeper/wire/client-packet.ts';
import { makeFramer, piecesOf } from '../../src/zookeeper/wire/framer.ts';
import type { OperationName } from '../../src/zookeeper/wire/numbers.ts';
import { decodeConnected, decodeServerPacket } from '../../src/zookeeper/wire/server-packet.ts';

export type Ending = 'eof' | 'reset' | 'refused';
export type Call = Extract<Operation, { op: OperationName }>;
type Connected = Extract<ServerPacket, { type: 'CONNECTED' }>;
type Reply = Extract<ServerPacket, { type: 'REPLY' }>;

export interface TcpClient {
  readonly socket: Socket;
  /** Packets received that are not replies to calls. */
  readonly events: ServerPacket[];
  readonly handshake: (
    session?: { readonly session: string; readonly password: string },
    timeoutMs?: number,
  ) => Promise<Connected>;
  readonly call: (operation: Call) => Promise<Reply>;
  readonly send: (packet: ClientPacket) => void;
  /** Resolves when the connection ends, and says how. */
  readonly ended: Promise<Ending>;
}

/** Resolves when TCP is connected. Rejects with ECONNREFUSED when nothing listens on the port. */
export function tcpClient(port: number): Promise<TcpClient> {
  return new Promise((resolve, reject) => {
    const socket = connect({ port, host: '127.0.0.1', noDelay: true });
    socket.once('error', reject);
    socket.once('connect', () => {
      socket.removeListener('error', reject);
      resolve(clientOf(socket));
    });
  });
}

export function clientOf(socket: Socket): TcpClient {
  const framer = makeFramer('client');
  const waiting = new Map<number, { readonly op: OperationName; readonly resolve: (reply: Reply) => void }>();
  const events: ServerPacket[] = [];
  let greet: ((packet: Connected) => void) | null = null;
  let nextXid = 1;
  socket.on('data', (chunk: Uint8Array) => {
    for (const piece of piecesOf(framer, chunk)) {
      if (piece.type !== 'frame') throw new Error('a server sends frames');
      if (greet !== null) {
        greet(decodeConnected(piece.body) as Connected);
        greet = null;
        continue;
      }

      const requested = waiting.get(Buffer.from(piece.body).readInt32BE());
      const packet = decodeServerPacket(piece.body, requested?.op ?? 'ping');
      if (packet.type === 'REPLY' && requested !== undefined) {
        waiting.delete(packet.xid);
        requested.resolve(packet);
      } else events.push(packet);
    }
  });

  const send = (packet: ClientPacket): void => void socket.write(encodeClientPacket(packet));
  return {
    socket,
    events,
    send,
    ended: endOf(socket),
    handshake: (known = { session: NO_SESSION, password: '0'.repeat(32) }, timeoutMs = 60_000) =>
      new Promise((resolve) => {
        greet = resolve;
        const { session, password } = known;
        send({ type: 'CONNECT', session, password, timeoutMs, lastZxidSeen: 0, readOnly: false });
      }),
    call: (operation) =>
      new Promise((resolve) => {
        const xid = nextXid++;
        waiting.set(xid, { op: operation.op, resolve });
        send({ type: 'OP', xid, operation });
      }),
  };
}

function endOf(socket: Socket): Promise<Ending> {
  return new Promise((resolve) => {
    socket.once('end', () => resolve('eof'));
    socket.on('error', () => resolve('reset'));
    socket.once('close', () => resolve('reset'));
  });
}
