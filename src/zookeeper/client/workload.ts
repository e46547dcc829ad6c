/**
 * Background traffic: commands that a client repeats by itself. The SendThread submits them between its other work, and
 * their state is part of the client's memory, so a workload forks and rewinds with the world.
 */

import { assert } from '../../base/assert.ts';
import { own, peek } from '../../base/parts.ts';
import { isWrite, type Operation } from '../server/protocol.ts';
import type { ClientState } from './client-state.ts';
import type { ClientContext } from './context.ts';
import type { Submission } from './items.ts';
import { isSequence } from './sequence.ts';
import { parseCommand } from './zkcli.ts';

/** Immutable. Times are on the client's own clock, in microseconds. */
export interface Workload {
  readonly name: string;
  /** zkCli commands, which may contain `$client` and `$n`. */
  readonly commands: readonly string[];
  /** Number of bytes to which the commands' data is padded. */
  readonly size: number;
  /** The parsed commands; null for those that contain `$n`. */
  readonly operations: readonly (Submission | null)[];
  /**
   * Requests per second, whether or not replies come. Null keeps `outstanding` requests in flight instead, and 0 sends
   * none.
   */
  readonly rate: number | null;
  readonly outstanding: number;
  /** No request is due at this time or later. */
  readonly endsAt: number;
  /** Number of requests so far. */
  readonly submitted: number;
  /** With a rate, the time at which the next request is due, with its fraction. Without one, the earliest time for it. */
  readonly nextAt: number;
  /** Calls in flight. With a rate, only a recipe such as `lock` counts, because the command after it must wait for it. */
  readonly awaited: readonly number[];
}

export interface WorkloadRequest {
  readonly operation: Submission;
  readonly call: number;
}

/** First call ID for workloads; other calls have lower IDs. Each client has its own range from here on. */
const FIRST_CALL = 10_000_000_000_000;
const CALLS_PER_CLIENT = 10_000_000_000;
/** Pause after a call that failed or never needed a server, so that a workload without a rate can't spin. */
const RETRY_PAUSE_US = 10_000;

const VARIABLE = /\$(?:(client|n)\b|\{(client|n)\})/g;
const COUNTER = /\$(?:n\b|\{n\})/;

export function isWorkloadCall(call: number): boolean {
  return call >= FIRST_CALL;
}

export function usesCounter(command: string): boolean {
  return COUNTER.test(command);
}

/** Replaces `$client`, and leaves `$n` as it is. */
export function withClientName(text: string, client: string): string {
  return text.replace(VARIABLE, (whole, bare, braced) => ((bare ?? braced) === 'n' ? whole : client));
}

/** Parses a command for the client's nth pass through its commands. Throws CommandError. */
export function workloadOperation(command: string, client: string, n: number, size: number): Submission {
  const { operation } = parseCommand(
    command.replace(VARIABLE, (_, bare, braced) => ((bare ?? braced) === 'n' ? String(n) : client)),
  );
  return size === 0 ? operation : withPaddedData(operation, size);
}

export function withPaddedData<T extends Submission | Operation>(operation: T, size: number): T {
  if (operation.op === 'multi') return { ...operation, ops: operation.ops.map((each) => withPaddedData(each, size)) };
  if (!('data' in operation)) return operation;
  return { ...operation, data: (typeof operation.data === 'string' ? operation.data : '').padEnd(size, '.') };
}

/** Parses the commands that are the same in every pass. */
export function constantOperations(commands: readonly string[], client: string, size: number): (Submission | null)[] {
  return commands.map((command) => (usesCounter(command) ? null : workloadOperation(command, client, 1, size)));
}

/** Returns the time at which the workload's next request is due; Infinity if it has ended or waits for a reply. */
function dueAt({ rate, outstanding, awaited, nextAt, endsAt }: Workload, now: number): number {
  if (rate === 0 || awaited.length >= outstanding) return Infinity;
  const at = rate === null ? Math.max(nextAt, now) : Math.floor(nextAt);
  return at < endsAt ? at : Infinity;
}

export function nextWorkloadRequestAt({ workloads }: Readonly<ClientState>, now: number): number {
  let first = Infinity;
  for (const workload of workloads) first = Math.min(first, dueAt(workload, now));
  return first;
}

/** Takes the request that has been due the longest; null if none is due. */
export function takeWorkloadRequest(ctx: ClientContext): WorkloadRequest | null {
  const { now } = ctx;
  const at = nextWorkloadRequestAt(peek(ctx.parts, ctx.refs.client), now);
  if (at > now) return null;

  const client = own(ctx.parts, ctx.refs.client);
  const index = client.workloads.findIndex((each) => dueAt(each, now) === at);
  const workload = client.workloads[index];
  assert(workload !== undefined, 'a workload is due');
  const { name, commands, size, operations, rate, outstanding, endsAt, submitted, nextAt, awaited } = workload;
  const step = submitted % commands.length;
  const pass = 1 + Math.floor(submitted / commands.length);
  const operation = operations[step] ?? workloadOperation(commands[step] ?? '', ctx.config.name, pass, size);
  const call = client.workloads.reduce((sum, each) => sum + each.submitted, FIRST_CALL + ctx.node * CALLS_PER_CLIENT);
  client.workloads = client.workloads.with(index, {
    name,
    commands,
    size,
    operations,
    rate,
    outstanding,
    endsAt,
    submitted: submitted + 1,
    // Time must pass between two requests, even where events and packets take none.
    nextAt: rate === null ? now + 1 : nextAt + 1_000_000 / rate,
    awaited: rate === null || isSequence(operation) ? [...awaited, call] : awaited,
  });

  ctx.note({ type: 'workload-request', workload: name, call, isWrite: changesData(operation), lateUs: now - at });
  return { operation, call };
}

function changesData(operation: Submission): boolean {
  return isSequence(operation) ? operation.op !== 'ls-recursive' && operation.op !== 'listquota' : isWrite(operation);
}

/** Makes room for the next request after a call has ended. Returns whether a workload was waiting for this call. */
export function endWorkloadCall(ctx: ClientContext, call: number, wasServed: boolean): boolean {
  const { workloads } = peek(ctx.parts, ctx.refs.client);
  const index = workloads.findIndex(({ awaited }) => awaited.includes(call));
  const workload = workloads[index];
  if (workload === undefined) return false;

  own(ctx.parts, ctx.refs.client).workloads = workloads.with(index, {
    ...workload,
    nextAt: wasServed ? workload.nextAt : Math.max(workload.nextAt, ctx.now + RETRY_PAUSE_US),
    awaited: workload.awaited.filter((each) => each !== call),
  });

  return true;
}

/**
 * Returns the workloads of a process that has just started. It doesn't make up for the requests that were due while it
 * was down.
 */
export function restartedWorkloads(workloads: readonly Workload[], now: number): readonly Workload[] {
  return workloads.length === 0
    ? workloads
    : workloads.map((each) => ({ ...each, nextAt: Math.max(each.nextAt, now), awaited: [] }));
}
