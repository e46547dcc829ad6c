/**
 * Keeps every request that the measurements report, in a form that can rewind, and the stretches in which no write got
 * through.
 */

import type { Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum } from '../../ensemble/health.ts';
import type { Wait } from '../../measurements/outages.ts';
import { NO_WORKLOAD, requestKey, type RequestEnding } from '../../measurements/requests.ts';
import type { RequestSample } from '../../measurements/samples.ts';
import type { MeasurementState } from '../../measurements/state.ts';
import type { OutcomeCounts } from '../../text/measurements.ts';
import { isWorkloadCall } from '../../zookeeper/client/workload.ts';
import { groupByKey } from '../logs/collapse.ts';
import { countUpToEvent, entriesUpTo } from '../record/binary-search.ts';

interface Moment {
  readonly event: number;
  readonly at: number;
}

export interface RequestEnd extends Moment, RequestEnding, Pick<RequestSample, 'session' | 'xid' | 'zxid' | 'isTimed'> {
  readonly latencyUs: number;
}

/** Its moment is when the client submitted it, which can be after it was due. */
export interface RequestRecord extends Moment, Pick<RequestSample, 'workload' | 'call' | 'isWrite' | 'dueAt'> {
  readonly node: number;
  /**
   * Whether stalls count it as a write. A workload's reads do if it also writes, or else one outage would fall apart
   * between its writes.
   */
  readonly isProbe: boolean;
  /** When a recipe stopped waiting for a server, when it began again, and so on in turn. */
  turns: readonly Moment[];
  end: RequestEnd | null;
  /** Event at which this confirmed write turned out to be lost; 0 for none. */
  lostBy: number;
}

/** The totals after an event. The counts of outcomes cover writes only. */
interface Tally extends OutcomeCounts {
  readonly event: number;
  readonly waiting: number;
  readonly waitingWrites: number;
  /**
   * Start of the current stall: the time of the first write made since a write was last answered; null if there is
   * none.
   */
  readonly stalledSince: number | null;
  /**
   * Until when clients try to write: the end of the workloads that await an answer, or else the time of the last
   * attempt.
   */
  readonly triesUntil: number;
}

/** A stretch in which clients tried to write, and no server answered. */
export interface Stall {
  readonly from: number;
  readonly to: number;
  readonly isOver: boolean;
  /** Whether an answer ended it. Otherwise, its length is a lower bound. */
  readonly hasResumed: boolean;
}

export interface RequestHistory {
  /** In the order in which they were made. */
  readonly requests: RequestRecord[];
  /** By `requestKey`. */
  readonly open: Map<number | string, RequestRecord>;
  /** The waits of workloads that have ended, each with its last event. */
  readonly waits: (Wait & { readonly event: number })[];
  readonly tallies: Tally[];
  readonly writingWorkloads: Set<string>;
  /** `event` ended the stall. */
  readonly stalls: (Stall & { readonly event: number })[];
  /** First event of background traffic; 0 for none. */
  trafficSince: number;
}

const NO_REQUESTS: Tally = {
  event: 0,
  confirmed: 0,
  failed: 0,
  unknown: 0,
  lost: 0,
  waiting: 0,
  waitingWrites: 0,
  stalledSince: null,
  triesUntil: 0,
};

/** Shorter stalls are ordinary latency, and aren't recorded. */
const STALL_MIN_US = 100_000;
/** A call outside a workload has no schedule, so unanswered calls that are this close share one stall. */
const GAP_MAX_US = 1_500_000;

export function makeRequestHistory(): RequestHistory {
  return {
    requests: [],
    open: new Map(),
    waits: [],
    tallies: [],
    writingWorkloads: new Set(),
    stalls: [],
    trafficSince: 0,
  };
}

export function requestHistoryUpTo(
  { requests, waits, tallies, stalls, trafficSince }: RequestHistory,
  id: number,
): RequestHistory {
  const kept = entriesUpTo(requests, id).map((request) => requestAt(request, id));
  return {
    requests: kept,
    open: new Map(
      kept.filter(({ end }) => end === null).map((request) => [requestKey(request.node, request.call), request]),
    ),
    waits: entriesUpTo(waits, id),
    tallies: entriesUpTo(tallies, id),
    writingWorkloads: new Set(kept.flatMap(({ isWrite, workload }) => (isWrite ? workload : []))),
    stalls: entriesUpTo(stalls, id),
    trafficSince: trafficSince > id ? 0 : trafficSince,
  };
}

/** Returns a copy of the request with only what's known at event `id`. */
export function requestAt(request: RequestRecord, id: number): RequestRecord {
  const { end, lostBy } = request;
  const turns = request.turns.length === 0 ? request.turns : request.turns.filter(({ event }) => event <= id);
  return { ...request, turns, end: end !== null && end.event <= id ? end : null, lostBy: lostBy <= id ? lostBy : 0 };
}

export function tallyAt({ tallies }: RequestHistory, id: number): Tally {
  return tallies[countUpToEvent(tallies, id) - 1] ?? NO_REQUESTS;
}

/** The requests that wait for a server at event `id`, oldest first. A recipe has the time of its latest request. */
export function waitingRequests(history: RequestHistory, id: number): RequestRecord[] {
  const { waiting } = tallyAt(history, id);
  const found: RequestRecord[] = [];
  for (let i = countUpToEvent(history.requests, id) - 1; i >= 0 && found.length < waiting; i--) {
    const request = history.requests[i];
    if (request === undefined || (request.end?.event ?? Infinity) <= id) continue;
    const known = requestAt(request, id);
    if (waitsForServer(known)) found.push({ ...known, at: known.turns.at(-1)?.at ?? known.at });
  }
  return found.reverse();
}

/** The request's latency or, if it's still pending, how long it has waited. */
export function latencyOf({ dueAt, end }: RequestRecord, now: number): number {
  return end?.latencyUs ?? now - dueAt;
}

/**
 * Returns how long the servers took to answer; 0 if it's unfinished. For a recipe, that's its slowest request, because
 * between those it waits for other clients, such as a lock's holder.
 */
export function serverLatency({ at, turns, end }: RequestRecord): number {
  if (end === null) return 0;
  if (turns.length === 0) return end.latencyUs;

  const times = [at, ...turns.map((turn) => turn.at), end.at];
  return times.reduce((most, from, i) => (i % 2 === 0 ? Math.max(most, (times[i + 1] ?? from) - from) : most), 0);
}

/** Whether it's a program's measured work, which may wait for other things than ZooKeeper. */
export function isMeasured({ workload, call }: RequestRecord): boolean {
  return workload !== NO_WORKLOAD && !isWorkloadCall(call);
}

/** Whether a loss of any of these writes would be noticed. A program's measured work has no transaction to look for. */
export function canDetectLoss(requests: readonly RequestRecord[]): boolean {
  return requests.every(({ call, end }) => end?.outcome !== 'confirmed' || end.xid !== 0 || isWorkloadCall(call));
}

/** A follower's clients are always somewhat slower than the leader's. */
const SPREAD = { factor: 3, leastUs: 20_000 } as const;

/**
 * Returns the median latency of these finished requests; null for none. Those of a schedule don't count, because no
 * time passes in it.
 */
export function medianLatency(requests: readonly RequestRecord[]): number | null {
  const sorted = requests
    .map(serverLatency)
    .filter((latencyUs) => latencyUs > 0)
    .sort((a, b) => a - b);
  return sorted[(sorted.length - 1) >> 1] ?? null;
}

export interface ClientLatency {
  readonly node: number;
  readonly latencyUs: number;
}

/** Returns the fastest and the slowest client, if one figure would describe neither; otherwise null. */
export function findLatencyExtremes(
  requests: readonly RequestRecord[],
): readonly [ClientLatency, ClientLatency] | null {
  const clients = groupByKey(requests, ({ node }) => String(node))
    .map((own) => ({ node: own[0].node, latencyUs: medianLatency(own) ?? 0 }))
    .filter(({ latencyUs }) => latencyUs > 0)
    .sort((a, b) => a.latencyUs - b.latencyUs);

  const [fastest, slowest] = [clients[0], clients.at(-1)];
  if (fastest === undefined || slowest === undefined) return null;

  const differ = slowest.latencyUs >= Math.max(SPREAD.factor * fastest.latencyUs, fastest.latencyUs + SPREAD.leastUs);
  return differ ? [fastest, slowest] : null;
}

/** The stalls up to event `id` that reach past `since`. The last one may still be going on at `time`. */
export function stallsSince(history: RequestHistory, since: number, id: number, time: number): Stall[] {
  const ended = entriesUpTo(history.stalls, id);
  return [...ended, ...(latestStall(tallyAt(history, id), time) ?? [])].filter(
    ({ from, to }) => to > since && to - from >= STALL_MIN_US,
  );
}

function latestStall({ stalledSince, waitingWrites, triesUntil }: Tally, time: number): [Stall] | null {
  if (stalledSince === null) return null;
  const isOver = waitingWrites === 0 && time - triesUntil > GAP_MAX_US;
  return [{ from: stalledSince, to: isOver ? triesUntil : time, isOver, hasResumed: false }];
}

/** Records what the latest event changed, and returns the requests that it ended. */
export function recordRequests(
  history: RequestHistory,
  ensemble: Ensemble,
  measurements: MeasurementState,
): RequestRecord[] {
  const { id: event, at } = ensemble.world.record;
  const ended: RequestRecord[] = [];
  for (const change of measurements.changes ?? []) {
    if (change.type === 'waited') history.waits.push({ ...change.wait, event });
    else if (change.type === 'lost') countLost(history, event, change.zxids);
    else if (change.type === 'began') begin(history, change.request, { event, at });
    else {
      const { client, call, session, xid, zxid, isTimed, dueAt } = change.request;
      const request = history.open.get(requestKey(client, call));
      if (request === undefined) continue;

      const reply = change.type === 'step' ? change.reply : change.ending;
      // A server can answer reads without a quorum.
      const endsStall =
        request.isProbe && reply?.isAnswered === true && (request.isWrite || findWorkingQuorum(ensemble) !== null);
      if (change.type === 'step') takeTurn(history, request, { event, at }, reply, endsStall);
      else {
        finish(
          history,
          request,
          { ...change.ending, event, at, session, xid, zxid, isTimed, latencyUs: at - dueAt },
          endsStall,
        );
        ended.push(request);
      }
    }
  }

  followWorkloads(history, measurements, { event, at });
  return ended;
}

/** A stall lasts while the measurements count a workload as waiting, however far apart its requests are. */
function followWorkloads(history: RequestHistory, { workloads }: MeasurementState, { event, at }: Moment): void {
  const last = history.tallies.at(-1) ?? NO_REQUESTS;
  if (last.stalledSince === null || last.waitingWrites > 0 || last.triesUntil < at) return;

  const clients = [...history.writingWorkloads].flatMap((name) => [...(workloads.get(name)?.clients.values() ?? [])]);
  const triesUntil = clients.reduce(
    (latest, { waitingSince, to }) => (waitingSince === null ? latest : Math.max(latest, to)),
    at,
  );

  if (triesUntil !== last.triesUntil) addTally(history, { ...last, event, triesUntil });
}

function waitsForServer({ turns }: RequestRecord): boolean {
  return turns.length % 2 === 0;
}

function addTally({ tallies }: RequestHistory, tally: Tally): void {
  if (tallies.at(-1)?.event === tally.event) tallies.pop();
  tallies.push(tally);
}

function endStall(
  { stalls }: RequestHistory,
  event: number,
  from: number | null,
  to: number,
  hasResumed: boolean,
): void {
  if (from !== null && to - from >= STALL_MIN_US) stalls.push({ event, from, to, isOver: true, hasResumed });
}

function begin(
  history: RequestHistory,
  { workload, client: node, call, isWrite, dueAt }: RequestSample,
  { event, at }: Moment,
): void {
  if (isWrite) history.writingWorkloads.add(workload);
  const isProbe = isWrite || (isWorkloadCall(call) && history.writingWorkloads.has(workload));
  const request: RequestRecord = {
    event,
    at,
    node,
    workload,
    call,
    isWrite,
    isProbe,
    dueAt,
    turns: [],
    end: null,
    lostBy: 0,
  };

  history.requests.push(request);
  history.open.set(requestKey(node, call), request);
  if (history.trafficSince === 0 && workload !== NO_WORKLOAD) history.trafficSince = event;
  startWaiting(history, request, request);
}

function takeTurn(
  history: RequestHistory,
  request: RequestRecord,
  moment: Moment,
  reply: RequestEnding | null,
  endsStall: boolean,
): void {
  if (waitsForServer(request) === (reply === null)) return;
  request.turns = [...request.turns, moment];
  if (reply === null) startWaiting(history, request, moment);
  else stopWaiting(history, request, moment, endsStall);
}

function finish(history: RequestHistory, request: RequestRecord, end: RequestEnd, endsStall: boolean): void {
  request.end = end;
  history.open.delete(requestKey(request.node, request.call));
  if (waitsForServer(request)) stopWaiting(history, request, end, endsStall);
  const last = history.tallies.at(-1) ?? NO_REQUESTS;
  if (request.isWrite) addTally(history, { ...last, event: end.event, [end.outcome]: last[end.outcome] + 1 });
}

function startWaiting(history: RequestHistory, request: RequestRecord, { event, at }: Moment): void {
  const last = history.tallies.at(-1) ?? NO_REQUESTS;
  const next = { ...last, event, waiting: last.waiting + 1 };
  if (!request.isProbe) return addTally(history, next);

  const [stall] = latestStall(last, at) ?? [];
  if (stall?.isOver === true) endStall(history, event, stall.from, stall.to, false);
  const stalledSince = stall === undefined || stall.isOver ? at : stall.from;
  addTally(history, { ...next, waitingWrites: last.waitingWrites + 1, stalledSince, triesUntil: at });
}

function stopWaiting(history: RequestHistory, request: RequestRecord, { event, at }: Moment, endsStall: boolean): void {
  const last = history.tallies.at(-1) ?? NO_REQUESTS;
  const next = { ...last, event, waiting: last.waiting - 1 };
  if (!request.isProbe) return addTally(history, next);

  if (endsStall) endStall(history, event, last.stalledSince, at, true);
  const stalledSince = endsStall ? null : last.stalledSince;
  addTally(history, { ...next, waitingWrites: last.waitingWrites - 1, stalledSince, triesUntil: at });
}

function countLost(history: RequestHistory, event: number, zxids: ReadonlySet<Zxid>): void {
  const lost = history.requests.filter(({ end, lostBy }) => lostBy === 0 && end !== null && zxids.has(end.zxid));
  for (const request of lost) request.lostBy = event;
  const last = history.tallies.at(-1) ?? NO_REQUESTS;
  addTally(history, { ...last, event, confirmed: last.confirmed - lost.length, lost: last.lost + lost.length });
}
