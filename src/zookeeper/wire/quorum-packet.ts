/* Encodes and decodes QuorumPacket on the quorum port. Packets have no length in front; each ends with its last field. */
import { arrayOfBytes, bytesOfArray, bytesOfUtf8, utf8OfBytes, type Bytes } from '../../base/bytes.ts';
import { readConfigText } from '../server/config/config-text.ts';
import { NO_CONNECTION, requestOf, type ServerRequest } from '../server/processors/request.ts';
import type { Id } from '../server/protocol.ts';
import type { QuorumPacket } from '../zab/packet.ts';
import { configText } from '../zab/quorum-config.ts';
import { boolean, buffer, id64, int, long, record, text, vectorOrNone, type Codec } from './codec.ts';
import { bytesLeft, readerOfFrame, readInt, readLong, WireError, type Reader } from './reader.ts';
import { codeOf, readOperation, writeOperation } from './requests.ts';
import { decodeTxn, encodeTxn } from './transaction.ts';
import { frameOf, makeFrame, type Writer } from './writer.ts';

/** Packets that are encoded on their own. The database after SNAP is one separate stream (snapshot-stream.ts). */
export type WholePacket = Exclude<QuorumPacket, { type: 'SNAPDATA' | 'SNAPEND' }>;

/** Packet types, from the constants of Leader. */
const TYPES: Readonly<Record<WholePacket['type'], number>> = {
  REQUEST: 1,
  PROPOSAL: 2,
  ACK: 3,
  COMMIT: 4,
  PING: 5,
  REVALIDATE: 6,
  SYNC: 7,
  INFORM: 8,
  COMMITANDACTIVATE: 9,
  NEWLEADER: 10,
  FOLLOWERINFO: 11,
  UPTODATE: 12,
  DIFF: 13,
  TRUNC: 14,
  SNAP: 15,
  OBSERVERINFO: 16,
  LEADERINFO: 17,
  ACKEPOCH: 18,
  INFORMANDACTIVATE: 19,
};
const NAMES = new Map<number, WholePacket['type']>(
  Object.entries(TYPES).map(([name, code]) => [code, name as WholePacket['type']]),
);

/** Sender of a packet. It determines the content of PING and REVALIDATE. */
export type Sender = 'leader' | 'learner';

const ids: Codec<readonly Id[]> = vectorOrNone(8, record<Id>({ scheme: text, id: text }));
const raw = record<{ readonly type: number; readonly zxid: number; readonly data: Bytes | null }>({
  type: int,
  zxid: long,
  data: buffer,
});
const learnerInfo = record({ sid: long, protocolVersion: int, configVersion: long });
const requestHead = record({ session: id64, cxid: int, code: int });
const touch = record({ session: id64, timeoutMs: int });
const answer = record({ session: id64, valid: boolean });

const HEAD_BYTES = 16;
const IDS_MAX = 1000;

/**
 * Returns the length of the first packet in `bytes`, or null if it is incomplete. Throws WireError if the type is
 * unknown or a field exceeds `dataMax` bytes.
 */
export function quorumPacketLength(bytes: Uint8Array, dataMax: number): number | null {
  const from = readerOfFrame(bytes);
  if (bytes.length < 4) return null;

  const type = readInt(from);
  if (!NAMES.has(type)) throw new WireError(`expected the type of a quorum packet, found ${type}`);
  if (bytes.length < HEAD_BYTES) return null;

  readLong(from);
  if (!skipBuffer(from, dataMax) || bytesLeft(from) < 4) return null;

  const count = readInt(from);
  if (count > IDS_MAX) throw new WireError(`expected at most ${IDS_MAX} ids behind a quorum packet, found ${count}`);

  for (let i = 0; i < 2 * count; i++) if (!skipBuffer(from, dataMax)) return null;
  return from.at;
}

function skipBuffer(from: Reader, max: number): boolean {
  if (bytesLeft(from) < 4) return false;
  const length = readInt(from);
  if (length < -1 || length > max) {
    throw new WireError(`byte ${from.at - 4}: a field of ${length} bytes, expected -1 to ${max}`);
  }

  if (bytesLeft(from) < length) return false;
  from.at += Math.max(0, length);
  return true;
}

/** Decodes exactly one packet. Throws WireError. */
export function decodeQuorumPacket(bytes: Uint8Array, sender: Sender): WholePacket {
  const from = readerOfFrame(bytes);
  const { type: code, zxid, data } = raw.read(from);
  const type = NAMES.get(code);
  const inner = readerOfFrame(data === null ? new Uint8Array(0) : arrayOfBytes(data));
  switch (type) {
    case undefined:
      throw new WireError(`expected the type of a quorum packet, found ${code}`);
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO': {
      const { configVersion, ...info } = learnerInfo.read(inner);
      return { type, zxid, ...info, ...(configVersion > 0 ? { configVersion } : {}) };
    }
    case 'LEADERINFO':
      return { type, zxid, protocolVersion: readInt(inner) };
    case 'ACKEPOCH':
      return { type, zxid, currentEpoch: readInt(inner) };
    case 'PING': {
      const touches = [];
      while (bytesLeft(inner) > 0) touches.push(touch.read(inner));
      return { type, zxid, touches };
    }
    case 'REVALIDATE': {
      const said =
        sender === 'learner' ? { ...touch.read(inner), valid: false } : { ...answer.read(inner), timeoutMs: 0 };
      return { type, zxid: -1, connection: NO_CONNECTION, ...said };
    }
    case 'REQUEST':
      return { type, zxid: -1, request: readRequest(inner, ids.read(from)) };
    case 'PROPOSAL':
    case 'INFORM':
      return { type, zxid, txn: decodeTxn(inner.bytes) };
    case 'COMMITANDACTIVATE':
      return { type, zxid, leader: readLong(inner) };
    case 'INFORMANDACTIVATE': {
      const leader = readLong(inner);
      return { type, zxid, leader, txn: decodeTxn(inner.bytes.subarray(inner.at)) };
    }
    case 'NEWLEADER':
      return data === null ? { type, zxid } : { type, zxid, config: readConfigText(utf8OfBytes(data)) };
    case 'UPTODATE':
      return { type, zxid: -1 };
    case 'SYNC':
      return { type, zxid: 0 };
    default:
      return { type, zxid };
  }
}

function readRequest(from: Reader, authInfo: readonly Id[]): ServerRequest {
  const { session, cxid, code } = requestHead.read(from);
  const operation = readOperation(from, code) ?? ({ op: 'unknown', code } as const);
  return {
    type: 'request',
    session,
    cxid,
    operation,
    authInfo,
    connection: NO_CONNECTION,
    origin: NO_CONNECTION,
    owner: null,
    exception: 'OK',
  };
}

export function encodeQuorumPacket(packet: WholePacket, sender: Sender): Uint8Array {
  const { type, zxid } = packet;
  const data = dataOf(packet, sender);
  return bare((to) => {
    raw.write(to, { type: TYPES[type], zxid, data: data === null ? null : bytesOfArray(data) });
    if (type === 'REQUEST') ids.write(to, requestOf(packet.request).authInfo);
    else int.write(to, -1);
  });
}

function dataOf(packet: WholePacket, sender: Sender): Uint8Array | null {
  switch (packet.type) {
    case 'PROPOSAL':
    case 'INFORM':
      return encodeTxn(packet.txn);
    case 'COMMITANDACTIVATE':
      return bare((to) => long.write(to, packet.leader));
    case 'INFORMANDACTIVATE':
      return Uint8Array.from([...bare((to) => long.write(to, packet.leader)), ...encodeTxn(packet.txn)]);
    case 'LEADERINFO':
      return bare((to) => int.write(to, packet.protocolVersion));
    case 'ACKEPOCH':
      return bare((to) => int.write(to, packet.currentEpoch));
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return bare((to) => learnerInfo.write(to, { ...packet, configVersion: packet.configVersion ?? 0 }));
    case 'REVALIDATE':
      return bare((to) => (sender === 'leader' ? answer.write(to, packet) : touch.write(to, packet)));
    case 'NEWLEADER':
      return packet.config === undefined ? null : arrayOfBytes(bytesOfUtf8(configText(packet.config)));
    case 'PING':
      // A learner sends an empty list as an empty buffer. On null the leader would close the connection.
      return sender === 'leader' ? null : bare((to) => packet.touches.forEach((each) => touch.write(to, each)));
    case 'REQUEST': {
      const { session, cxid, operation } = requestOf(packet.request);
      return bare((to) => {
        requestHead.write(to, { session, cxid, code: codeOf(operation) });
        writeOperation(to, operation);
      });
    }
    default:
      return null;
  }
}

/** Returns the bytes that `write` produces, without a length in front. */
function bare(write: (to: Writer) => void): Uint8Array {
  const to = makeFrame('server');
  write(to);
  return frameOf(to).subarray(4);
}
