/**
 * Client for the Java Debug Wire Protocol, which every JVM supports. It stops threads at the beginning or end of a
 * method, reads or sets a number there, and suspends threads by name. The server's code is not modified.
 */

import { createServer, type Server, type Socket } from 'node:net';
import { assert } from '../base/assert.ts';
import { findQueuePollOffsets, findReturnOffsets } from './bytecode.ts';
import { JavaHeap } from './java-heap.ts';
import {
  CLASSES_BY_SIGNATURE,
  ALL_THREADS,
  RESUME_ALL,
  FIELDS,
  METHODS,
  BYTECODES,
  OBJECT_VALUES,
  SET_OBJECT_VALUES,
  THREAD_NAME,
  SUSPEND,
  RESUME,
  FRAMES,
  SET_EVENT,
  FRAME_VALUES,
  byte,
  id,
  int,
  JdwpError,
  pack,
  signatureOf,
  text,
  type Command,
  type Reader,
} from './jdwp-packet.ts';

const HANDSHAKE = 'JDWP-Handshake';
const HEADER_BYTES = 11;
const REPLY = 0x80;

/** Event kinds, and the suspend policy that stops only the event's own thread. */
const BREAKPOINT = 2;
const CLASS_PREPARE = 8;
const EVENT_THREAD = 1;

/**
 * A number to read at a breakpoint: an argument of the method, or a field of an argument. Slot 0 is `this`. A long
 * argument takes two slots.
 */
export interface BreakpointArgument {
  readonly slot: number;
  /** Field of the object in the slot; or the type of the argument, if that is a number itself. */
  readonly field: { readonly className: string; readonly name: string } | 'long' | 'flag';
}

export interface Breakpoint {
  readonly className: string;
  readonly method: string;
  /** JVM signature of the method; needed only if the method is overloaded. */
  readonly signature?: string;
  /** `end` stops at each return instruction, and `poll` at each timed poll of a queue. */
  readonly at: 'begin' | 'end' | 'poll';
  readonly reads?: BreakpointArgument;
  /** An int field of `this` to set at the breakpoint, unless `value` returns null. */
  readonly sets?: { readonly field: string; readonly value: () => number | null };
}

/** A thread that is suspended at a breakpoint. */
export interface SuspendedThread<S extends Breakpoint> {
  readonly stop: S;
  readonly thread: bigint;
  /** Number that was read at the breakpoint; -1 if the breakpoint reads none. */
  readonly value: number;
}

/** Listens for JVMs that connect to this debugger. One is connected at a time, and any other connection is closed. */
export class JavaDebugger<S extends Breakpoint> {
  readonly #listener: Server;
  readonly #stops: readonly S[];
  readonly #onStopped: (stopped: SuspendedThread<S>) => void;
  readonly #sockets = new Set<Socket>();
  #vm: VirtualMachine<S> | null = null;

  private constructor(listener: Server, stops: readonly S[], onStopped: (stopped: SuspendedThread<S>) => void) {
    this.#listener = listener;
    this.#stops = stops;
    this.#onStopped = onStopped;
    listener.on('connection', (socket) => this.#greet(socket));
  }

  /**
   * A connection counts as the JVM only once it has echoed the handshake, so that a port scan or a health check can't
   * take its place.
   */
  #greet(socket: Socket): void {
    this.#sockets.add(socket);
    socket.once('close', () => this.#sockets.delete(socket));
    socket.on('error', () => socket.destroy()); // expected when the process ends
    if (this.#vm?.isConnected === true) return void socket.destroy();

    let answer = Buffer.alloc(0);
    const onData = (chunk: Buffer): void => {
      answer = Buffer.concat([answer, chunk]);
      if (answer.length < HANDSHAKE.length) return;

      socket.off('data', onData);
      if (answer.toString('latin1', 0, HANDSHAKE.length) !== HANDSHAKE || this.#vm?.isConnected === true) {
        return void socket.destroy();
      }

      this.#vm?.close();
      this.#vm = new VirtualMachine(socket, answer.subarray(HANDSHAKE.length), this.#stops, this.#onStopped);
    };

    socket.setNoDelay(true).on('data', onData).write(HANDSHAKE);
  }

  static async open<S extends Breakpoint>(
    stops: readonly S[],
    onStopped: (stopped: SuspendedThread<S>) => void,
  ): Promise<JavaDebugger<S>> {
    const listener = createServer();
    await new Promise<void>((resolve, reject) => listener.once('error', reject).listen(0, '127.0.0.1', resolve));
    return new JavaDebugger(listener, stops, onStopped);
  }

  /**
   * Command-line option for the JVM. It makes the JVM connect before it runs any code, and wait until the breakpoints
   * are set.
   */
  get javaOption(): string {
    const address = this.#listener.address();
    assert(address !== null && typeof address === 'object', 'the debugger listens');
    return `-agentlib:jdwp=transport=dt_socket,server=n,suspend=y,address=127.0.0.1:${address.port}`;
  }

  /** Whether a command is waiting for the JVM's reply. */
  get isBusy(): boolean {
    return this.#vm?.isBusy === true;
  }

  resume(thread: bigint): void {
    this.#vm?.resume(thread);
  }

  /** Disconnects from a JVM that has been killed, so that its last events aren't taken for those of the next one. */
  detach(): void {
    this.#vm?.close();
    this.#vm = null;
  }

  /** Suspends all threads whose name begins with `name`, and adds their ids to `held`. */
  async hold(name: string, held: Set<bigint>): Promise<void> {
    await this.#vm?.hold(name, held);
  }

  /** The objects of the connected JVM; null if there is none. */
  heap(): JavaHeap | null {
    return this.#vm?.isConnected === true ? this.#vm.heap() : null;
  }

  close(): void {
    this.#vm?.close();
    for (const socket of this.#sockets) socket.destroy();
    this.#listener.close();
  }
}

class VirtualMachine<S extends Breakpoint> {
  readonly #socket: Socket;
  readonly #answers = new Map<number, (answer: Reader | null) => void>();
  readonly #requests = new Map<number, (event: Reader) => void>();
  /** Events that arrived before the reply that gives their request ID. Both can arrive in one chunk. */
  readonly #early = new Map<number, Reader[]>();
  readonly #fields = new Map<string, bigint>();
  readonly #stops: readonly S[];
  readonly #onStopped: (stopped: SuspendedThread<S>) => void;
  #unread: Buffer;
  #next = 1;

  /** `unread` holds what arrived after the handshake. */
  constructor(socket: Socket, unread: Buffer, stops: readonly S[], onStopped: (stopped: SuspendedThread<S>) => void) {
    this.#socket = socket;
    this.#unread = unread;
    this.#onStopped = onStopped;
    this.#stops = stops;
    socket.on('data', (chunk: Buffer) => this.#take(chunk));
    void this.#begin();
  }

  get isConnected(): boolean {
    return this.#socket.readable;
  }

  get isBusy(): boolean {
    return this.isConnected && this.#answers.size > 0;
  }

  async #begin(): Promise<void> {
    const classNames = [...new Set(this.#stops.map(({ className }) => className))];
    for (const name of classNames) {
      await this.#awaitClass(
        name,
        this.#stops.filter(({ className }) => className === name),
      );
    }
    await this.#ask(RESUME_ALL);
  }

  #take(chunk: Buffer): void {
    this.#unread = Buffer.concat([this.#unread, chunk]);
    while (this.#unread.length >= HEADER_BYTES && this.#unread.length >= this.#unread.readInt32BE(0)) {
      const bytes = this.#unread.subarray(0, this.#unread.readInt32BE(0));
      this.#unread = this.#unread.subarray(bytes.length);
      if (bytes[8] !== REPLY) this.#onEvents({ bytes, at: HEADER_BYTES });
      else {
        const number = bytes.readInt32BE(4);
        const answer = this.#answers.get(number);
        this.#answers.delete(number);
        answer?.(bytes.readInt16BE(9) === 0 ? { bytes, at: HEADER_BYTES } : null);
      }
    }
  }

  /** Handles an event packet. All requests of this file produce packets with a single event. */
  #onEvents(from: Reader): void {
    byte(from);
    if (int(from) === 0) return;

    byte(from);
    const request = int(from);
    const listener = this.#requests.get(request);
    if (listener === undefined) this.#early.getOrInsert(request, []).push(from);
    else listener(from);
  }

  #expect(request: number, listener: (event: Reader) => void): void {
    this.#requests.set(request, listener);
    for (const event of this.#early.get(request) ?? []) listener(event);
    this.#early.delete(request);
  }

  #ask([set, command]: Command, data: Uint8Array = Buffer.alloc(0)): Promise<Reader> {
    const number = this.#next;
    this.#next += 1;
    if (!this.#socket.destroyed) {
      this.#socket.write(Buffer.concat([pack(HEADER_BYTES + data.length, number, [0, set, command]), data]));
    }
    return new Promise((resolve, reject) =>
      this.#answers.set(number, (answer) => {
        if (answer === null) reject(new JdwpError(`the JVM refused debugger command ${set}.${command}`));
        else resolve(answer);
      }),
    );
  }

  /**
   * Sets a class's breakpoints as soon as it is loaded. The loading thread waits until they are set. Some classes of
   * the Java library are already loaded when the JVM connects.
   */
  async #awaitClass(className: string, stops: readonly S[]): Promise<void> {
    const loaded = await this.#ask(CLASSES_BY_SIGNATURE, pack(signatureOf(className)));
    if (int(loaded) > 0) {
      const tag = byte(loaded);
      return this.#setStops(tag, id(loaded), stops);
    }
    const request = int(await this.#ask(SET_EVENT, pack([CLASS_PREPARE, EVENT_THREAD], 1, [5], className)));
    this.#expect(request, (event) => {
      const thread = id(event);
      const tag = byte(event);
      void this.#setStops(tag, id(event), stops).then(() => this.resume(thread));
    });
  }

  async #setStops(tag: number, type: bigint, stops: readonly S[]): Promise<void> {
    const methods = await this.#ask(METHODS, pack(type));
    for (let left = int(methods); left > 0; left--) {
      const method = id(methods);
      const name = text(methods);
      const signature = text(methods);
      int(methods);
      for (const stop of stops) {
        if (stop.method === name && (stop.signature ?? signature) === signature) {
          await this.#setStop(tag, type, method, stop);
        }
      }
    }
  }

  async #setStop(tag: number, type: bigint, method: bigint, stop: S): Promise<void> {
    for (const offset of stop.at === 'begin' ? [0] : await this.#offsetsOf(type, method, stop.at)) {
      const request = int(
        await this.#ask(SET_EVENT, pack([BREAKPOINT, EVENT_THREAD], 1, [7, tag], type, method, BigInt(offset))),
      );
      this.#expect(request, (event) => {
        const thread = id(event);
        void this.#set(thread, stop)
          .then(() => this.#read(thread, stop.reads))
          .then((value) => this.#onStopped({ stop, thread, value }));
      });
    }
  }

  async #offsetsOf(type: bigint, method: bigint, at: 'end' | 'poll'): Promise<number[]> {
    const code = await this.#ask(BYTECODES, pack(type, method));
    int(code);
    return (at === 'end' ? findReturnOffsets : findQueuePollOffsets)(code.bytes.subarray(code.at));
  }

  /**
   * Reads a number at a breakpoint. Returns -1 if the breakpoint reads none, or if the JVM has already discarded the
   * variable.
   */
  async #read(thread: bigint, argument: BreakpointArgument | undefined): Promise<number> {
    if (argument === undefined) return -1;
    try {
      return await this.#readAt(thread, argument);
    } catch (error) {
      if (!(error instanceof JdwpError)) throw error;
      return -1;
    }
  }

  async #set(thread: bigint, { className, sets }: S): Promise<void> {
    const value = sets?.value() ?? null;
    if (sets === undefined || value === null) return;
    try {
      const self = id(await this.#slotOf(thread, 0, 'L'));
      await this.#ask(SET_OBJECT_VALUES, pack(self, 1, await this.#fieldOf({ className, name: sets.field }), value));
    } catch (error) {
      // The thread is ending.
      if (!(error instanceof JdwpError)) throw error;
    }
  }

  /**
   * Returns a reader at the value of a local variable in the thread's top frame. `tag` is the JVM's letter for its
   * type.
   */
  async #slotOf(thread: bigint, slot: number, tag: string): Promise<Reader> {
    const frames = await this.#ask(FRAMES, pack(thread, 0, 1));
    int(frames);
    const values = await this.#ask(FRAME_VALUES, pack(thread, id(frames), 1, slot, [tag.charCodeAt(0)]));
    int(values);
    byte(values);
    return values;
  }

  async #readAt(thread: bigint, { slot, field }: BreakpointArgument): Promise<number> {
    const values = await this.#slotOf(thread, slot, field === 'long' ? 'J' : field === 'flag' ? 'Z' : 'L');
    if (field === 'flag') return byte(values);

    const value = id(values);
    if (field === 'long') return Number(BigInt.asIntN(64, value));

    const fields = await this.#ask(OBJECT_VALUES, pack(value, 1, await this.#fieldOf(field)));
    int(fields);
    return byte(fields) === 'I'.charCodeAt(0) ? int(fields) : Number(BigInt.asIntN(64, id(fields)));
  }

  async #fieldOf({ className, name }: Exclude<BreakpointArgument['field'], string>): Promise<bigint> {
    const known = this.#fields.get(`${className}.${name}`);
    if (known !== undefined) return known;

    const classes = await this.#ask(CLASSES_BY_SIGNATURE, pack(signatureOf(className)));
    int(classes);
    byte(classes);
    const fields = await this.#ask(FIELDS, pack(id(classes)));
    for (let left = int(fields); left > 0; left--) {
      const field = id(fields);
      this.#fields.set(`${className}.${text(fields)}`, field);
      text(fields);
      int(fields);
    }

    const found = this.#fields.get(`${className}.${name}`);
    assert(found !== undefined, () => `${className} has no field ${name}`);
    return found;
  }

  /** Resumes a thread. An error is ignored, because the thread may have ended. */
  resume(thread: bigint): void {
    this.#ask(RESUME, pack(thread)).catch(() => undefined);
  }

  async hold(name: string, held: Set<bigint>): Promise<void> {
    const all = await this.#ask(ALL_THREADS);
    const threads = Array.from({ length: int(all) }, () => id(all));
    for (const thread of threads) if (await this.#holdIf(thread, name)) held.add(thread);
  }

  /** Suspends the thread if its name begins with `name`. Returns false otherwise, or if the thread has ended. */
  async #holdIf(thread: bigint, name: string): Promise<boolean> {
    try {
      if (!text(await this.#ask(THREAD_NAME, pack(thread))).startsWith(name)) return false;
      await this.#ask(SUSPEND, pack(thread));
      return true;
    } catch (error) {
      if (!(error instanceof JdwpError)) throw error;
      return false;
    }
  }

  heap(): JavaHeap {
    return new JavaHeap((command, data) => this.#ask(command, data));
  }

  close(): void {
    this.#socket.destroy();
  }
}
