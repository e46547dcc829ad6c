// The interface through which a comparison controls an ensemble, whether real or Zablab's.

import type { Address } from './client.ts';
import type { Role, Setup } from './setups.ts';

export interface Target {
  /** The ZooKeeper release that the servers run or simulate. */
  readonly release: string;
  /**
   * Number of times that a timed-out case is repeated, each in a new ensemble. A real server occasionally leaves a
   * request unanswered.
   */
  readonly retries: number;
  start(setup: Setup): Promise<Running>;
}

export interface Running {
  /** Id of the server that has each role now. */
  readonly sids: ReadonlyMap<Role, number>;
  address(role: Role): Address;
  /** Patterns that match values of this run, such as ports, each with its replacement. */
  readonly places: readonly (readonly [RegExp, string])[];
  /**
   * Holds back all packets from the leader to this learner. The other direction stays open. `release` delivers
   * everything.
   */
  hold(role: Role): void;
  release(role: Role): void;
  /** Kills the server as SIGKILL does. */
  kill(role: Role): Promise<void>;
  /** Restarts the server with its disk. Does not wait until it serves clients. */
  restart(role: Role): Promise<void>;
  /** Waits until all live servers serve clients, then assigns the roles again. A dead server becomes `other`. */
  reelected(): Promise<void>;
  stop(): Promise<void>;
}
