/* Encodes and decodes packets from server to client. */
import { unreachable } from '../../base/assert.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import type { ServerPacket } from '../server/protocol.ts';
import { withZeroPrefix, hexBuffer, id64, int, lastBoolean, long, record, text, type Codec } from './codec.ts';
import { eventOfNumber, numberOfEvent, SYNC_CONNECTED, type OperationName } from './numbers.ts';
import { bytesLeft, readerOfFrame } from './reader.ts';
import { errorCode } from './records.ts';
import { readResult, writeResult } from './results.ts';
import { frameOf, makeFrame } from './writer.ts';

type Connected = Extract<ServerPacket, { type: 'CONNECTED' }>;
type Reply = Extract<ServerPacket, { type: 'REPLY' }>;
type Event = Extract<ServerPacket, { type: 'EVENT' }>;

/** ConnectResponse (WIRE-05). It has no header. The last byte is sent only to clients that support it. */
const connectResponse: Codec<Omit<Connected, 'type'>> = withZeroPrefix(
  record<Omit<Connected, 'type'>>({ timeoutMs: int, session: id64, password: hexBuffer, readOnly: lastBoolean }),
);

/** ReplyHeader (WIRE-06). */
const replyHeader = record<Omit<Reply, 'type' | 'result'>>({ xid: int, zxid: long, error: errorCode });
const NOTIFICATION_XID = -1;

const eventType: Codec<Event['event']> = {
  read: (from) => eventOfNumber(int.read(from)),
  write: (to, event) => int.write(to, numberOfEvent(event)),
};
const watcherEvent = record<Pick<Event, 'event' | 'path'> & { readonly state: number }>({
  event: eventType,
  state: int,
  path: text,
});

/** Returns the bytes that a server sends: a frame with its length, or plain text. */
export function encodeServerPacket(packet: ServerPacket): Uint8Array {
  const to = makeFrame('server');
  switch (packet.type) {
    case 'CONNECTED':
      connectResponse.write(to, packet);
      return frameOf(to);
    case 'REPLY':
      replyHeader.write(to, packet);
      if (packet.result !== null) writeResult(to, packet.result);
      return frameOf(to);
    case 'EVENT':
      replyHeader.write(to, { xid: NOTIFICATION_XID, zxid: packet.zxid, error: 'OK' });
      watcherEvent.write(to, { ...packet, state: SYNC_CONNECTED });
      return frameOf(to);
    case 'TEXT':
      return encodeUtf8(packet.text);
    default:
      return unreachable(packet);
  }
}

/**
 * Decodes the first frame of a connection. The reply to a client's createSession request has the same form (SESS-44).
 * Throws WireError.
 */
export function decodeConnected(body: Uint8Array): ServerPacket {
  return { type: 'CONNECTED', ...connectResponse.read(readerOfFrame(body)) };
}

/** Decodes a later frame. `requested` is the operation that the frame answers, unless it is an event. Throws WireError. */
export function decodeServerPacket(body: Uint8Array, requested: OperationName): ServerPacket {
  if (requested === 'createSession') return decodeConnected(body);
  const from = readerOfFrame(body);
  const { xid, zxid, error } = replyHeader.read(from);
  if (xid === NOTIFICATION_XID) {
    const { event, path } = watcherEvent.read(from);
    return { type: 'EVENT', zxid, event, path };
  }

  // A reply with an error may still have a body (VAL-13).
  const hasResult = error === 'OK' || bytesLeft(from) > 0;
  return { type: 'REPLY', xid, zxid, error, result: hasResult ? readResult(from, requested) : null };
}
