/** A recorded run of ZooKeeper or Raft, and what the page reads from it. test/generated/raft makes the recordings. */
import { assert } from '../../../src/base/assert.ts';
import type { RaftRole, StoryId } from '../../text/raft.ts';

/** @internal Only the recordings' generator needs these. */
export const SERVER_NAMES = ['s1', 's2', 's3', 's4', 's5'];
/** A run's number is its seed. */
export const RUN_NUMBERS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
export const SIDES = ['zookeeper', 'raft'] as const;
export const FATES = ['logged', 'committed', 'discarded'] as const;
/** The time of the first frame. The first fault comes at 0. */
export const BEFORE_START_MS = -1;

export type Side = (typeof SIDES)[number];

export interface LogEntry {
  /** A zxid or a term. */
  readonly tag: string;
  /** Null for a Raft leader's empty entry. */
  readonly value: string | null;
  readonly fate: (typeof FATES)[number];
}

export interface ServerState {
  readonly name: string;
  readonly role: RaftRole;
  /** The server that it follows or votes for. */
  readonly peer: string | null;
  readonly isPaused: boolean;
  /** ZooKeeper's currentEpoch, or Raft's term. */
  readonly epoch: number;
  readonly log: readonly LogEntry[];
  readonly isIsolated: boolean;
  /** The running servers that it can't reach, unless one of the two is isolated. */
  readonly cutFrom: readonly string[];
  readonly read: { readonly reply: string | null } | null;
}

export interface Frame {
  readonly ms: number;
  readonly servers: readonly ServerState[];
}

/** @internal The time, followed by each server's index in a table of states. */
export type PackedFrame = readonly [ms: number, ...states: number[]];

export interface RecordedRun extends Readonly<Record<Side, readonly Frame[]>> {
  /** The event of ZooKeeper's run after which the faults begin. */
  readonly startEvent: number;
}

export interface Recording {
  /** The text of the scenario that both sides played. */
  readonly scenario: string;
  readonly endMs: number;
  readonly runs: readonly RecordedRun[];
}

/** A run's result in a word, and whether the step's tally counts it. */
export interface Outcome {
  readonly label: string | null;
  readonly isCounted: boolean;
}

export function frameAt(frames: readonly Frame[], ms: number): Frame {
  const frame = frames.findLast((each) => each.ms <= ms);
  assert(frame !== undefined, 'a run begins before its first fault');
  return frame;
}

export function runOf({ runs }: Recording, number: number): RecordedRun {
  const run = runs[number - 1];
  assert(run !== undefined, 'every run is recorded');
  return run;
}

/** A deposed leader may not know it yet, so the highest epoch counts. */
export function leaderOf({ servers }: Frame): ServerState | undefined {
  return servers.filter(({ role }) => role === 'leader').toSorted((a, b) => b.epoch - a.epoch)[0];
}

/** Returns the times at which either side changes, and the end. */
export function listChanges({ zookeeper, raft }: RecordedRun, endMs: number): number[] {
  const times = new Set([...zookeeper, ...raft].map(({ ms }) => ms)).add(endMs);
  return [...times].toSorted((a, b) => a - b);
}

export function judgeRun(story: StoryId, frames: readonly Frame[]): Outcome {
  const last = frameAt(frames, Infinity);
  const leader = leaderOf(last);
  const name = leader?.name ?? null;
  const value = leader?.log.findLast((entry) => entry.fate === 'committed' && entry.value !== null)?.value ?? null;
  const reply = last.servers.find(({ read }) => read !== null)?.read?.reply ?? null;

  const outcomes: Record<StoryId, Outcome> = {
    tie: { label: name, isCounted: name === 's4' },
    tail: { label: value, isCounted: value === '8' },
    longest: { label: name, isCounted: name === 's5' },
    sync: { label: reply, isCounted: reply === '7' },
    partial: { label: name, isCounted: name !== null },
  };
  return outcomes[story];
}

/** Returns the number of the first run in which the sides differ, or of the first run if they never do. */
export function findTellingRun(story: StoryId, { runs }: Recording): number {
  const index = runs.findIndex(
    (run) => judgeRun(story, run.zookeeper).isCounted !== judgeRun(story, run.raft).isCounted,
  );
  return Math.max(index, 0) + 1;
}
