/** Running totals of one workload, over all its clients. */

import { addLatency, type Latencies } from './latencies.ts';
import type { RequestEnding } from './requests.ts';
import type { RequestOutcome, RequestSample } from './samples.ts';

export interface ClientTally {
  readonly node: number;
  /** The client's current measuring period, from the end of its warmup until it stops sending. */
  from: number;
  to: number;
  /** The name of each command in its list; empty if it repeats a single one. */
  commands: readonly string[];
  hasRate: boolean;
  hasWritten: boolean;
  /** Number of the client's pending requests. */
  waiting: number;
  /** Time at which the client began waiting for an answer; null if it isn't waiting. */
  waitingSince: number | null;
  /** Whether a request has ended without an answer during this wait. */
  hasFailed: boolean;
  /** Whether a read-only server has refused a write during this wait, which a read therefore doesn't end. */
  needsWrite: boolean;
  /** How far its first connection has put it behind its rate. It shrinks as the client catches up. */
  connectionLagUs: number;
  answeredAt: number;
  lastEndedAt: number;
  /** The longest recent wait without a failure, and when it ended. It tells a slow service from a stuck one. */
  usualUs: number;
  usualAt: number;
}

export interface RequestTally {
  readonly outcomes: Record<RequestOutcome, number>;
  /** Number of failed and unknown requests by error. Those of a client that died have none. */
  readonly errors: Map<string, number>;
  /** Number of failed requests that a server answered. */
  rejected: number;
  /** Number of requests that succeeded during their client's measuring period, which excludes the warmup. */
  completed: number;
  readonly latencies: Latencies;
  /** Of the requests that waited for their client's first connection, timed from that connection. */
  readonly firstLatencies: Latencies;
}

export interface WorkloadTally extends RequestTally {
  readonly name: string;
  /** False if only programs measure their work under this name. */
  isScripted: boolean;
  /** Totals for each client, by node index. */
  readonly clients: Map<number, ClientTally>;
  /** Totals for each command of a list, by its name. */
  readonly commands: Map<string, RequestTally>;
  expired: number;
  /** Time up to `accountedUntil` in which some client was in its measuring period. */
  measuredUs: number;
  accountedUntil: number;
  /**
   * Longest time that a client went without an answer, and whether any gave up. Neither covers the waits still in
   * progress.
   */
  outageUs: number;
  hasUnfinishedWait: boolean;
}

export function makeRequestTally(): RequestTally {
  return {
    outcomes: { confirmed: 0, failed: 0, unknown: 0, lost: 0 },
    errors: new Map(),
    rejected: 0,
    completed: 0,
    latencies: new Map(),
    firstLatencies: new Map(),
  };
}

/** Returns the workload's tally, and adds it if it's new. */
export function openWorkload(workloads: Map<string, WorkloadTally>, name: string): WorkloadTally {
  const known = workloads.get(name);
  if (known !== undefined) return known;

  const totals = {
    isScripted: false,
    expired: 0,
    measuredUs: 0,
    accountedUntil: 0,
    outageUs: 0,
    hasUnfinishedWait: false,
  };

  const tally: WorkloadTally = { ...makeRequestTally(), ...totals, name, clients: new Map(), commands: new Map() };
  workloads.set(name, tally);
  return tally;
}

/** Returns the client's tally in this workload. A new one is measured from now on. */
export function joinWorkload(
  workloads: Map<string, WorkloadTally>,
  name: string,
  node: number,
  now: number,
): ClientTally {
  const { clients } = openWorkload(workloads, name);
  const known = clients.get(node);
  if (known !== undefined) return known;

  const client: ClientTally = {
    node,
    from: now,
    to: Infinity,
    commands: [],
    hasRate: false,
    hasWritten: false,
    waiting: 0,
    waitingSince: null,
    hasFailed: false,
    needsWrite: false,
    connectionLagUs: 0,
    answeredAt: 0,
    lastEndedAt: now,
    usualUs: 0,
    usualAt: 0,
  };

  clients.set(node, client);
  return client;
}

export function copyWorkloadTally(tally: WorkloadTally): WorkloadTally {
  return {
    ...copyRequestTally(tally),
    clients: new Map([...tally.clients].map(([node, client]) => [node, { ...client }])),
    commands: new Map([...tally.commands].map(([name, own]) => [name, copyRequestTally(own)])),
  };
}

function copyRequestTally<T extends RequestTally>(tally: T): T {
  return {
    ...tally,
    outcomes: { ...tally.outcomes },
    errors: new Map(tally.errors),
    latencies: new Map(tally.latencies),
    firstLatencies: new Map(tally.firstLatencies),
  };
}

/** Returns how long at least one client has been in its measuring period. */
export function measuredTime({ clients, measuredUs, accountedUntil }: WorkloadTally, now: number): number {
  let total = measuredUs;
  let covered = accountedUntil;
  for (const { from, to } of [...clients.values()].sort((a, b) => a.from - b.from)) {
    const length = Math.min(to, now) - Math.max(from, covered);
    if (length <= 0) continue;
    total += length;
    covered = Math.min(to, now);
  }
  return total;
}

export function countSubmitted(client: ClientTally, { dueAt, isWrite }: RequestSample): void {
  client.waiting += 1;
  client.waitingSince ??= Math.max(dueAt, client.answeredAt);
  client.hasWritten ||= isWrite;
}

export function countEnded(
  tally: WorkloadTally,
  client: ClientTally,
  request: RequestSample,
  ending: RequestEnding,
  now: number,
): void {
  client.waiting -= 1;
  client.lastEndedAt = now;
  countIn(tally, client, request, ending, now);
  const own = request.command === null ? undefined : tally.commands.get(request.command);
  if (own !== undefined) countIn(own, client, request, ending, now);
}

function countIn(
  tally: RequestTally,
  { from, to }: ClientTally,
  request: RequestSample,
  ending: RequestEnding,
  now: number,
): void {
  const { outcome, error, isAnswered } = ending;
  tally.outcomes[outcome] += 1;
  if (outcome === 'confirmed') {
    if (now >= from && now <= to) tally.completed += 1;
    if (request.isTimed) addLatency(tally.latencies, now - request.dueAt);
    else if (now >= from) addLatency(tally.firstLatencies, now - request.dueAt);
    return;
  }

  if (error !== null) tally.errors.set(error, (tally.errors.get(error) ?? 0) + 1);
  if (isAnswered) tally.rejected += 1;
}
