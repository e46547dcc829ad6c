/**
 * The simulation's end of an application's connection. The application keeps its own `net.Socket`, which reads and
 * writes here instead of over TCP.
 *
 * In this file, "near" is the application's side, and "far" is the side of the server or of another program.
 */

import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import type { ByteSocket } from '../gateway/tcp-connection.ts';
import { bindToContext, type AppProcess } from './app-process.ts';
import { VirtualTimer, type TimerHost } from './timer.ts';

/** Address that the application connects to. */
export interface SocketAddress {
  readonly host: string;
  readonly port: number;
}

type WriteCallback = (error?: Error | null) => void;

export class VirtualSocket extends EventEmitter implements ByteSocket {
  readonly remoteAddress: string;
  readonly remotePort: number;
  readonly #near: Socket;
  readonly #target: SocketAddress;
  readonly #process: AppProcess;
  readonly #inContext: (work: () => void) => void;
  /** Bytes that the application has not read yet; null marks the end of the stream. */
  readonly #unread: (Uint8Array | null)[] = [];
  /** Whether the application's socket accepts more bytes. */
  #isReading = false;
  #isPaused = false;
  /** Callback of a write that waits until the far side reads again; null if there is none. */
  #written: WriteCallback | null = null;
  #hasNearLeft = false;
  #hasFarLeft = false;

  constructor(near: Socket, target: SocketAddress, process: AppProcess, port: number, alarms: TimerHost) {
    super();
    this.#near = near;
    this.#target = target;
    this.#process = process;
    this.#inContext = bindToContext((work) => work());
    this.remoteAddress = process.name;
    this.remotePort = port;
    process.connections.add(this);
    this.#connectNear(alarms);
  }

  /** Replaces the methods of the application's socket that would use a TCP handle. */
  #connectNear(alarms: TimerHost): void {
    const near = this.#near;
    const idle = new IdleTimer(near, this.#process, alarms);
    const write = (data: Uint8Array | string, encoding: BufferEncoding, done: WriteCallback): void => {
      idle.refresh();
      this.emit('data', typeof data === 'string' ? Buffer.from(data, encoding) : data);
      if (this.#isPaused) this.#written = done;
      else done();
    };

    Object.assign(near, {
      connecting: true,
      _read: () => {
        this.#isReading = true;
        this.#give();
      },
      _write: (data: Uint8Array | string, encoding: BufferEncoding, done: WriteCallback) => {
        if (near.connecting) near.once('connect', () => write(data, encoding, done));
        else write(data, encoding, done);
      },
      _writev: null,
      _final: (done: WriteCallback) => {
        this.emit('end');
        done();
      },
      _destroy: (error: Error | null, done: WriteCallback) => {
        Object.assign(near, { connecting: false });
        idle.set(0);
        this.#leave();
        done(error);
        process.nextTick(() => near.emit('close', error !== null));
      },
      setTimeout: (ms: number, onTimeout?: () => void) => {
        idle.set(ms);
        if (onTimeout !== undefined && ms > 0) near.once('timeout', onTimeout);
        else if (onTimeout !== undefined) near.removeListener('timeout', onTimeout);
        return near;
      },
      ref: () => near,
      unref: () => near,
    });

    this.on('given', () => idle.refresh());
    const { host, port } = this.#target;
    const addresses = {
      remoteAddress: host,
      remotePort: port,
      localAddress: this.remoteAddress,
      localPort: this.remotePort,
    };

    for (const [name, value] of Object.entries(addresses)) {
      Object.defineProperty(near, name, { value, configurable: true });
    }
  }

  /** Runs a callback in the application's process and context. */
  #tell(work: () => void): void {
    this.#process.take(() => this.#inContext(work));
  }

  onAnswered(): void {
    this.#tell(() => {
      if (this.#near.destroyed) return;
      Object.assign(this.#near, { connecting: false });
      this.#near.emit('connect');
      this.#near.emit('ready');
      if (!this.#near.isPaused()) this.#near.read(0); // detects the end of the stream even if the application never reads
    });
  }

  get writable(): boolean {
    return !this.#hasFarLeft && !this.#hasNearLeft;
  }

  get writableLength(): number {
    return this.#unread.reduce((sum, bytes) => sum + (bytes?.length ?? 0), 0);
  }

  write(bytes: Uint8Array): void {
    this.#unread.push(bytes);
    this.#tell(() => this.#give());
  }

  #give(): void {
    if (this.#unread.length === 0) return;
    while (this.#isReading && this.#unread.length > 0 && !this.#near.destroyed) {
      const bytes = this.#unread.shift() ?? null;
      this.emit('given');
      this.#isReading = this.#near.push(bytes === null ? null : Buffer.from(bytes));
      if (bytes === null) this.#near.read(0);
    }
    if (this.#unread.length === 0) this.emit('drain');
  }

  setNoDelay(): void {
    // Does nothing, because bytes are never held back here.
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    const done = this.#written;
    this.#written = null;
    done?.();
  }

  isPaused(): boolean {
    return this.#isPaused;
  }

  /** Ends the stream after the bytes that were already written. */
  destroySoon(): void {
    this.#hasFarLeft = true;
    this.#unread.push(null);
    this.#tell(() => this.#give());
    this.#closeWithBoth();
  }

  resetAndDestroy(): void {
    this.#hasFarLeft = true;
    this.#tell(() => this.#near.destroy(this.#errorOfReset()));
    this.#closeWithBoth();
  }

  #errorOfReset(): Error {
    const { host: address, port } = this.#target;
    return this.#near.connecting
      ? systemError(`connect ECONNREFUSED ${address}:${port}`, {
          code: 'ECONNREFUSED',
          syscall: 'connect',
          address,
          port,
        })
      : systemError('read ECONNRESET', { code: 'ECONNRESET', syscall: 'read' });
  }

  destroy(): void {
    this.resetAndDestroy();
  }

  /** Closes the connection after the application's process has died. */
  abandon(): void {
    this.#leave();
  }

  #leave(): void {
    if (this.#hasNearLeft) return;
    this.#hasNearLeft = true;
    this.#process.connections.delete(this);
    this.resume();
    this.emit('end');
    this.#closeWithBoth();
  }

  #closeWithBoth(): void {
    if (this.#hasNearLeft && this.#hasFarLeft) this.emit('close');
  }
}

export function systemError(message: string, fields: Readonly<Record<string, unknown>>): Error {
  return Object.assign(new Error(message), fields);
}

/** Emits `timeout` on the socket after `ms` virtual milliseconds without a read or write. */
class IdleTimer {
  readonly #socket: Socket;
  readonly #process: AppProcess;
  readonly #alarms: TimerHost;
  #timer: VirtualTimer | null = null;

  constructor(socket: Socket, process: AppProcess, alarms: TimerHost) {
    this.#socket = socket;
    this.#process = process;
    this.#alarms = alarms;
    this.set(socket.timeout ?? 0);
  }

  set(ms: number): void {
    this.#timer?.close();
    Object.assign(this.#socket, { timeout: ms });
    this.#timer =
      ms === 0 ? null : new VirtualTimer(this.#alarms, this.#process, ms, () => this.#socket.emit('timeout'));
  }

  refresh(): void {
    this.#timer?.refresh();
  }
}
