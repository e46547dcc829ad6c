/*
 * Encodes and decodes packets from client to server. Undecodable requests become packets too, because the server answers them or closes the
 * connection when their turn comes.
 */
import { unreachable } from '../../base/assert.ts';
import type { ClientPacket } from '../server/protocol.ts';
import { withZeroPrefix, hexBuffer, id64, int, lastBoolean, long, record, type Codec } from './codec.ts';
import { OP_CODES } from './numbers.ts';
import { readerOfFrame, readInt, WireError, type Reader } from './reader.ts';
import { codeOf, readOperation, writeOperation } from './requests.ts';
import { frameOf, makeFrame, writeInt, type Writer } from './writer.ts';

type OpPacket = Extract<ClientPacket, { type: 'OP' }>;
type ConnectPacket = Extract<ClientPacket, { type: 'CONNECT' }>;

/** ConnectRequest (WIRE-04). The protocol version in front is ignored (SESS-42). */
const connectRequest: Codec<Omit<ConnectPacket, 'type'>> = withZeroPrefix(
  record<Omit<ConnectPacket, 'type'>>({
    lastZxidSeen: long,
    timeoutMs: int,
    session: id64,
    password: hexBuffer,
    readOnly: lastBoolean,
  }),
);

/** Size of RequestHeader in bytes: xid and type (WIRE-06). */
const headerSize = 8;

/** Decodes the first frame of a connection. */
export function decodeConnect(body: Uint8Array): ClientPacket {
  try {
    return { type: 'CONNECT', ...connectRequest.read(readerOfFrame(body)) };
  } catch (error) {
    return badFrame('no ConnectRequest', error);
  }
}

/** Decodes a frame after the first one of a connection. */
export function decodeRequest(body: Uint8Array): ClientPacket {
  if (body.length < headerSize) {
    return { type: 'BAD-FRAME', why: `a frame of ${body.length} bytes, expected a request header of ${headerSize}` };
  }
  const from = readerOfFrame(body);
  const xid = readInt(from);
  return decodeOperation(from, xid, readInt(from));
}

function decodeOperation(from: Reader, xid: number, code: number): ClientPacket {
  try {
    const operation = readOperation(from, code) ?? ({ op: 'unknown', code } as const);
    return { type: 'OP', xid, operation };
  } catch (error) {
    // Java decodes auth and SASL packets in the thread that reads the connection. An exception there closes the
    // connection.
    if (code === OP_CODES.auth || code === OP_CODES.sasl) return badFrame('no AuthPacket', error);
    if (!(error instanceof WireError)) throw error;
    return { type: 'OP', xid, operation: { op: 'undecodable', code } };
  }
}

function badFrame(what: string, error: unknown): ClientPacket {
  if (!(error instanceof WireError)) throw error;
  return { type: 'BAD-FRAME', why: `${what}: ${error.message}` };
}

/**
 * Returns the bytes that a client sends: a frame with its length. Four-letter words have no length. A BAD-FRAME becomes
 * an empty frame.
 */
export function encodeClientPacket(packet: ClientPacket): Uint8Array {
  const to = makeFrame('client');
  switch (packet.type) {
    case 'CONNECT':
      connectRequest.write(to, packet);
      return frameOf(to);
    case 'OP':
      writeRequest(to, packet);
      return frameOf(to);
    case 'BAD-FRAME':
      return frameOf(to);
    case 'TLS':
      return new Uint8Array();
    case 'FOUR-LETTER-WORD':
      return Uint8Array.from(packet.word, (letter) => letter.charCodeAt(0));
    default:
      return unreachable(packet);
  }
}

function writeRequest(to: Writer, { xid, operation }: OpPacket): void {
  writeInt(to, xid);
  writeInt(to, codeOf(operation));
  writeOperation(to, operation);
}
