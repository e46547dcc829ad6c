/** The seven steps of lab 7. Each step has its own runs and is graded on its own. */

import type { PlannedFault } from './plan.ts';

export interface LogLabStep {
  readonly title: string;
  readonly points: number;
  /** Possible ensemble sizes. One is drawn for each run. */
  readonly servers: readonly number[];
  /** Lost messages per thousand, in runs with a bad network. */
  readonly lost: number;
  readonly faults: readonly [least: number, most: number];
  readonly kinds: readonly PlannedFault['do'][];
  /** Number of operations of each client. */
  readonly ops: number;
  /** Capacity of each server's disk, in characters. */
  readonly disk: number;
  /** Number of random runs per 100 hidden runs. Runs are slow, so a step whose bugs show up in most runs gets few. */
  readonly share: number;
}

/**
 * Part of a saved grade's key. Increase it when a change to the runs or the rules can change points, so that a class is
 * regraded as a whole.
 */
export const RUNS_REVISION = 5;

const LARGE_DISK = 1_000_000;
const CRASH = 'crash';

export const LOG_LAB_STEPS: readonly LogLabStep[] = [
  {
    title: 'Single server',
    points: 5,
    servers: [1],
    lost: 0,
    faults: [0, 0],
    kinds: [],
    ops: 8,
    disk: LARGE_DISK,
    share: 1,
  },
  {
    title: 'Persistence',
    points: 10,
    servers: [1],
    lost: 0,
    faults: [2, 6],
    kinds: [CRASH],
    ops: 8,
    disk: LARGE_DISK,
    share: 10,
  },
  {
    title: 'Leader election',
    points: 15,
    servers: [3, 4, 3, 5],
    lost: 50,
    faults: [4, 12],
    kinds: [CRASH, CRASH, 'cut'],
    ops: 0,
    disk: LARGE_DISK,
    share: 6,
  },
  {
    title: 'Log replication',
    points: 15,
    servers: [3, 5],
    lost: 100,
    faults: [0, 0],
    kinds: [],
    ops: 8,
    disk: LARGE_DISK,
    share: 3,
  },
  {
    title: 'Network partitions',
    points: 20,
    servers: [3, 4, 4, 5],
    lost: 30,
    faults: [2, 6],
    kinds: ['cut'],
    ops: 12,
    disk: LARGE_DISK,
    share: 4,
  },
  {
    title: 'Crashes and partitions',
    points: 25,
    servers: [3, 3, 5, 4],
    lost: 30,
    faults: [4, 14],
    kinds: [CRASH, CRASH, CRASH, 'cut'],
    ops: 14,
    disk: LARGE_DISK,
    share: 10,
  },
  {
    title: 'Snapshots',
    points: 10,
    servers: [3],
    lost: 10,
    faults: [1, 3],
    kinds: [CRASH, 'cut'],
    ops: 70,
    disk: 10_000,
    share: 2,
  },
];
