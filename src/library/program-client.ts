/** The client object that programs use: calls return promises, and watches are callbacks. */

import type { EventNote } from '../actions/note.ts';
import { own } from '../base/parts.ts';
import { clientRefAt } from '../ensemble/memory.ts';
import { clientView } from '../ensemble/views.ts';
import { isUp } from '../kernel/node.ts';
import { DEFAULT_CALL_TIMEOUT_MS } from '../programs/calls.ts';
import type { ConnectionState, WarningCause } from '../programs/program.ts';
import { mergeReport } from '../programs/state.ts';
import { describeProgramWarning } from '../text/narration/programs.ts';
import { NO_SESSION } from '../zookeeper/server/protocol.ts';
import type { CallHandler } from './client-calls.ts';
import { checkDurationArgument, checkFunctionArgument, checkWorkloadName, parseReport } from './client/arguments.ts';
import { findRequestWarning, findWrongNumber } from './client/mistakes.ts';
import { makeRandom } from './client/random.ts';
import { REQUESTS, ZooKeeperError, type ClientRequest } from './client/requests.ts';
import { Watchers } from './client/watchers.ts';
import { rememberFailedCall } from './failed-call.ts';
import type { ProgramRuntime } from './runtime.ts';
import type { Client, CreateOptions, Data, MultiResult, MultiStep, Stat, Watcher } from './simulate-types.d.ts';

/** Maps ZooKeeper's client states to the simpler connection states that kazoo, the Python client, uses. */
const STATES: Readonly<Record<Client['state'], ConnectionState>> = {
  CONNECTED: 'connected',
  CONNECTING: 'suspended',
  CLOSED: 'lost',
  AUTH_FAILED: 'lost',
};

export class ProgramClient implements Client {
  readonly name: string;
  readonly node: number;
  readonly random: () => number;
  readonly #runtime: ProgramRuntime;
  readonly #watchers = new Watchers<Watcher>();
  #listeners: ((state: ConnectionState) => void)[] = [];
  #awaitingSessionEnd: (() => void)[] = [];
  /** Whether `open` was called, and the client's thread hasn't yet replaced the old session. */
  #isOpening = false;
  /** Whether `close` was called since the last `open`. */
  #isClosing = false;
  readonly #programs: (() => unknown)[] = [];

  constructor(runtime: ProgramRuntime, name: string, node: number) {
    this.#runtime = runtime;
    this.name = name;
    this.node = node;
    this.random = makeRandom(`${runtime.run.seed} ${name}`);

    // Programs may destructure their client.
    for (const [key, member] of Object.entries(Object.getOwnPropertyDescriptors(ProgramClient.prototype))) {
      if (key !== 'constructor' && typeof member.value === 'function') {
        Object.defineProperty(this, key, { ...member, value: (member.value as () => unknown).bind(this) });
      }
    }
  }

  get state(): Client['state'] {
    if (this.#isOpening) return 'CONNECTING';
    return clientView(this.#runtime.ensemble, this.node).state as Client['state'];
  }

  get session(): string {
    return this.#isOpening ? NO_SESSION : clientView(this.#runtime.ensemble, this.node).session;
  }

  get now(): number {
    return this.#runtime.now / 1000;
  }

  /** Programs from before `now` existed may keep their own value there. */
  set now(value: number) {
    Object.defineProperty(this, 'now', { value, writable: true, enumerable: true, configurable: true });
  }

  create(path: string, data?: Data, options?: CreateOptions): Promise<string> {
    return this.#ask(() => REQUESTS.create(path, data, options));
  }

  get(path: string, watch?: Watcher): ReturnType<Client['get']> {
    return this.#ask(() => REQUESTS.get(path, watch), watch);
  }

  exists(path: string, watch?: Watcher): Promise<Stat | null> {
    return this.#ask(() => REQUESTS.exists(path, watch), watch);
  }

  children(path: string, watch?: Watcher): Promise<readonly string[]> {
    return this.#ask(() => REQUESTS.children(path, watch), watch);
  }

  set(path: string, data: Data, version?: number): Promise<Stat> {
    return this.#ask(() => REQUESTS.set(path, data, version));
  }

  delete(path: string, version?: number): Promise<void> {
    return this.#ask(() => REQUESTS.delete(path, version));
  }

  sync(path: string): Promise<void> {
    return this.#ask(() => REQUESTS.sync(path));
  }

  multi(steps: readonly MultiStep[]): Promise<readonly MultiResult[]> {
    return this.#ask(() => REQUESTS.multi(steps));
  }

  command(line: string): Promise<string> {
    return this.#ask(() => REQUESTS.command(line));
  }

  close(): Promise<void> {
    this.#isClosing = true;
    return this.#ask(REQUESTS.close);
  }

  open(): void {
    if (this.state === 'CONNECTING' && this.session === NO_SESSION && !this.#isClosing) return;
    this.#runtime.heldRequests.flush(this.node);
    this.#endSession();
    this.#isClosing = false;
    this.#isOpening = isUp(this.#runtime.ensemble.world, this.node);
    this.#runtime.enter({ type: 'open-client', node: this.node });
  }

  onState(listener: (state: ConnectionState) => void): void {
    this.#listeners.push(listener);
  }

  sessionEnd(): Promise<void> {
    if (STATES[this.state] === 'lost') return Promise.resolve();
    return new Promise((resolve) => void this.#awaitingSessionEnd.push(resolve));
  }

  sleep(ms: number): Promise<void> {
    return this.#runtime.sleep(ms, this.node);
  }

  program<Options>(main: (client: Client, options: Options) => unknown, options?: Options): void {
    checkFunctionArgument('program', main);
    // `length` doesn't count a parameter with a default value, which keeps that value.
    const start = (): unknown => main(this, (options ?? (main.length < 2 ? undefined : {})) as Options);

    this.#programs.push(start);
    this.#runtime.clientsWithPrograms.add(this.name);
    this.#spawn(start);
  }

  spawn(work: () => unknown): void {
    checkFunctionArgument('spawn', work);
    this.#spawn(work);
  }

  #spawn(work: () => unknown): void {
    this.#runtime.begin(this.name, async () => {
      await work();
    });
  }

  report(values: Readonly<Record<string, unknown>>): void {
    const { world } = this.#runtime.ensemble;
    const client = own(world.parts, clientRefAt(world, this.node));
    client.report = mergeReport(client.report, parseReport(values));
  }

  assert(holds: unknown, message = 'assertion failed'): void {
    if (typeof holds === 'function' || holds instanceof Promise) {
      throw new TypeError('assert: the condition must be a value, not a function or a Promise');
    }
    if (!holds) this.#runtime.failAssertion(this.name, message);
  }

  async call<Reply>(name: string, message?: unknown, timeoutMs = DEFAULT_CALL_TIMEOUT_MS): Promise<Reply> {
    checkDurationArgument('call', timeoutMs);
    return this.#runtime.calls.call(this, String(name), message, Math.max(1, Math.round(timeoutMs * 1000)));
  }

  onCall(handler: CallHandler): void {
    checkFunctionArgument('onCall', handler);
    this.#runtime.calls.handlers.set(this.node, handler);
  }

  /** A test has no table of measurements, so this only runs the work. */
  async measure<T>(name: string, work: () => T | Promise<T>): Promise<T> {
    checkWorkloadName(name);
    checkFunctionArgument('measure', work);
    try {
      return await work();
    } catch (error) {
      if (error instanceof TypeError || error instanceof ReferenceError) {
        this.#warn('measure', String(error), error.stack);
      }
      throw error;
    }
  }

  /** Called when the process has restarted. Forgets watches and listeners, and starts the programs again. */
  restart(): void {
    this.#watchers.clear();
    this.#isClosing = false;
    this.#listeners = [];
    this.#awaitingSessionEnd = [];
    for (const start of this.#programs) this.#spawn(start);
  }

  onNote(note: EventNote): void {
    if (note.type === 'client-state') {
      const state = STATES[note.state];
      if (note.why === 'opened') this.#isOpening = false;
      if (state === 'lost') this.#watchers.clear();
      if (state === 'lost' && !this.#isOpening) this.#endSession();
      for (const listener of this.#listeners) listener(state);
    } else if (note.type === 'client-event') {
      for (const watcher of this.#watchers.take(note.path, note.consumed)) {
        checkFunctionArgument(`the watcher of ${note.path}`, watcher);
        watcher({ type: note.event, path: note.path });
      }
    }
  }

  #warn(cause: WarningCause, message: string, stack = ''): void {
    const [, file, line] = /([^/\\\s(]+):(\d+):\d+\)?$/m.exec(stack) ?? [];
    const place = file === undefined ? null : { file, line: Number(line) };
    this.#runtime.warnings.add(`${this.name} ${describeProgramWarning({ cause, message, place })}`);
  }

  #endSession(): void {
    for (const resolve of this.#awaitingSessionEnd.splice(0)) resolve();
  }

  /** `build` runs here, so that an invalid argument rejects the promise. */
  async #ask<T>(build: () => ClientRequest<T>, watcher?: Watcher): Promise<T> {
    const request = build();
    const { operation, decode } = request;
    const mistake = findWrongNumber(operation);
    const warning = mistake ?? findRequestWarning(request);
    if (warning !== undefined) this.#warn('request', warning);
    const reply = await this.#runtime.call(this.node, operation, (error) => {
      if (watcher !== undefined) this.#watchers.add(operation, error, watcher);
    });
    try {
      return decode(reply);
    } catch (error) {
      if (mistake !== undefined && error instanceof Error) error.message += ` (${mistake})`;
      const runtime = this.#runtime;
      if (error instanceof ZooKeeperError) {
        rememberFailedCall(error, {
          runtime,
          client: this.name,
          operation,
          event: runtime.ensemble.world.events,
          at: this.now,
        });
      }
      throw error;
    }
  }
}
