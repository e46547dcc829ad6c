/**
 * Connects a real server process to its node in the simulation. The simulation controls the process: it's started,
 * killed, paused, and stalled together with its node.
 *
 * In return, each breakpoint hit is reported to the simulation as a fact. The thread stays suspended until the fact has
 * been processed, so that a script can act before the thread's next step.
 */

import { lengthOf } from '../base/deque.ts';
import { peek } from '../base/parts.ts';
import { threadId } from '../base/step.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { REAL_SERVER_THREAD, type RealServerObservation, type RealServerInput } from '../ensemble/real-action.ts';
import { canRoundTrip } from '../kernel/link-path.ts';
import { nodeOf, threadRef } from '../kernel/node-index.ts';
import type { Stall } from '../kernel/node-state.ts';
import type { World } from '../kernel/world.ts';
import { COMMIT, FOLLOWER_REQUEST, PREP } from '../zookeeper/server/thread-kinds.ts';
import { SYNC } from '../zookeeper/zab/thread-kinds.ts';
import { FACT_BREAKPOINTS, JAVA_THREAD_PREFIXES, type FactBreakpoint } from './breakpoints.ts';
import { DataDirectoryWatcher } from './data-directory.ts';
import { readFinalTree, type FinalTree } from './final-tree.ts';
import { JavaProcess } from './java-process.ts';
import { JavaDebugger, type SuspendedThread } from './jdwp.ts';
import type { JvmActivity, LockstepController } from './lockstep.ts';
import type { ServerPorts } from './ports.ts';
import { findClassPathError } from './release.ts';
import type { RealServerSettings } from './settings.ts';
import { describeDisk, filesOnDisk } from './simulated-disk.ts';
import { RealServerSockets } from './sockets.ts';
import { lastExceptionLine, countSyncNullPointers, findSetupError, parseStartupFailure } from './startup-failure.ts';

export interface RealServerOptions {
  readonly node: number;
  readonly ports: readonly ServerPorts[];
  readonly config: string;
  readonly directory: string;
  /** Whether the directory is deleted with the process. */
  readonly isTemporary: boolean;
  readonly classPath: string;
  readonly settings: RealServerSettings;
  /** Holds the server to the steps of a simulated run; null if it runs freely. */
  readonly lockstep: LockstepController | null;
  /**
   * Whether the snapshot that the server writes to an empty data directory survives a power loss, although it isn't
   * fsynced.
   */
  readonly keepsFirstSnapshot: boolean;
  readonly act: (input: RealServerInput) => void;
  /** Called with an InputError if the jars, the configuration, or this machine keep the server from starting. */
  readonly onBroken: (error: unknown) => void;
  /** Called if another program has taken one of the ensemble's ports since they were chosen. */
  readonly onPortTaken: () => void;
  /** Called when the process ended by itself. The node must then end too. */
  readonly onExit: () => void;
  /** Stops virtual time until `letGo` is called. */
  readonly hold: () => void;
  readonly letGo: () => void;
  readonly wake: () => void;
  readonly log: (line: string) => void;
}

const THREAD_KIND_BY_CLASS: ReadonlyMap<string, number> = new Map([
  ['SyncRequestProcessor', SYNC],
  ['FollowerRequestProcessor', FOLLOWER_REQUEST],
  ['CommitProcessor', COMMIT],
  ['PrepRequestProcessor', PREP],
]);

/**
 * How long to wait for a process's first message after its first election begins, in real milliseconds. It sends none
 * if no other server is running.
 */
const SILENCE_MS_MAX = 2000;
/** How often the log is searched for a missing class or a taken port, which may end just one thread of the process. */
const LOG_CHECK_MS = 1000;

export class RealServer {
  readonly #ensemble: Ensemble;
  readonly #world: World;
  readonly #options: RealServerOptions;
  readonly #process: JavaProcess;
  readonly #debugger: JavaDebugger<FactBreakpoint>;
  readonly #sockets: RealServerSockets;
  readonly #directory: DataDirectoryWatcher;
  readonly #logCheck: NodeJS.Timeout;
  /**
   * Threads stopped at a breakpoint that the simulation hasn't been told about yet. Afterward they move to
   * `#processing`.
   */
  #stopped: SuspendedThread<FactBreakpoint>[] = [];
  #processing: SuspendedThread<FactBreakpoint>[] = [];
  /** Those of them that have connected across a partition. */
  readonly #partitioned = new WeakSet<SuspendedThread<FactBreakpoint>>();
  /** Threads that a stall suspends, by thread kind. */
  readonly #held = new Map<number, Set<bigint>>();
  /** The CommitProcessor threads of the current process. One may outlive its term. */
  readonly #commitThreads = new Set<bigint>();
  #stalls: readonly Stall[] = [];
  /** Whether the server has lost power since the latest start. The files then lose what the simulated disk has lost. */
  #hasLostPower = false;
  /** Process number of the node's running process; 0 while it is down. */
  #running = 0;
  #isPaused = false;
  #isDiskFull = false;
  /** Reasons for which virtual time is stopped. */
  readonly #waits = new Set<'start' | 'stall'>();
  /** Whether the process has reached its first election. */
  #isReady = false;
  /** Whether the process can't read its own data but keeps running anyway. */
  #hasRefused = false;
  /** Number of NullPointerExceptions that have aborted a synchronization in the current process. */
  #nullPointers = 0;

  private constructor(ensemble: Ensemble, options: RealServerOptions, java: JavaDebugger<FactBreakpoint>) {
    this.#ensemble = ensemble;
    this.#world = ensemble.world;
    this.#options = options;
    this.#debugger = java;
    const { node, ports, config, directory, isTemporary, classPath, settings, lockstep, wake, log } = options;
    const sid = ports[node]?.sid ?? 0;
    this.#process = new JavaProcess({
      directory,
      isTemporary,
      classPath,
      sid,
      ports,
      settings,
      javaOption: java.javaOption,
      onExit: () => this.#onExit(),
      onBroken: options.onBroken,
      log,
    });

    this.#directory = new DataDirectoryWatcher(this.#process.data);
    this.#sockets = new RealServerSockets(node, ports, config, {
      act: (input) => this.#act(input),
      toServer: (socket, port, input, deliver) =>
        lockstep === null ? deliver() : lockstep.toServer(socket, port, input, deliver),
      wake,
      log,
      onPortTaken: options.onPortTaken,
    });

    this.#logCheck = setInterval(() => this.#hasUsableSetup(), LOG_CHECK_MS).unref();
  }

  static async open(ensemble: Ensemble, options: RealServerOptions): Promise<RealServer> {
    let server: RealServer;
    const onStopped = (stopped: SuspendedThread<FactBreakpoint>): void => server.#onStopped(stopped);
    const java = await JavaDebugger.open([...FACT_BREAKPOINTS, ...(options.lockstep?.breakpoints() ?? [])], onStopped);

    try {
      server = new RealServer(ensemble, options, java);
    } catch (error) {
      // The debugger's port would keep the command from exiting.
      java.close();
      throw error;
    }
    return server;
  }

  #onStopped(stopped: SuspendedThread<FactBreakpoint>): void {
    this.#stopped.push(stopped);
    this.#options.wake();
  }

  #hasUsableSetup(): boolean {
    const log = this.#process.newLog();
    if (log.includes('BindException: Address already in use')) this.#options.onPortTaken();

    const error = findClassPathError(log);
    if (error === null) return true;

    clearInterval(this.#logCheck);
    this.#options.onBroken(error);
    return false;
  }

  #onExit(): void {
    if (!this.#hasUsableSetup()) return;
    const log = this.#process.newLog();
    const error = this.#isReady || this.#isDiskFull ? null : findSetupError(log);
    if (error !== null) return this.#options.onBroken(error);

    this.#options.log(`the real server exited on its own: ${lastExceptionLine(log)}`);
    if (!this.#isReady) this.#options.act({ type: 'fact', fact: parseStartupFailure(log) });
    this.#endWait('start');
    this.#options.onExit();
    this.#options.wake();
  }

  takeInputs(): void {
    for (const stopped of this.#stopped.splice(0)) {
      if (this.#awaitsNetwork(stopped) || this.#options.lockstep?.admits(stopped) === false) {
        this.#stopped.push(stopped);
        continue;
      }

      const isFirstElection = stopped.stop.method === 'lookForLeader' && !this.#isReady;
      if (isFirstElection) this.#beReady();
      const read = isFirstElection ? this.#directory.epochs() : [];
      const facts = this.#factsOf(stopped);
      for (const fact of [...read, ...facts, ...this.#failuresAfter(facts)]) this.#options.act({ type: 'fact', fact });
      this.#processing.push(stopped);
    }
    this.#sockets.takeInputs();
  }

  /**
   * On loopback, a connection succeeds at once, but across a partition it would still be pending. A server that takes
   * it for established closes it when its peer calls, and so loses that peer's vote.
   */
  #awaitsNetwork(stopped: SuspendedThread<FactBreakpoint>): boolean {
    const { node, ports, lockstep } = this.#options;
    const peer = ports.findIndex(({ sid }) => sid === stopped.value);
    if (stopped.stop.hasConnected !== true || peer === -1 || lockstep?.isOver !== false) return false;

    if (!canRoundTrip(this.#world, node, peer)) this.#partitioned.add(stopped);
    return this.#partitioned.has(stopped) && this.#sockets.isAttemptPending(peer);
  }

  /**
   * Called when the process begins its first election. Virtual time stays paused until the process has sent something
   * to another server. Otherwise the simulated servers would often elect a leader without it.
   */
  #beReady(): void {
    this.#isReady = true;
    const running = this.#running;
    setTimeout(() => running === this.#running && this.#endWait('start'), SILENCE_MS_MAX).unref();
  }

  #act(input: RealServerInput): void {
    if (input.type === 'say' && this.#waits.has('start')) this.#endWait('start');
    const { lockstep, act } = this.#options;
    if (lockstep === null) act(input);
    else lockstep.fromServer(input);
  }

  activity(): JvmActivity {
    if (this.#running === 0) return 'down';
    if (!this.#isReady && this.#stopped.every(({ stop }) => stop.gate !== 'state')) return 'starting';
    return this.#processing.length > 0 || this.#debugger.isBusy || this.#sockets.isConnecting || this.#process.isBusy()
      ? 'busy'
      : 'idle';
  }

  /** How long the server's threads have waited for the machine since the last call, which was `elapsedMs` ago. */
  takeWaitedMs(elapsedMs: number): number {
    const waitedMs = this.#process.takeWaitedMs(elapsedMs);
    return this.#waits.size > 0 ? 0 : waitedMs;
  }

  resetConnection(socket: number): void {
    this.#sockets.reset(socket);
  }

  #await(what: 'start' | 'stall'): void {
    this.#waits.add(what);
    this.#options.hold();
  }

  #endWait(what: 'start' | 'stall'): void {
    this.#waits.delete(what);
    if (this.#waits.size === 0) this.#options.letGo();
  }

  #factsOf({ stop, value, thread }: SuspendedThread<FactBreakpoint>): readonly RealServerObservation[] {
    const isKept = stop.looksAt === 'snapshot' && !this.#isReady && this.#options.keepsFirstSnapshot;
    const found = stop.looksAt === undefined ? [] : this.#directory.look(stop.looksAt, isKept ? 1 : value);
    const fact = stop.reads !== undefined && value < 0 ? null : (stop.fact?.(value) ?? null);
    if (fact?.type === 'committing') this.#commitThreads.add(thread);
    if (fact?.type === 'applied' && this.#commitThreads.has(thread)) return [...found, { ...fact, isCommit: true }];
    return fact === null ? found : [...found, fact];
  }

  /**
   * Returns the failures that the process has logged and survived. They're checked when it begins an election, because
   * a running server that has lost its database and can't reload it just starts one election after another.
   */
  #failuresAfter(facts: readonly RealServerObservation[]): readonly RealServerObservation[] {
    if (!facts.some((fact) => fact.type === 'state' && fact.state === 'LOOKING')) return [];
    const log = this.#process.newLog();
    const found: RealServerObservation[] = [];
    const nullPointers = countSyncNullPointers(log);
    if (nullPointers > this.#nullPointers) found.push({ type: 'null-pointer' });
    this.#nullPointers = nullPointers;
    if (!this.#hasRefused && log.includes('Unable to load database on disk')) {
      this.#hasRefused = true;
      found.push(parseStartupFailure(log));
    }

    return found;
  }

  observe(world: World): void {
    this.#sockets.observe(world);
    const { power, process, paused, stalls } = peek(world.parts, nodeOf(world, this.#options.node).part);
    const running = power === 'up' ? process : 0;
    if (power === 'off') this.#hasLostPower = true;
    if (running !== this.#running) this.#follow(running);
    if (paused !== this.#isPaused && running !== 0) {
      this.#isPaused = paused;
      this.#process.setPaused(paused);
    }

    const { full } = peek(world.parts, nodeOf(world, this.#options.node).disk).faults;
    if (full !== this.#isDiskFull) {
      this.#isDiskFull = full;
      this.#process.limitFiles(full ? this.#directory.lengthWithHalfRecord() : null);
    }

    if (stalls !== this.#stalls) {
      this.#stalls = stalls;
      for (const kind of JAVA_THREAD_PREFIXES.keys()) if (this.#isStalled(kind)) this.#holdUp(kind);
    }

    if (world.record.notes.some(({ type }) => type === 'disk-wiped') && world.record.node === this.#options.node) {
      this.#process.wipe();
    }
  }

  #follow(running: number): void {
    if (this.#running !== 0) {
      void this.#process.kill();
      this.#debugger.detach();
      this.#options.lockstep?.restart(this.#world.now);
      this.#sockets.forgetAll();
      this.#stopped = [];
      this.#processing = [];
      this.#held.clear();
      this.#commitThreads.clear();
    }

    this.#running = running;
    this.#isPaused = false;
    this.#isReady = false;
    this.#hasRefused = false;
    this.#nullPointers = 0;
    this.#waits.clear();
    if (running === 0) return this.#options.letGo();

    this.#await('start');
    const left = filesOnDisk(this.#ensemble, this.#options.node);
    this.#options.lockstep?.noteStart(describeDisk(this.#ensemble, this.#options.node));
    const hasLostPower = this.#hasLostPower;
    this.#hasLostPower = false;
    this.#process.start(() => {
      if (hasLostPower) this.#directory.lose(left);
      this.#directory.damage(left);
      this.#directory.restart();
    });
  }

  #isStalled(kind: number): boolean {
    return this.#stalls.some((stall) => stall.kind === kind && stall.until > this.#world.now);
  }

  #holdUp(kind: number): void {
    if (this.#held.has(kind)) return;
    const held = new Set<bigint>();
    this.#held.set(kind, held);

    // If the JVM is still starting, `passOn` stalls the thread later, when it hits the breakpoint at its start.
    if (!this.#isReady) return;
    // Virtual time stops until the threads are suspended, because simulated threads stall immediately.
    this.#await('stall');
    void this.#debugger.hold(JAVA_THREAD_PREFIXES.get(kind) ?? '', held).then(() => this.#endWait('stall'));
  }

  /** Resumes threads whose breakpoint hits the simulation has processed, and threads whose stall is over. */
  passOn(): void {
    this.#sockets.showPorts(this.#world, this.#options.lockstep?.isOver === false);
    for (const [kind, threads] of this.#held) {
      if (this.#isStalled(kind)) continue;
      this.#held.delete(kind);
      for (const thread of threads) this.#debugger.resume(thread);
    }
    // A pending stall may target one of these threads, so none is resumed until the debugger has suspended it a second
    // time.
    if (this.#processing.length === 0 || this.#waits.has('stall') || !this.#hasHeard()) return;
    for (const { stop, thread } of this.#processing.splice(0)) {
      const kind = stop.method === 'run' ? THREAD_KIND_BY_CLASS.get(stop.className.replace(/.*\./, '')) : undefined;
      const held = kind === undefined ? undefined : this.#held.get(kind);
      if (held === undefined) this.#debugger.resume(thread);
      else held.add(thread);
    }
  }

  #hasHeard(): boolean {
    const ref = threadRef(this.#world, this.#options.node, threadId(REAL_SERVER_THREAD, 0));
    if (ref === null) return true;
    const { mailbox, todo, syncing } = peek(this.#world.parts, ref);
    return lengthOf(mailbox) === 0 && todo.length === 0 && !syncing;
  }

  /** Freezes the server and returns its tree; null if it's down or paused. */
  async finalTree(): Promise<FinalTree | null> {
    const heap = this.#isReady && !this.#isPaused ? this.#debugger.heap() : null;
    return heap === null ? null : readFinalTree(heap);
  }

  async close(): Promise<void> {
    clearInterval(this.#logCheck);
    this.#sockets.close();
    this.#debugger.close();
    await this.#process.close();
  }
}
