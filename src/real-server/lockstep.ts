/**
 * Ties a timed script to the real server's progress. A counterexample from a fault search injects faults at exact
 * times, which a JVM can't meet. So virtual time waits at each of the simulated server's steps (steps.ts) until the
 * real server has taken that step too, and whatever the real server does sooner is held back until then. Each script
 * line therefore finds the real server in the same state as the simulated one.
 *
 * Everything here is something that a network or a scheduler could do: it delays threads and packets, drops duplicates,
 * and resets connections. It also picks the random point at which the log rolls, within ZooKeeper's own range.
 */

import type { HostInput } from '../base/step.ts';
import type { RealServerInput } from '../ensemble/real-action.ts';
import { QUORUM_PORT } from '../zookeeper/zab/packet.ts';
import { BreakpointGates } from './breakpoint-gates.ts';
import { LOCKSTEP_BREAKPOINTS, logRollBreakpoint, type FactBreakpoint } from './breakpoints.ts';
import type { SuspendedThread } from './jdwp.ts';
import { CLOSE_LABEL, type LockstepStep } from './steps.ts';
import { TrafficBuffer, isResentOnTimer, type BufferedConnection } from './traffic-buffer.ts';

export interface LockstepSchedule {
  readonly steps: readonly LockstepStep[];
  /** The virtual time from which the real server runs freely, in microseconds. */
  readonly endsAt: number;
  /** Whether the run is about liveness, which depends on the real server's own timeouts. */
  readonly isLiveness: boolean;
  /** Whether the server wins an election and then gives up waiting for followers. */
  readonly needsInitLimit: boolean;
  /** The scenario's snapCount; null for the default, with which no run rolls its log. */
  readonly snapCount: number | null;
}

export type JvmActivity = 'down' | 'starting' | 'busy' | 'idle';

export interface LockstepHooks {
  readonly act: (input: RealServerInput) => void;
  readonly activity: () => JvmActivity;
  /** Returns the index of the script's current line. */
  readonly scriptLine: () => number;
  /** Resets one of the real server's TCP connections. */
  readonly reset: (socket: number) => void;
  /** Lets virtual time run up to `at`, and then calls `proceed` again. */
  readonly runTo: (at: number) => void;
  /** Requests another call of `proceed`. */
  readonly wake: () => void;
  /** Called when the real server starts to run freely. */
  readonly onEnd: () => void;
  /** Called whenever the run may have stopped being the same as the model's. */
  readonly onDoubt: () => void;
  /** The longest timeout that the real server may have to wait out, in milliseconds. */
  readonly timeoutMs: number;
}

/**
 * Waiting times in milliseconds. They count only time in which the JVM is idle, so that they don't depend on system
 * load.
 */
const POLL_MS = 2;
const SETTLED_MS = process.platform === 'linux' ? 4 : 40;
const STUCK_MS = 60;
const STEP_TIMEOUT_MS = 1500;
/** How many times to poll a JVM that never becomes idle before moving on. */
const SETTLE_POLLS_MAX = 1000;
/** How long to wait for a packet or a script line that comes later than in the model, in virtual microseconds. */
const LATENESS_US_MAX = 2000;
const LATENESS_STEP_US = 50;
/**
 * How long to hold a packet that the model never sends, in virtual microseconds. Holding it forever could cause a
 * violation by itself.
 */
const UNPLANNED_HOLD_US = 200_000;
const MISSES_MAX = 4;
/** Socket numbers for the model's failed connection attempts start here, above those of the real server's own. */
const FIRST_FAILED_SOCKET = 0x40000;

export class LockstepController {
  /** The steps that the real server didn't take. */
  readonly missed: LockstepStep[] = [];
  readonly #schedule: LockstepSchedule;
  readonly #hooks: LockstepHooks;
  /** The index of the last step that sends on each connection. */
  readonly #lastSends = new Map<number, number>();
  /** Sessions expire by the wall clock, so virtual time mustn't outrun it if the schedule needs an expiry. */
  readonly #isPaced: boolean;
  #gates = new BreakpointGates();
  #traffic: TrafficBuffer;
  #index = 0;
  #now = 0;
  #isBegun = false;
  #isOver = false;
  /** Whether the JVM may still be reacting to the previous step. */
  #isSettling = false;
  #polls = 0;
  #timer: NodeJS.Timeout | null = null;
  #idleMs = 0;
  /** Time since the simulated server's previous step, in milliseconds. The real server may wait that long on a timer. */
  #quietMs = 0;
  /** The virtual time at which the election last took a step. */
  #votedAt = 0;
  /**
   * Whether the model rolls its log after the transaction that the real server is appending; null if the model doesn't
   * log it.
   */
  #rollsLog: boolean | null = null;
  #starts = 0;

  constructor(schedule: LockstepSchedule, hooks: LockstepHooks) {
    this.#schedule = schedule;
    this.#hooks = hooks;
    this.#traffic = new TrafficBuffer(hooks.act);
    for (const [i, step] of schedule.steps.entries()) if (step.type === 'send') this.#lastSends.set(step.link, i);
    this.#isPaced = schedule.steps.some((step) => step.type === 'pass' && step.gate === 'session-expired');
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  breakpoints(): readonly FactBreakpoint[] {
    const { snapCount } = this.#schedule;
    if (snapCount === null) return LOCKSTEP_BREAKPOINTS;
    // The log rolls once it has more than snapCount / 2 + randRoll transactions, and randRoll is less than snapCount /
    // 2.
    const latest = Math.floor(snapCount / 2) - 1;
    return [
      ...LOCKSTEP_BREAKPOINTS,
      logRollBreakpoint(() => (this.#isOver || this.#rollsLog === null ? null : this.#rollsLog ? 0 : latest)),
    ];
  }

  /**
   * Compares the files that a new process finds with the model's. They differ if a fault hit the real server at another
   * moment.
   */
  noteStart(disk: string): void {
    const planned = this.#schedule.steps.filter((step) => step.type === 'start')[this.#starts++];
    if (planned?.disk !== disk) this.#hooks.onDoubt();
  }

  /** Forgets the threads and connections of a process that ended at this virtual time, and its remaining steps. */
  restart(at: number): void {
    this.#gates = new BreakpointGates();
    this.#traffic = new TrafficBuffer(this.#hooks.act);
    const isLeft = (step: LockstepStep | undefined): boolean =>
      step !== undefined && step.at <= at && step.type !== 'start';
    while (isLeft(this.#schedule.steps[this.#index])) this.#next();
  }

  /** Returns whether a stopped thread may continue. */
  admits(stopped: SuspendedThread<FactBreakpoint>): boolean {
    if (this.#isOver) return true;
    if (!this.#gates.admits(stopped)) return false;

    if (stopped.stop.gate !== 'session-check') this.#stir();
    if (stopped.stop.gate === 'logged') this.#rollsLog = this.#isRolledAfter(stopped.value);
    return true;
  }

  #isRolledAfter(zxid: number): boolean | null {
    for (const step of this.#schedule.steps.slice(this.#index)) {
      if (step.type === 'pass' && step.gate === 'logged' && step.value === zxid) return step.rollsLog === true;
    }
    return null;
  }

  fromServer(input: RealServerInput): void {
    if (this.#isOver || input.type === 'fact') this.#hooks.act(input);
    else this.#traffic.fromServer(input, this.#now);
  }

  toServer(socket: number, port: string, input: HostInput, deliver: () => void): void {
    if (this.#isOver) return deliver();
    this.#traffic.toServer(socket, port, input, this.#now, () => {
      this.#stir();
      deliver();
    });
  }

  #stir(): void {
    this.#isSettling = true;
    this.#idleMs = 0;
  }

  /**
   * Advances the schedule as far as it can, and arranges to be called again. Call it once virtual time has reached the
   * time last passed to `runTo`.
   */
  proceed(): void {
    if (this.#isOver) return;
    if (this.#isSettling && this.#idleMs < SETTLED_MS && this.#polls < SETTLE_POLLS_MAX) return this.#poll();

    if (this.#isSettling && this.#idleMs < SETTLED_MS) this.#hooks.onDoubt();
    this.#polls = 0;
    this.#isSettling = false;
    const step = this.#schedule.steps[this.#index];
    const at = step?.at ?? this.#schedule.endsAt;
    if (this.#now < at) return this.#runTo(at);
    if (step === undefined && this.#hooks.activity() === 'starting') return this.#poll();

    // Leave lockstep when the steps run out, too many were missed, or the script is late, since later steps then no
    // longer apply.
    if (step === undefined || this.missed.length >= MISSES_MAX || this.missed.at(-1)?.type === 'reach') {
      return this.#end();
    }

    if (!this.#isBegun) this.#begin(step);
    if (!this.#take(step)) {
      const isSimulated = step.type === 'receive' || step.type === 'reach';
      if (isSimulated && this.#now < at + LATENESS_US_MAX) return this.#runTo(this.#now + LATENESS_STEP_US);
      if (!isSimulated && this.#idleMs < this.#patienceFor(step)) return this.#await(step);
      this.#skip(step);
    }

    if (step.type === 'pass' && (step.gate === 'vote' || step.gate === 'state')) this.#votedAt = this.#now;
    this.#next();
    this.#hooks.runTo(this.#now);
  }

  #next(): void {
    this.#index += 1;
    this.#isBegun = false;
    this.#idleMs = 0;
    this.#quietMs = 0;
    this.#gates.open([]);
  }

  #runTo(at: number): void {
    const ms = (at - this.#now) / 1000;
    if (this.#isPaced && this.#idleMs + POLL_MS < ms) return this.#poll();

    this.#quietMs += ms;
    this.#now = at;
    this.#idleMs = 0;
    for (const connection of this.#traffic.connections) {
      if (this.#isUnplanned(connection)) this.#traffic.free(connection, 'send');
    }

    this.#hooks.runTo(at);
  }

  #isUnplanned(connection: BufferedConnection): boolean {
    if (connection.link === null || (this.#lastSends.get(connection.link) ?? -1) >= this.#index) return false;
    return (connection.send ?? []).some(
      ({ label, since }) => !isResentOnTimer(connection, 'send', label) && since + UNPLANNED_HOLD_US < this.#now,
    );
  }

  #poll(): void {
    if (this.#timer !== null) return;
    const activity = this.#hooks.activity();
    const ms = activity === 'starting' || this.#idleMs > STUCK_MS ? 10 * POLL_MS : POLL_MS;
    if (activity === 'down') this.#idleMs = Infinity;
    else if (activity === 'idle') this.#idleMs += ms;
    else if (this.#idleMs < STUCK_MS) this.#idleMs = 0;

    if (activity !== 'starting') this.#polls += 1;
    this.#timer = setTimeout(() => {
      this.#timer = null;
      this.#hooks.wake();
    }, ms);
  }

  #begin(step: LockstepStep): void {
    this.#isBegun = true;
    if (step.type !== 'pass') return;
    this.#gates.allow(step.gate, step.value);
    this.#hooks.wake();
  }

  /** Takes the step if the real server is ready for it. */
  #take(step: LockstepStep): boolean {
    switch (step.type) {
      case 'pass':
        if (this.#gates.isBehind(step.gate, step.value)) return false;
        if (step.value === 'LOOKING') this.#traffic.forgetLeaders();
        return true;
      case 'connect':
        if (step.link !== null) return this.#traffic.connect(step.server, step.port, step.link);
        // A failed connection attempt is replayed only because it determines the latencies of the next connection.
        this.#hooks.act({
          type: 'dial',
          socket: FIRST_FAILED_SOCKET + this.#index,
          server: step.server,
          port: step.port,
        });
        return true;
      case 'start':
        return true;
      case 'reach':
        return this.#hooks.scriptLine() > step.line;
      case 'give-up':
        this.#hooks.act({ type: 'hang-up', socket: FIRST_FAILED_SOCKET + step.step });
        return true;
      default:
        return this.#takeOnLink(step);
    }
  }

  #takeOnLink({ type, link, label }: Extract<LockstepStep, { type: 'send' | 'receive' }>): boolean {
    const connection = this.#traffic.on(link);
    if (connection === null) return type === 'send' || label === CLOSE_LABEL;
    if (this.#traffic.pass(connection, type, label)) return true;
    if (type === 'receive') return connection.closedBy === 'real';

    if (connection.closedBy === 'peer' && label === CLOSE_LABEL) this.#traffic.free(connection, 'receive');
    return connection.closedBy === 'peer' || (connection.closedBy === 'real' && label === CLOSE_LABEL);
  }

  #patienceFor(step: LockstepStep): number {
    if (step.type === 'pass' && (step.value === 'LOOKING' || step.gate === 'session-expired')) {
      return STEP_TIMEOUT_MS + this.#hooks.timeoutMs;
    }
    // Allow extra time for the real server's timers. Its election timeout starts only when its thread resumes from the
    // `vote` breakpoint.
    return (
      STEP_TIMEOUT_MS +
      (step.type === 'pass' && step.gate === 'vote' ? (this.#now - this.#votedAt) / 1000 : this.#quietMs)
    );
  }

  /** Waits for the real server to take `step`, and unblocks it if it can't get there by itself. */
  #await(step: LockstepStep): void {
    if (this.#idleMs >= STUCK_MS) {
      // The real server may batch its fsyncs differently.
      if (step.type === 'pass' && (step.gate === 'logged' || step.gate === 'log-synced')) {
        this.#gates.open(['logged', 'log-synced']);
      }
      // The real server may also have one more vote to process than the model had.
      if (step.type === 'pass' && step.gate === 'state') this.#gates.open(['vote']);
      // The real server's syncLimit is too long to expire (settings.ts), so a connection reset stands in for the
      // timeout.
      for (const { socket, link, port, closedBy } of this.#traffic.connections) {
        const isDue =
          step.type === 'pass'
            ? step.value === 'LOOKING'
            : step.type === 'send' && step.label === CLOSE_LABEL && step.link === link;
        if (isDue && port === QUORUM_PORT && closedBy !== 'real') this.#hooks.reset(socket);
      }
    }
    this.#poll();
  }

  #skip(step: LockstepStep): void {
    if (step.type === 'send' || step.type === 'receive') {
      const connection = this.#traffic.on(step.link);
      if (connection === null || isResentOnTimer(connection, step.type, step.label)) return;
      this.#traffic.free(connection, step.type);
    }
    this.#hooks.onDoubt();
    if (step.type === 'receive') return;
    this.missed.push(step);
  }

  #end(): void {
    this.#isOver = true;
    this.#traffic.freeAll();
    this.#hooks.onEnd();
  }
}
