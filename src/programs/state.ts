/** The part of a program's state that's in the world, and the context of its thread. */

import { makePartKind, type Ref } from '../base/parts.ts';
import type { ClientContext } from '../zookeeper/client/context.ts';
import type { ClientNote } from '../zookeeper/client/note.ts';
import { NO_TURN, type ProgramHistory } from './history.ts';
import type { ProgramNote } from './note.ts';
import type { CallFailure, Report, SourceLine } from './program.ts';

/**
 * A sleep, or a call to another client that will fail at `at` unless it's answered. Times are on the client's clock, in
 * microseconds.
 */
export interface ProgramTimer {
  readonly id: number;
  readonly at: number;
  readonly call: { readonly peer: string; readonly failure: CallFailure } | null;
}

/** Its arrays are replaced, never modified. */
export interface ProgramState {
  /** The latest turn in the program's history. */
  turn: number;
  /** Whether the program exceeded a limit. */
  isStopped: boolean;
  /** Number of IDs used so far. It outlasts the process, so that a late reply matches no new call. */
  usedIds: number;
  /** Unanswered requests to ZooKeeper. */
  requests: readonly { readonly id: number; readonly isSequence: boolean }[];
  /** Ordered by time. */
  timers: readonly ProgramTimer[];
  waitsAt: readonly SourceLine[];
  /** The number of requests, calls, and sleeps in the second that began at `countedSince`. */
  recentOperations: number;
  countedSince: number;
  historySize: number;
}

/** A turn's number depends on the order in which forks ran, so it isn't part of the state's hash. */
export const PROGRAM = makePartKind<ProgramState>('program', {
  copy: (state) => ({ ...state }),
  skip: ['turn', 'at', 'countedSince'],
});

export interface ProgramContext extends ClientContext {
  readonly refs: ClientContext['refs'] & { readonly program: Ref<ProgramState> };
  readonly history: ProgramHistory;
  /** Clients' names by node, with null for a server. */
  readonly peers: readonly (string | null)[];
  note(note: ClientNote | ProgramNote): void;
}

export function makeProgramState(usedIds: number): ProgramState {
  return {
    turn: NO_TURN,
    isStopped: false,
    usedIds,
    requests: [],
    timers: [],
    waitsAt: [],
    recentOperations: 0,
    countedSince: 0,
    historySize: 0,
  };
}

export function reportedValue(report: Report, name: string): string | undefined {
  return report.find(([each]) => each === name)?.[1];
}

export function mergeReport(report: Report, values: Report): Report {
  return [...new Map([...report, ...values])];
}
