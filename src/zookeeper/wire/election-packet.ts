/*
 * Encodes and decodes packets of the election port (QuorumCnxManager, FastLeaderElection). The server that connects first identifies itself, in a
 * message without a length. Notifications follow as frames.
 */
import { bytesOfUtf8, utf8OfBytes } from '../../base/bytes.ts';
import { readConfigText } from '../server/config/config-text.ts';
import type { ElectionPacket, InitialMessage, Notification, ServerState } from '../zab/packet.ts';
import { configText } from '../zab/quorum-config.ts';
import { LONG_MIN_VALUE } from '../zab/vote.ts';
import { buffer, int, long, record, type Codec } from './codec.ts';
import { bytesLeft, readerOfFrame, WireError } from './reader.ts';
import { frameOf, makeFrame, writeInt } from './writer.ts';

/** QuorumCnxManager.PROTOCOL_VERSION_V1. Version 2 is one higher and allows several addresses. */
const PROTOCOL_VERSION = -65536;
/** Notification.CURRENTVERSION. */
const NOTIFICATION_VERSION = 2;
/** InitialMessage.MAX_BUFFER_LENGTH, in bytes. */
const ADDRESS_MAX = 4096;
const STATES: readonly ServerState[] = ['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING'];

/** A long that may be Long.MIN_VALUE, which stands for a missing vote. It is not a safe integer. */
const voteLong: Codec<number> = {
  read: long.read,
  write: (to, value) => {
    if (value !== LONG_MIN_VALUE) return long.write(to, value);
    writeInt(to, 0x8000_0000);
    writeInt(to, 0);
  },
};

const initial = record({ version: long, sid: long, address: buffer });
const vote = record({ state: int, leader: voteLong, zxid: voteLong, electionEpoch: long, peerEpoch: voteLong });
/** Additional fields since 3.5. */
const details = record({ version: int, config: buffer });

/**
 * Encodes a packet. `own` adds what the packet does not contain: the sender's election address and the text of its
 * configuration.
 */
export function encodeElectionPacket(
  packet: ElectionPacket,
  own: { readonly address: string; readonly config: string },
): Uint8Array {
  const to = makeFrame('server');
  if (packet.type === 'INITIAL') {
    initial.write(to, { version: PROTOCOL_VERSION, sid: packet.sid, address: bytesOfUtf8(own.address) });
    return frameOf(to).subarray(4);
  }

  vote.write(to, { ...packet, state: STATES.indexOf(packet.state) });
  const config = packet.config === undefined ? own.config : configText(packet.config);
  details.write(to, { version: NOTIFICATION_VERSION, config: bytesOfUtf8(config) });
  return frameOf(to);
}

/** Decodes the first message of a connection and returns its length. Null if it is incomplete. Throws WireError. */
export function takeInitial(bytes: Uint8Array): { readonly packet: InitialMessage; readonly length: number } | null {
  const from = readerOfFrame(bytes);
  if (bytes.length < 8) return null;

  const version = long.read(from);
  if (version !== PROTOCOL_VERSION && version !== PROTOCOL_VERSION + 1) {
    throw new WireError(`expected protocol version ${PROTOCOL_VERSION} of an election port, found ${version}`);
  }

  if (bytes.length < 20) return null;
  const sid = long.read(from);
  const length = int.read(from);
  if (length < 0 || length > ADDRESS_MAX) {
    throw new WireError(`expected an address of at most ${ADDRESS_MAX} bytes, found ${length}`);
  }

  return bytesLeft(from) < length ? null : { packet: { type: 'INITIAL', sid }, length: from.at + length };
}

/** Decodes a notification. `body` is a frame without its length. Throws WireError. */
export function decodeNotification(body: Uint8Array): Notification {
  const from = readerOfFrame(body);
  const { state: number, ...operands } = vote.read(from);
  const state = STATES[number];
  if (state === undefined) throw new WireError(`expected a server's state from 0 to 3, found ${number}`);

  const { config } = bytesLeft(from) > 0 ? details.read(from) : { config: null };
  const known = config === null ? null : readConfigText(utf8OfBytes(config));

  // The model omits the configuration if the membership has never changed.
  return {
    type: 'NOTIFICATION',
    state,
    ...operands,
    ...(known === null || known.version === 0 ? {} : { config: known }),
  };
}
