/**
 * The types of `zablab`: a simulated ZooKeeper ensemble in this process, in virtual time, with your own programs as its clients. This file imports
 * only declarations that are published with it.
 *
 *     const sim = simulate({ clients: ['alice', 'bob'] });
 *     sim.always('at most one lock holder', () => holders.size <= 1);
 *     await sim.run(() => Promise.all([work(sim.clients.alice), work(sim.clients.bob)]));
 *
 * Programs are ordinary async functions. Virtual time advances only while you await `run`, `until`, or `advance`, never while a program is running.
 * The same seed gives the same run, provided that programs don't use a real clock, real I/O, or Math.random.
 *
 * Servers are named s1, s2, and so on. Roles such as `leader` and `follower` refer to whichever server has that role now.
 */
import type { Fault, ScriptLine } from './lines.generated.js';
import type {
  BugId,
  Command,
  Condition,
  Duration,
  ErrorCode,
  InvariantId,
  NoteType,
  Preset,
  ServerStateName,
  Target,
  WatchEventType,
} from './names.generated.js';
import type {
  ClientFaultKind,
  ClientOptions,
  FaultKind,
  Mutation,
  MutationEdit,
  SeedsOptions,
  SeedsSetup,
  ServerOptions,
  Setup,
  SimulateOptions,
} from './option-types.js';
import type { EnsembleSettings, NetworkSettings, Scenario, ScenarioClient } from './scenario.generated.js';

export type { ClientOptions, SeedsOptions, SeedsSetup, ServerOptions, Setup, SimulateOptions };
export type { ClientFaultKind, FaultKind, Mutation, MutationEdit };
export type { EnsembleSettings, Fault, NetworkSettings, Scenario, ScenarioClient, ScriptLine };
export type { BugId, Command, Condition, Duration, ErrorCode, InvariantId, NoteType, Preset, ServerStateName, Target, WatchEventType };

// The types above mention these. With `--declaration`, a program must be able to name them too.
export type { Line, Modifiers, OperationLine, RepeatLine, VerbLine } from './lines.generated.js';
export type { Known, OperationName, PacketType, ThreadName } from './names.generated.js';
export type { Declared, NotePattern, ScenarioOptions, ScenarioServer, Scripted } from './scenario.generated.js';
export type { Verbs } from './verbs.generated.js';

/** Starts a simulated ensemble. Without a script, it returns when a leader is established and all clients are connected. */
export declare function simulate<Name extends string = string>(options?: Setup<Name>): Simulation<Name>;

/** Reads a scenario file and prepares its clients' programs to run. Pass the result to `simulate`, `forSeeds`, or `runExperiment`. */
export declare function loadScenario(path: string | { readonly href: string }): Promise<string>;

/**
 * Runs a test once per seed, each time with different random faults. A number `n` means seeds 1 through n, and so does a string of digits.
 * Any other string is one seed, with a warning if it looks like more.
 * Faults stop after two minutes of virtual time, or earlier if the test calls `sim.fault('calm: all')`.
 * All servers and clients then come back up and stay up.
 *
 * Rejects with a Violation at the first failure, after removing the faults that aren't needed to reproduce it. The first seed runs twice to
 * verify that the test is deterministic. If no run meets a fault, it prints a warning, unless `faults` is empty.
 */
export declare function forSeeds<Name extends string = string>(
  seeds: number | Iterable<number | string>,
  options: SeedsSetup<Name>,
  test: (sim: Simulation<Name>) => Promise<void>,
): Promise<void>;

/** A running ensemble with its clients. */
export interface Simulation<Name extends string = string> {
  /** Virtual milliseconds since the run began. */
  readonly now: number;
  /** Number of events since the run began. */
  readonly events: number;
  readonly seed: string;
  /** Clients by name. */
  readonly clients: Readonly<Record<Name, Client>>;

  /**
   * Advances virtual time until the program finishes, and resolves with its result. Rejects if the program throws, an invariant is
   * violated, or `withinMs` virtual milliseconds pass (default: ten minutes).
   */
  run<T>(program: () => Promise<T>, withinMs?: number): Promise<T>;
  /**
   * Advances virtual time until a condition holds. Pass your own function or a scenario condition such as `leader elected` or `/a exists on
   * all`. Rejects after `withinMs` virtual milliseconds (default: one minute), and the error's `cause` says why. With 0, it checks the condition now.
   */
  until(condition: Condition | (() => boolean), withinMs?: number): Promise<void>;
  /** Advances virtual time by `ms` milliseconds. */
  advance(ms: number): Promise<void>;
  /** Resolves after `ms` virtual milliseconds, even while processes are paused. Does not advance time itself. */
  sleep(ms: number): Promise<void>;

  /** Adds a client process to the running ensemble. */
  addClient(client: string | Omit<ScenarioClient, 'count' | 'spare' | 'start' | 'run' | 'program'>): Client;

  /** Kills a server or client process, like `kill -9`. Returns its name. */
  kill(process: Target): string;
  /** Alias of `kill`. */
  crash(process: Target): string;
  /** Cuts the power to a server. Unsynced writes are lost, and peers don't see its connections close. Returns its name. */
  powerLoss(server: Target): string;
  /** Restarts a server or client that is down. Returns its name. For a running server, use `fault({ restart: 's1' })`. */
  restart(process: Target): string;
  /** Restarts a server with the same data and a different release, such as `3.9.5`. Returns its name. */
  upgrade(server: Target, release: Preset): string;
  /** Pauses a server or client process, like a long GC pause. Its connections stay open. Returns its name. */
  pause(process: Target): string;
  /** Resumes a paused process. Returns its name. */
  resume(process: Target): string;
  /** Partitions the network into groups of names. Any servers and clients that aren't listed form one more group. */
  partition(groups: readonly (readonly Target[])[]): void;
  /** Heals all partitions and cut links. */
  heal(): void;
  /** Runs one script line, such as `{ kill: 'leader', for: '5s' }`, or the same in YAML. Prints a warning if it changes nothing. */
  fault(line: Fault | string): Done;

  /** Name of the established leader, or null. */
  leader(): string | null;
  /** Current state of a server. */
  server(name: Target): ServerState;
  /** Returns each znode's data by path, excluding `/zookeeper`. Reads the leader's tree unless you name a server. */
  tree(server?: Target): Readonly<Record<string, string>>;
  /** Calls `listener` for every trace event of this type. Returns a function that unsubscribes. Throws a TypeError for an unknown type. */
  on(note: NoteType, listener: (note: Note) => void): () => void;

  /** Adds an invariant that must always hold. It is checked after events and whenever your programs have run. */
  always(name: string, holds: () => boolean): void;
  /** Adds a condition that must become true within the next `withinMs` virtual milliseconds. If the test ends first, `forSeeds` plays on, and `simulate` fails the process. */
  eventually(name: string, holds: () => boolean, withinMs: number): void;
  /** Rejects with the first Violation of any invariant, built-in or your own. `run`, `until`, and `advance` do this automatically. */
  check(): Promise<void>;
  /** Returns the scenario's checks that failed after a random fault, the faults that did nothing, and the warnings that `zablab run` would print if the run ended now. */
  warnings(): readonly Warning[];

  /**
   * Copies the simulation so that each copy can continue differently. The copy includes servers, sessions, and in-flight messages, but not
   * running programs or your own invariants. Start new programs with the copy's clients.
   */
  fork(): Simulation<Name>;
  /** Returns a scenario that replays the run without your programs. Their calls become timed steps. */
  toScenario(): string;
  /** Returns a link that opens the run in the web UI, at the current time or at the violation. */
  toLink(): Promise<string>;
}

/**
 * A client process with its ZooKeeper session. Failed calls reject with a ZooKeeperError. After CONNECTIONLOSS, the operation may or may not have
 * taken effect.
 */
export interface Client {
  readonly name: string;
  readonly state: 'CONNECTING' | 'CONNECTED' | 'CLOSED' | 'AUTH_FAILED';
  /**
   * The session ID as 16 hex digits. It is all zeros between `open` and the session being established, and keeps its value after the
   * session ends.
   */
  readonly session: string;
  /** Creates a znode. Resolves with its path, which includes the sequence number of a sequential znode. */
  create(path: string, data?: Data, options?: CreateOptions): Promise<string>;
  /** Reads a znode: its data as bytes and as UTF-8 text, and its Stat. */
  get(path: string, watch?: Watcher): Promise<{ readonly data: Uint8Array; readonly text: string; readonly stat: Stat }>;
  /** Resolves with a znode's Stat, or with null if it does not exist. In that case the watch fires when the znode is created. */
  exists(path: string, watch?: Watcher): Promise<Stat | null>;
  /** Resolves with the names of a znode's children, in no particular order. */
  children(path: string, watch?: Watcher): Promise<readonly string[]>;
  /** Writes a znode's data. Rejects with BADVERSION if `version` is given and is not the current one. */
  set(path: string, data: Data, version?: number): Promise<Stat>;
  /** Deletes a znode. Rejects with BADVERSION if `version` is given and is not the current one. */
  delete(path: string, version?: number): Promise<void>;
  /** Catches the client's server up with its leader, so that the next read sees earlier writes, unless that leader has been replaced. */
  sync(path: string): Promise<void>;
  /**
   * Executes all steps atomically: `multi([{ check: '/lock', version: 0 }, { set: '/n', data: '1' }, { delete: '/old' }])`. Resolves with one result
   * for each step. Rejects with the error of the step that failed.
   */
  multi(steps: readonly MultiStep[]): Promise<readonly MultiResult[]>;
  /** Runs a zkCli command, such as `multi { create /a; delete /b }`, and resolves with zkCli's output. */
  command(line: Command): Promise<string>;
  /** Closes the session. It resolves even if the session is already over, or the servers can't be reached. */
  close(): Promise<void>;
  /** Opens a new session after the previous one was closed or has expired. Does nothing while one is being opened. */
  open(): void;
  /** Calls `listener` whenever the connection state changes. `lost` means that the session is over. */
  onState(listener: (state: 'connected' | 'suspended' | 'lost') => void): void;
  /** Resolves after `ms` virtual milliseconds, but not while this process is paused. */
  sleep(ms: number): Promise<void>;
  /** Runs `main` now, and again after each restart of the process. When the process dies, its pending calls and sleeps never settle. */
  program<Options = never>(main: (client: Client, options: Options) => unknown, options?: Options): void;
  /** Runs `work` in the background. An error that it throws is a violation. */
  spawn(work: () => unknown): void;
  /** Resolves when this process learns that its session is over. */
  sessionEnd(): Promise<void>;
  /**
   * Sends JSON to another client's `onCall` handler, at most once, and resolves with its reply. Rejects with the `code` TIMEOUT after
   * `timeoutMs` (default: 1000), REFUSED if that client is down or has no handler, or UNKNOWNPEER if it doesn't exist. If the handler throws,
   * the call rejects with that error's code, or with FAILED if it has none.
   */
  call<Reply = unknown>(name: string, message?: unknown, timeoutMs?: number): Promise<Reply>;
  /** Sets the function that answers other clients' calls. If it throws, the call fails, and a TypeError or ReferenceError also fails the run. */
  onCall(handler: (message: never, from: string) => unknown): void;
  /** Publishes values for conditions such as `master1 reports role active`, keeping earlier keys. The workbench shows `role` as a badge. */
  report(values: Readonly<Record<string, unknown>>): void;
  /** Fails the run (as the invariant I-APP) unless `holds` is truthy. It doesn't throw, so no `catch` can hide it. */
  assert(holds: unknown, message?: string): void;
  /** Runs `work`, and passes on its result or error. In a scenario's program, it counts as one request of the workload `name`. */
  measure<T>(name: string, work: () => T | Promise<T>): Promise<T>;
  /** Virtual milliseconds since the run began. */
  readonly now: number;
  /** Returns a seeded random number from 0 up to, but not including, 1. */
  random(): number;
}

/**
 * Repeats `work` after CONNECTIONLOSS or SESSIONEXPIRED, in a new session if necessary, up to `tries` times in all. Default: no limit.
 * A write that failed this way may have succeeded, or may yet, so `work` has to be safe to repeat.
 */
export declare function retry<T>(zk: Client, work: () => Promise<T>, tries?: number): Promise<T>;
/** Runs `work` in each session, and opens a new session whenever one ends. If `work` fails with a lost connection, it runs again. */
export declare function eachSession(zk: Client, work: () => Promise<unknown>): Promise<never>;
/** Calls `read` with a watcher, and waits until the watch fires or the session ends. Returns at once if `read` resolves with null. */
export declare function untilChange(zk: Client, read: (watcher: Watcher) => Promise<unknown>): Promise<void>;
/** Waits until this session owns an ephemeral znode at `path`, and resolves with its Stat. */
export declare function own(zk: Client, path: string): Promise<Stat>;
/** Returns a handler for `catch` that swallows errors with these codes, and rethrows all others. */
export declare function ignore(...codes: ErrorCode[]): (error: unknown) => void;

/** A znode's data. Strings are encoded as UTF-8. */
export type Data = string | Uint8Array;
/** Called once with the event that triggers the watch, such as `{ type: 'NodeDeleted', path: '/a' }`. */
export type Watcher = (event: { readonly type: string; readonly path: string }) => void;

/** Kind of znode to create. Default: persistent. */
export interface CreateOptions {
  /** Whether the znode is deleted when the session ends. */
  readonly ephemeral?: boolean;
  /** Whether the server appends a sequence number to the name. */
  readonly sequential?: boolean;
  /** Whether the servers delete the znode some time after its last child is deleted. */
  readonly container?: boolean;
  /** Time to live in milliseconds. Requires the setting `extendedTypesEnabled`. */
  readonly ttl?: number;
}

/** One step of `multi`. */
export type MultiStep =
  | ({ readonly create: string; readonly data?: Data } & CreateOptions)
  | { readonly set: string; readonly data: Data; readonly version?: number }
  | { readonly delete: string; readonly version?: number }
  | { readonly check: string; readonly version?: number };
/** Result of one step: the path of a create, the Stat of a set, null for a delete or check. */
export type MultiResult = string | Stat | null;

/** Metadata of a znode, as ZooKeeper defines it. */
export interface Stat {
  /** How often the data has changed. zkCli prints it as `dataVersion`. */
  readonly version: number;
  readonly cversion: number;
  /** How often the ACL has changed. zkCli prints it as `aclVersion`. */
  readonly aversion: number;
  readonly czxid: number;
  readonly mzxid: number;
  readonly pzxid: number;
  /** Creation time, in virtual milliseconds. */
  readonly ctime: number;
  /** Time of the last write, in virtual milliseconds. */
  readonly mtime: number;
  /** The ID of the session that owns an ephemeral znode, or all zeros for other znodes. */
  readonly ephemeralOwner: string;
  readonly dataLength: number;
  readonly numChildren: number;
}

/** State of a server at one moment. */
export interface ServerState {
  readonly name: string;
  readonly sid: number;
  /**
   * LOOKING, FOLLOWING, LEADING, or OBSERVING while the server is running; otherwise `starting`, `down` (no process), or `off` (no power).
   */
  readonly state: string;
  readonly paused: boolean;
  /** The server's currentEpoch. */
  readonly epoch: number;
  /** Zxid of the last applied transaction, in hexadecimal. */
  readonly zxid: string;
}

/** A trace event, with the same type and fields as in the output of `zablab run --trace`. */
export interface Note {
  readonly type: string;
  /** The server or client where the event happened, or '' for hardware and network events. */
  readonly at: string;
  readonly [operand: string]: unknown;
}

/** A sign that a run didn't test what you meant. */
export interface Warning {
  /** One of failed, never-fired, no-effect, unchecked-failure, no-samples, timeout-changed, misread, unfinished, no-history, impossible-logs, members, left-out, too-early, exit, releases-differ, other-version, not-modeled, or program. The list may grow. */
  readonly kind: string;
  readonly text: string;
  /** Position in the scenario's YAML, or 0 if the cause isn't there. */
  readonly line: number;
  readonly column: number;
  /** If the scenario is an object, this names the entry of its `script` or `expect`, such as `script[2]`. */
  readonly path?: string;
}

/** The effect of one script step. */
export interface Done {
  /** Describes each action in the step, and says so if it changed nothing or had no target. */
  readonly did: readonly string[];
  /** Whether any action in the step had an effect. */
  readonly applied: boolean;
  /** Whether the step had no effect because its result was already in place. */
  readonly already: boolean;
}

/** The error from a failed client call. If `run` rejects with it, `cause` gives the client, request, time, seed, why a connection was lost, and a link. */
export declare class ZooKeeperError extends Error {
  /** ZooKeeper's error code: NONODE, NODEEXISTS, BADVERSION, CONNECTIONLOSS, SESSIONEXPIRED, and so on. */
  readonly code: string;
  /** Path of the znode, or '' if the call has none. */
  readonly path: string;
}

/** A violated invariant or a failed `forSeeds` test, with everything needed to reproduce it. */
export declare class Violation extends Error {
  /** Your invariant's name, or a built-in one's ID. It is `test` if the test threw, `scenario` if one of its scenario's checks failed, and `a program failed` if a background program did. */
  readonly property: string;
  /** The number of the event at which the invariant was violated. */
  readonly event: number;
  /** Time of the violation, in virtual milliseconds. */
  readonly at: number;
  /** Descriptions of the events that led to the violation, oldest first. */
  readonly ledTo: readonly string[];
  /** Descriptions of the last replies that your programs received, oldest first. */
  readonly answers: readonly string[];
  readonly seed: string;
  /** A link that opens the run in the web UI, at the violation. */
  readonly link: string;
  /** Scenario file that replays the run without your programs. */
  readonly scenario: string;
}

/**
 * Runs a scenario, in YAML or as an object, once for each combination of the values under its `vary` and each of its `seeds`, as `zablab run` does. The runs take
 * turns in this thread. The promise resolves even if an expectation isn't met, so check the result's `ok`. It prints the command's warnings.
 */
export declare function runExperiment<Name extends string = never>(
  scenario: string | Scenario<Name>,
  options?: ExperimentOptions,
): Promise<ExperimentResult>;

export interface ExperimentOptions {
  /** Values that replace those under `vary`, such as `{ tick: ['2s', '500ms'], servers: 5 }`. */
  readonly set?: Readonly<Record<string, string | number | boolean | readonly (string | number | boolean)[]>>;
  /** A range such as `'1..20'`. Default: the scenario's. */
  readonly seeds?: `${number}..${number}`;
  /** Called after each run. */
  readonly onProgress?: (done: number, total: number) => void;
  /** An AbortSignal. Once it's aborted, the result covers the runs so far. */
  readonly signal?: { readonly aborted: boolean };
}

/** The result of `runExperiment`. Times are in milliseconds, and a time is null if the wait that it measures never ended. */
export interface ExperimentResult {
  /** The scenario's name. */
  readonly experiment: string;
  /** Whether every run finished, met its expectations, and violated no invariant unexpectedly. */
  readonly ok: boolean;
  /** Why it isn't `ok`, in the words of `zablab run`, with the seed and a link. Empty if it is. */
  readonly explanation: string;
  /** False if the signal ended the experiment early. */
  readonly complete: boolean;
  /** The finding: any lost writes or unserved requests, and then the main measurement. */
  readonly answer: string;
  /** The unit of each measurement, by name. */
  readonly units: Readonly<Record<string, 'ms' | 'per-second' | 'count'>>;
  readonly settings: readonly ExperimentSetting[];
  /** Ordered by setting, then by seed. */
  readonly runs: readonly ExperimentRun[];
  /** Each distinct warning of any run. */
  readonly warnings: readonly Warning[];
  /** The table of measurements, with a row for each setting, starting with the header. */
  readonly table: readonly (readonly string[])[];
  /** Returns one row per run, as `--csv` writes it. */
  csv(): string;
  /** Returns the picture that `--plot` writes, or the same for another measurement. */
  svg(measurement?: string): string;
}

/** One combination of values, with each measurement summarized over the seeds. */
export interface ExperimentSetting {
  readonly values: Readonly<Record<string, string>>;
  readonly measurements: Readonly<Record<string, Readonly<Record<'lowest' | 'median' | 'highest', ExperimentFigure>>>>;
  /** The presets that the servers start with. */
  readonly presets: readonly string[];
  readonly timing: 'simple' | 'realistic';
}

/** A value, and the seed of the run that had it. */
export interface ExperimentFigure {
  readonly value: number | null;
  readonly seed: string;
  /** A lower bound, if the measurement is unfinished. */
  readonly atLeast?: number;
}

export interface ExperimentRun {
  readonly values: Readonly<Record<string, string>>;
  readonly seed: string;
  readonly ok: boolean;
  /** Values by name, such as `app outage`. */
  readonly measurements: Readonly<Record<string, number | null>>;
  /** The lower bound of each measurement that hadn't finished. */
  readonly atLeast: Readonly<Record<string, number>>;
  /** The names of the counts that could still have risen when the run ended. */
  readonly notFinal: readonly string[];
  /** By workload. `stopped` means that its requests hadn't resumed by the end. */
  readonly requests: Readonly<Record<string, { succeeded: number; rejected: number; errors: Record<string, number>; stopped: boolean }>>;
  readonly warnings: readonly Warning[];
  /** The leader that had a quorum at the end; null if there was none. */
  readonly leader: string | null;
  /** The running servers that ended outside that quorum. */
  readonly outsideQuorum: readonly string[];
  /** Expectations that weren't met. */
  readonly unmet: readonly string[];
  /** IDs of the invariants that were violated, unless the scenario expects that. */
  readonly violated: readonly string[];
  /** IDs of the invariants whose check gave up. */
  readonly inconclusive: readonly string[];
  readonly events: number;
  readonly traceHash: string;
  /** The scenario with this run's values and seed, for `simulate` or the workbench. */
  readonly scenario: string;
}
