/**
 * What a client's program is, and how it talks to the world. A program's state depends only on its inputs, and it acts
 * only through its commands, so the same inputs rebuild it in any fork.
 */

import type { Submission } from '../zookeeper/client/items.ts';
import type { ClientStateName, WatchTable } from '../zookeeper/client/note.ts';
import type { OutputLine } from '../zookeeper/client/sequence.ts';
import type { ErrorCode, Result } from '../zookeeper/server/protocol.ts';

/** Source code by file name, with the main file first. */
export type ProgramFiles = Readonly<Record<string, string>>;

export interface ClientProgram {
  readonly files: ProgramFiles;
  /** The export that the client runs. */
  readonly entry: string;
  readonly options: Readonly<Record<string, unknown>>;
}

export interface SourceLine {
  readonly file: string;
  readonly line: number;
}

export interface ZooKeeperReply {
  readonly error: ErrorCode;
  readonly result: Result | null;
  /** Output of a command that makes several requests; empty for a single request. */
  readonly output: readonly OutputLine[];
}

export interface CallFailure {
  readonly code: string;
  readonly message: string;
}

/** How a call between two clients ended. `reply` is JSON, or empty for undefined. */
export type CallOutcome = { readonly reply: string } | CallFailure;

export type ConnectionState = 'connected' | 'suspended' | 'lost';

export type ProgramEvent =
  /** The program numbers its requests, sleeps, and calls from `firstId`, so their IDs are unique in the run. */
  | { readonly type: 'start'; readonly name: string; readonly seed: number; readonly firstId: number }
  | { readonly type: 'reply'; readonly id: number; readonly reply: ZooKeeperReply }
  | { readonly type: 'watch'; readonly event: string; readonly path: string; readonly consumed: readonly WatchTable[] }
  | { readonly type: 'connection'; readonly state: ConnectionState }
  | { readonly type: 'wake'; readonly id: number }
  | { readonly type: 'call'; readonly id: number; readonly from: string; readonly message: string }
  | { readonly type: 'call-end'; readonly id: number; readonly outcome: CallOutcome };

/** An event, with everything else that the program can see while it handles it. */
export interface ProgramInput {
  readonly event: ProgramEvent;
  readonly nowMs: number;
  readonly state: ClientStateName;
  readonly session: string;
}

/** Reported values as text, in the order in which they were first reported. */
export type Report = readonly (readonly [name: string, value: string])[];

/** A program that exceeds a `limit` is stopped until its process restarts. After the others, it continues. */
export type FailureKind = 'assertion' | 'exception' | 'limit';

export type WarningCause = 'rejection' | 'measure' | 'request' | 'ended-watch' | 'stat-field';

/** A likely mistake. Only a rejection changes the run's verdict, if it's still unhandled at the end. */
export interface ProgramWarning {
  readonly cause: WarningCause;
  readonly message: string;
  readonly place: SourceLine | null;
}

export type ProgramAction =
  /** A warning is withdrawn if the program deals with its cause later. */
  | { readonly type: 'warn'; readonly warning: ProgramWarning; readonly isWithdrawn: boolean }
  | { readonly type: 'reach'; readonly assertion: SourceLine }
  | { readonly type: 'cancel-sleep'; readonly id: number }
  | { readonly type: 'request'; readonly id: number; readonly operation: Submission }
  | { readonly type: 'open' }
  | { readonly type: 'sleep'; readonly id: number; readonly us: number }
  | {
      readonly type: 'call';
      readonly id: number;
      readonly to: string;
      readonly message: string;
      readonly timeoutUs: number;
    }
  | { readonly type: 'answer'; readonly id: number; readonly outcome: CallOutcome }
  | { readonly type: 'report'; readonly values: Report }
  | { readonly type: 'log'; readonly text: string }
  | { readonly type: 'begin-measure'; readonly id: number; readonly workload: string }
  | { readonly type: 'end-measure'; readonly id: number; readonly error: string | null }
  | { readonly type: 'fail'; readonly kind: FailureKind; readonly message: string };

export type ProgramCommand = ProgramAction & { readonly place: SourceLine | null };

/** What a program did with one input. */
export interface ProgramOutput {
  readonly commands: readonly ProgramCommand[];
  /** Its unfinished `await`s, the latest first. */
  readonly waitsAt: readonly SourceLine[];
}

const FIRST_ID = 1_000_000_000_000;
const IDS_PER_CLIENT = 1_000_000_000;

/** Programs' call IDs lie above the script's and below the workloads'. */
export function firstIdOf(node: number): number {
  return FIRST_ID + node * IDS_PER_CLIENT;
}

export function callerOf(id: number): number {
  return Math.floor((id - FIRST_ID) / IDS_PER_CLIENT);
}

export function mainFileOf(files: ProgramFiles): string {
  return Object.keys(files)[0] ?? '';
}
