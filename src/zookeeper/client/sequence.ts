/**
 * Commands that consist of several requests: the types of their requests, answers and output. run-sequence.ts runs
 * them.
 */

import type { Zxid } from '../../base/zxid.ts';
import type { ErrorCode, Result } from '../server/protocol.ts';
import type { ClientOperation, SequenceOperation } from './items.ts';

/** Result of an operation or a wait. */
export interface OperationResult {
  readonly error: ErrorCode;
  readonly result: Result | null;
  /** Path of the event; empty if the wait timed out. Absent if the program waited for a single path without a timeout. */
  readonly path?: string;
  /** Type of the watch event that ended a wait. */
  readonly event?: string;
}

/**
 * Returns the error that the library reports. For a failed multi this is the first error of its parts, although the
 * reply header says OK (MULTI-03).
 */
export function errorOf({ error, result }: OperationResult): ErrorCode {
  if (error !== 'OK' || result?.op !== 'multi') return error;
  return result.results.find((part) => part.error !== 'OK')?.error ?? 'OK';
}

/** A line of a command's output, as data. */
export type OutputLine =
  | { readonly key: 'path'; readonly path: string }
  /** Quota of a node: limits and usage in StatsTrack's text form. */
  | { readonly key: 'quota'; readonly limits: string; readonly usage: string }
  | { readonly key: 'no-quota'; readonly path: string }
  /** Warning that the current usage exceeds the new limit. */
  | { readonly key: 'beyond-quota'; readonly limit: 'count' | 'bytes'; readonly usage: number }
  /** A node above or below already has a quota, and only one on each path is allowed. */
  | { readonly key: 'other-quota'; readonly where: 'parent' | 'child'; readonly path: string }
  | { readonly key: 'not-all-deleted' }
  | { readonly key: 'acl-not-set'; readonly path: string; readonly error: ErrorCode }
  /** Success of a guarded write: the path written, its zxid, and the writer's own node, which represents the lock. */
  | { readonly key: 'written'; readonly path: string; readonly zxid: Zxid; readonly lock: string };

/**
 * Outcome of a command. The error is BADARGUMENTS if zkCli itself rejects the arguments, without a code from the
 * server.
 */
export interface SequenceOutcome {
  readonly error: ErrorCode;
  readonly output: readonly OutputLine[];
}

/**
 * Request to wait for an event on `path`, on which the program has set a watch. `before` is the node that precedes the
 * program's own.
 */
export interface Await {
  readonly op: 'await';
  /** Path of the watched node; empty to wait only for the timeout. */
  readonly path: string;
  readonly before: string;
  /** Further watched paths. The first event on any of them ends the wait. */
  readonly others?: readonly string[];
  /** Timeout of the wait, in virtual microseconds. */
  readonly forUs?: number;
}

/** What a program can request: an operation, or a wait. */
export type ProgramRequest = ClientOperation | Await;

export type Program<T = SequenceOutcome> = Generator<ProgramRequest, T, OperationResult>;

/** State of a running command. `call` is its call number. The object is immutable. */
export interface RunningSequence {
  readonly call: number;
  readonly command: SequenceOperation;
  readonly answers: readonly OperationResult[];
  /** Name prefix of the nodes that the command creates. */
  readonly tag: string;
  /** The application's own node in the recipe when the command began; null if it had none. */
  readonly held: string | null;
  /** Events that arrived but were not requested yet. */
  readonly heard: readonly { readonly path: string; readonly event: string }[];
  /** Path that the program waits for; null if it does not wait. */
  readonly waits: string | null;
  readonly waitsToo?: readonly string[];
  /** Virtual time at which the wait ends without an event, in microseconds. */
  readonly wakesAt?: number;
}

export function beginSequence(
  command: SequenceOperation,
  call: number,
  client: string,
  held: string | null,
): RunningSequence {
  return { call, command, answers: [], tag: tagOf(client, call), held, heard: [], waits: null };
}

/** Returns a tag that is unique to the call, so that a client can recognize its own znode after losing its connection. */
export function tagOf(client: string, call: number): string {
  return `${client}-${call}`;
}

const SEQUENCES: ReadonlySet<string> = new Set<SequenceOperation['op']>([
  'deleteall',
  'ls-recursive',
  'setAcl-recursive',
  'lock',
  'unlock',
  'guarded-set',
  'elect',
  'resign',
  'offer',
  'take',
  'enter',
  'leave',
  'setquota',
  'listquota',
  'delquota',
]);

export function isSequence(operation: { readonly op: string }): operation is SequenceOperation {
  return SEQUENCES.has(operation.op);
}
