/**
 * Encodes and decodes the bytes between a real server and the simulated nodes, with one protocol for each port. Throws
 * a WireError for bytes that cannot begin a packet.
 */

import type { Item } from '../base/step.ts';
import { restoreCredentials } from '../gateway/secure/credentials.ts';
import { NO_CONNECTION } from '../zookeeper/server/processors/request.ts';
import { CLIENT_PORT, type ClientPacket } from '../zookeeper/server/protocol.ts';
import { encodeClientPacket } from '../zookeeper/wire/client-packet.ts';
import { decodeNotification, encodeElectionPacket, takeInitial } from '../zookeeper/wire/election-packet.ts';
import { JUTE_MAXBUFFER, makeFramer, piecesOf, type Framer } from '../zookeeper/wire/framer.ts';
import type { OperationName } from '../zookeeper/wire/numbers.ts';
import {
  decodeQuorumPacket,
  encodeQuorumPacket,
  quorumPacketLength,
  type Sender,
} from '../zookeeper/wire/quorum-packet.ts';
import { readerOfFrame, readInt, WireError } from '../zookeeper/wire/reader.ts';
import { decodeConnected, decodeServerPacket } from '../zookeeper/wire/server-packet.ts';
import { decodeSnapshotStream, encodeSnapshotStream, snapshotStreamLength } from '../zookeeper/wire/snapshot-stream.ts';
import { ELECTION_PORT, type ElectionPacket, type QuorumPacket } from '../zookeeper/zab/packet.ts';

export interface PacketCodec {
  /** Adds bytes from the real server. Returns the packets that are complete now. */
  readonly receive: (chunk: Uint8Array) => readonly Item[];
  /** Encodes a packet for the real server. Returns null if the packet is buffered, to be sent together with later ones. */
  readonly say: (packet: Item) => Uint8Array | null;
}

export interface PacketCodecOptions {
  readonly port: string;
  readonly isOpenedByReal: boolean;
  /** Election address and quorum configuration that the simulated server announces. */
  readonly own: { readonly address: string; readonly config: string };
}

export function makePacketCodec({ port, isOpenedByReal, own }: PacketCodecOptions): PacketCodec {
  if (port === CLIENT_PORT) return new ClientCodec();
  return port === ELECTION_PORT
    ? new ElectionCodec(own, isOpenedByReal)
    : new QuorumCodec(isOpenedByReal ? 'leader' : 'learner');
}

class ElectionCodec implements PacketCodec {
  readonly #own: PacketCodecOptions['own'];
  readonly #framer: Framer = makeFramer('client');
  #expectsInitial: boolean;
  #unread: Uint8Array = new Uint8Array(0);

  constructor(own: PacketCodecOptions['own'], expectsInitial: boolean) {
    this.#own = own;
    this.#expectsInitial = expectsInitial;
  }

  receive(chunk: Uint8Array): Item[] {
    if (!this.#expectsInitial) return splitFrames(this.#framer, chunk).map(decodeNotification);
    this.#unread = Buffer.concat([this.#unread, chunk]);
    const taken = takeInitial(this.#unread);
    if (taken === null) return [];

    this.#expectsInitial = false;
    return [taken.packet, ...this.receive(this.#unread.subarray(taken.length))];
  }

  say(packet: Item): Uint8Array {
    return encodeElectionPacket(packet as ElectionPacket, this.#own);
  }
}

/** Maximum length of a received snapshot, in bytes. Its stream does not state a length. */
const SNAPSHOT_BYTES_MAX = 0x1000_0000;

class QuorumCodec implements PacketCodec {
  /** Role of the simulated server at the other end. */
  readonly #model: Sender;
  #unread: Buffer = Buffer.alloc(0);
  #isSnapshotNext = false;
  /** Number of unread bytes already searched for the end of the snapshot. */
  #searched = 0;
  /**
   * Parts of a snapshot that a simulated leader sends. They wait for the last part, because the stream begins with the
   * ACLs of all nodes.
   */
  #pieces: Item[] = [];
  /** Connection that asked to revalidate a session, by session id. The reply on the wire names only the session. */
  readonly #asking = new Map<string, number>();

  constructor(model: Sender) {
    this.#model = model;
  }

  receive(chunk: Uint8Array): Item[] {
    this.#unread = Buffer.concat([this.#unread, chunk]);
    const packets: Item[] = [];
    for (let next = this.#take(); next !== null; next = this.#take()) packets.push(...next);
    return packets;
  }

  #take(): readonly QuorumPacket[] | null {
    if (this.#isSnapshotNext) return this.#takeSnapshot();
    const length = quorumPacketLength(this.#unread, JUTE_MAXBUFFER);
    if (length === null) return null;

    const packet = decodeQuorumPacket(
      this.#unread.subarray(0, length),
      this.#model === 'leader' ? 'learner' : 'leader',
    );

    this.#unread = this.#unread.subarray(length);
    this.#isSnapshotNext = packet.type === 'SNAP';
    return [
      packet.type === 'REVALIDATE'
        ? { ...packet, connection: this.#asking.get(packet.session) ?? NO_CONNECTION }
        : packet,
    ];
  }

  #takeSnapshot(): readonly QuorumPacket[] | null {
    const length = snapshotStreamLength(this.#unread, this.#searched);
    if (length === null) {
      if (this.#unread.length > SNAPSHOT_BYTES_MAX) {
        throw new WireError(`expected a snapshot of at most ${SNAPSHOT_BYTES_MAX} bytes`);
      }
      this.#searched = this.#unread.length;
      return null;
    }

    const pieces = decodeSnapshotStream(this.#unread.subarray(0, length)).map((record): QuorumPacket => ({
      type: 'SNAPDATA',
      record,
    }));

    this.#unread = this.#unread.subarray(length);
    this.#isSnapshotNext = false;
    this.#searched = 0;

    // A simulated leader sends one more record, its digest. Repeating the first, which is harmless, keeps the packets
    // in step with the model's.
    return [...pieces.slice(0, 1), ...pieces, { type: 'SNAPEND' }];
  }

  say(item: Item): Uint8Array | null {
    const packet = item as QuorumPacket;
    if (packet.type === 'SNAPDATA') {
      this.#pieces.push(packet.record);
      return null;
    }

    if (packet.type === 'SNAPEND') return encodeSnapshotStream(this.#pieces.splice(0));
    if (packet.type === 'REVALIDATE') this.#asking.set(packet.session, packet.connection);
    return encodeQuorumPacket(packet, this.#model);
  }
}

const REPLY_HEADER_BYTES = 16;

/** Connection of a simulated client to the real server. */
class ClientCodec implements PacketCodec {
  readonly #framer: Framer = makeFramer('client');
  #isConnected = false;
  /** Whether a four-letter word was sent. Its reply is plain text. */
  #isAskedWord = false;
  /** Operation by xid, because a reply contains only the xid. Entries stay, because all heartbeats share one xid. */
  readonly #requested = new Map<number, OperationName>();

  receive(chunk: Uint8Array): Item[] {
    if (this.#isAskedWord) return [{ type: 'TEXT', text: Buffer.from(chunk).toString('utf8') } as Item];
    return splitFrames(this.#framer, chunk).map((body) => {
      // A read-only server refuses a global session with a bare reply header
      // (ReadOnlyRequestProcessor.sendErrorResponse).
      if (!this.#isConnected && body.length !== REPLY_HEADER_BYTES) {
        this.#isConnected = true;
        return decodeConnected(body);
      }
      return decodeServerPacket(body, this.#requested.get(readInt(readerOfFrame(body))) ?? 'ping');
    });
  }

  say(item: Item): Uint8Array {
    const packet = item as ClientPacket;
    if (packet.type === 'FOUR-LETTER-WORD') this.#isAskedWord = true;
    if (packet.type === 'OP') this.#requested.set(packet.xid, packet.operation.op as OperationName);
    return encodeClientPacket(restoreCredentials(packet));
  }
}

function splitFrames(framer: Framer, chunk: Uint8Array): Uint8Array[] {
  return piecesOf(framer, chunk).map((piece) => {
    if (piece.type === 'frame') return piece.body.slice();
    throw new WireError(
      `expected a frame of at most ${framer.frameMax} bytes, found ${piece.type === 'bad-length' ? piece.length : piece.word}`,
    );
  });
}
