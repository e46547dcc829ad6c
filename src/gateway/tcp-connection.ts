/**
 * TCP connection of a real client. It converts between bytes and packets and limits the amount of waiting data in both
 * directions. It contains no ZooKeeper rules.
 */

import type { ClientPacket, ServerPacket } from '../zookeeper/server/protocol.ts';
import { encodeServerPacket } from '../zookeeper/wire/server-packet.ts';
import { makePacketReader, type PacketReader } from './packet-reader.ts';
import { CredentialFilter, type CredentialRules } from './secure/credentials.ts';

/** Reading from the socket pauses when this many packets are waiting to enter the simulation. */
const INCOMING_PACKETS_MAX = 500;
/** The simulation stops delivering to a client that has this many bytes left unread. */
const UNREAD_BYTES_MAX = 1_000_000;
/**
 * Time after which a client that does not read is disconnected, in milliseconds. It gets one more second per 100 kB of
 * waiting data: a list of a million children has 15 MB.
 */
const SLOW_READER_TIMEOUT_MS = 30_000;
const BYTES_PER_MS = 100;
/** Time that a closing socket has to deliver its data before it is destroyed, in milliseconds. */
const LINGER_MS = 10_000;

/**
 * The socket functions that a connection uses. A TCP socket has them, and so does the in-process socket of a client in
 * this process.
 */
export interface ByteSocket {
  readonly writable: boolean;
  /** Number of bytes that the client has not read. */
  readonly writableLength: number;
  readonly remoteAddress?: string | undefined;
  readonly remotePort?: number | undefined;
  on(event: 'data', listener: (chunk: Uint8Array) => void): unknown;
  on(event: 'end' | 'error' | 'close' | 'drain', listener: () => void): unknown;
  setNoDelay(isOn: boolean): unknown;
  pause(): unknown;
  resume(): unknown;
  isPaused(): boolean;
  write(bytes: Uint8Array | string): unknown;
  destroy(): unknown;
  destroySoon(): void;
  resetAndDestroy(): unknown;
  /**
   * Called when the simulated server accepts the connection. TCP sockets omit it, because their clients are already
   * connected by then.
   */
  onAnswered?(): void;
}

export interface ConnectionHooks {
  readonly rules: CredentialRules;
  /** Called when this connection has input for the simulation. */
  readonly onInput: (connection: TcpConnection) => void;
  readonly onGone: (connection: TcpConnection) => void;
  readonly log: (kind: string, line: string) => void;
}

export class TcpConnection {
  readonly number: number;
  /** Node index of the server that the client connects to. */
  readonly server: number;
  readonly address: string;
  /** Application that the connection belongs to; '' if unknown. */
  app = '';
  /** Whether the simulation knows about the connection yet. */
  isOpened = false;
  /** Whether the simulated server has accepted the connection. Packets enter the simulation only after that. */
  isConnected = false;
  /** Whether the connection has ended in the simulation. */
  isOver = false;
  /** Packets that have arrived but not entered the simulation, oldest first. */
  readonly incoming: ClientPacket[] = [];
  /** How the client closed the connection; null if it did not. */
  leaving: 'eof' | 'reset' | null = null;
  /** Whether the simulation holds data for this client, because the client does not read fast enough. */
  isHeld = false;
  readonly #socket: ByteSocket;
  readonly #hooks: ConnectionHooks;
  readonly #reader: PacketReader;
  readonly #credentials: CredentialFilter;
  #outgoing: Uint8Array[] = [];
  #ending: 'eof' | 'reset' | null = null;
  #sentWord = false;
  #isAnswered = false;
  #patience: NodeJS.Timeout | null = null;

  constructor(number: number, server: number, socket: ByteSocket, frameMax: number, hooks: ConnectionHooks) {
    this.number = number;
    this.server = server;
    this.address = formatRemoteAddress(socket);
    this.#socket = socket;
    this.#hooks = hooks;
    this.#reader = makePacketReader(frameMax);
    this.#credentials = new CredentialFilter(hooks.rules, (line) => hooks.log('sasl', `${this.address} ${line}`));
    socket.setNoDelay(true);
    socket.on('data', (chunk) => this.#onData(chunk));
    socket.on('end', () => this.#onEnd());
    socket.on('error', () => this.#leave('reset'));
    socket.on('close', () => this.#onClose());
    socket.on('drain', () => this.#hooks.onInput(this));
  }

  #onData(chunk: Uint8Array): void {
    if (this.isOver) return;
    for (const packet of this.#packetsOf(chunk)) {
      if (packet.type === 'BAD-FRAME') this.#hooks.log('bad-frame', `${this.address}: ${packet.why}`);
      if (packet.type === 'FOUR-LETTER-WORD') this.#sentWord = true;
      this.incoming.push(packet);
    }
    if (this.incoming.length >= INCOMING_PACKETS_MAX) this.#socket.pause();
    if (this.incoming.length > 0) this.#hooks.onInput(this);
  }

  /** Decodes packets. If the decoder throws, only this connection ends. */
  #packetsOf(chunk: Uint8Array): readonly ClientPacket[] {
    try {
      return this.#reader.take(chunk).map((packet) => this.#credentials.conceal(packet));
    } catch (error) {
      return [
        {
          type: 'BAD-FRAME',
          why: `a bug in Zablab: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`,
        },
      ];
    }
  }

  /**
   * Handles the end of the client's data. After a four-letter word the client still waits for the reply, and the server
   * closes the connection.
   */
  #onEnd(): void {
    if (!this.#sentWord) this.#leave('eof');
  }

  #onClose(): void {
    this.#leave('reset');
    if (this.#patience !== null) clearTimeout(this.#patience);
    this.#patience = null;
    this.#hooks.onGone(this);
  }

  #leave(how: 'eof' | 'reset'): void {
    if (this.isOver || this.leaving !== null) return;
    this.leaving = how;
    this.#hooks.onInput(this);
  }

  /** Resumes reading when enough packets have entered the simulation. */
  readOn(): void {
    if (this.incoming.length < INCOMING_PACKETS_MAX / 2 && this.#socket.isPaused()) this.#socket.resume();
  }

  /** Whether too many bytes wait for the client to read them. */
  get isFull(): boolean {
    return this.#socket.writableLength > UNREAD_BYTES_MAX;
  }

  /** Queues a packet for the client. `flush` sends it. */
  receive(packet: ServerPacket): void {
    this.#outgoing.push(encodeServerPacket(this.#credentials.complete(packet)));
  }

  /** Marks the connection as ended by the simulation. With `eof`, queued data is still sent. */
  end(how: 'eof' | 'reset'): void {
    this.isOver = true;
    this.incoming.length = 0;
    this.#ending = how;
  }

  /** Sends all queued packets in one write, then closes the socket if the connection has ended. */
  flush(): void {
    if (this.isConnected && !this.#isAnswered) {
      this.#isAnswered = true;
      this.#socket.onAnswered?.();
    }
    const pieces = this.#outgoing;
    if (pieces.length > 0) {
      this.#outgoing = [];
      if (this.#socket.writable) this.#socket.write(pieces.length === 1 ? (pieces[0] ?? '') : Buffer.concat(pieces));
    }
    if (this.#ending !== null) this.#finish(this.#ending);
    else if (this.isFull && this.#patience === null) {
      const ms = SLOW_READER_TIMEOUT_MS + Math.ceil(this.#socket.writableLength / BYTES_PER_MS);
      this.#patience = setTimeout(() => this.#giveUp(ms), ms);
    } else if (!this.isFull && this.#patience !== null) {
      clearTimeout(this.#patience);
      this.#patience = null;
    }
  }

  #finish(how: 'eof' | 'reset'): void {
    this.#ending = null;
    if (how === 'reset' && this.#socket.writableLength === 0) {
      this.#socket.resetAndDestroy();
      return;
    }

    this.#socket.resume(); // a paused socket never reports its end
    this.#socket.destroySoon();
    if (this.#patience !== null) clearTimeout(this.#patience);
    this.#patience = setTimeout(() => this.#socket.destroy(), LINGER_MS);
  }

  #giveUp(ms: number): void {
    this.#patience = null;
    if (!this.isFull) return;
    this.#hooks.log(
      'slow',
      `${this.address} reads too slowly, so its connection was closed with ${this.#socket.writableLength} bytes unsent after ${Math.round(ms / 1000)} s`,
    );
    this.destroy();
  }

  /** Closes the socket at once. The simulation learns of it through the close event. */
  destroy(): void {
    this.#socket.destroy();
  }
}

/** Returns the client's address, such as `127.0.0.1:54321`, without the prefix of IPv6 sockets. */
export function formatRemoteAddress({ remoteAddress = '', remotePort = 0 }: ByteSocket): string {
  return `${remoteAddress.replace(/^::ffff:/, '')}:${remotePort}`;
}
