/**
 * The types of `zablab/node`: runs an application in virtual time against a simulated ensemble. The application's code and its ZooKeeper client stay
 * unchanged. Until `release`, the simulation provides the sockets, timers, clock and random numbers of this Node process.
 *
 *     const sim = takeOver();
 *     try {
 *       const alice = sim.program('alice', () => startMyService(sim.connectString));
 *       await sim.until(() => alice.isLeader);
 *       sim.pause('alice');
 *       await sim.advance(10_000);
 *     } finally {
 *       sim.release();
 *     }
 */
import type { SeedsSetup, Setup, SimulateOptions, Simulation } from '../library/simulate-types.js';

/** Options of `takeOver`: those of `simulate`, the servers' addresses, and their system properties. */
export interface TakeOverOptions extends SimulateOptions {
  /** The addresses that the application connects to, such as `zk1:2181,zk2:2181`. Default: 127.0.0.1, with consecutive ports from 2181. */
  readonly connectString?: string;
  /**
   * System properties of the servers. For SASL, name a JAAS file with `java.security.auth.login.config`, and set `authProvider.1` in `config` as in
   * a zoo.cfg. TLS isn't available.
   */
  readonly properties?: Readonly<Record<string, string | number | boolean>>;
}

/** What `takeOver` takes: its own options, and any key of a `Setup` except `script`. */
export type TakeOverSetup = Omit<Setup, 'script'> & Pick<TakeOverOptions, 'connectString' | 'properties'>;

/**
 * A simulation that hosts applications in this process. A program's name works wherever a simulated client's does, in methods,
 * faults, and conditions. If a script line names a server, as in `{ kill: leader, as: old }`, that name lasts until `release`.
 */
export interface TakenOver extends Omit<Simulation, 'addClient' | 'fork'> {
  /** Connect string of the simulated ensemble, for the application's ZooKeeper client. */
  readonly connectString: string;
  /**
   * Runs `main` as a simulated process with this name, and returns its result. Every timer and connection that `main` opens, now or later,
   * belongs to that process. After `kill`, `restart` runs `main` again.
   */
  program<T>(name: string, main: () => T): T;
  /** Returns the run as a recorded session, which you can save and open with the web UI, `zablab replay`, or other commands. */
  toScenario(): string;
  /** Ends the simulation and restores Node's own sockets, timers, clock and random numbers. Programs that still run receive no more events. */
  release(): void;
}

/** Starts a simulation for this process. Throws an Error for invalid options, or if another simulation has not been released. */
export declare function takeOver(options?: TakeOverSetup): TakenOver;

/**
 * Runs a test once per seed, each time with different random faults. It works like `forSeeds` in `zablab`, but calls `takeOver` and
 * `release` around each run.
 */
export declare function forSeeds(
  seeds: number | Iterable<number | string>,
  options: TakeOverSetup & Pick<SeedsSetup, 'faults'>,
  test: (sim: TakenOver) => Promise<void>,
): Promise<void>;
