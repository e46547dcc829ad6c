/**
 * Follows a run's notes to measure its workloads, its timed waits, and its elections. The state is copied when the run
 * forks.
 */

import { endangersDurability } from '../actions/catalog.ts';
import { notesOf, type ActionNote, type EventNote } from '../actions/note.ts';
import { workloadAt } from '../actions/verbs/workload.ts';
import type { Zxid } from '../base/zxid.ts';
import type { EventRecord, World } from '../kernel/world.ts';
import type { Checker } from '../properties/checker.ts';
import { copyChunkedList, makeChunkedList, type ChunkedList } from '../properties/ghost/chunked-list.ts';
import {
  copyBackgroundTraffic,
  makeBackgroundTraffic,
  recordBackgroundTraffic,
  type BackgroundTraffic,
} from './background.ts';
import { keepCallNote, type CallNote } from './calls.ts';
import { nameCommands } from './command-names.ts';
import { adoptLeader, findLostWrites } from './lost-writes.ts';
import { abandonWait } from './outages.ts';
import { followRequests, NO_WORKLOAD, type RequestChange } from './requests.ts';
import { listSamples, type RequestSample } from './samples.ts';
import { countExpiries, onFirstConnection } from './sessions.ts';
import {
  copyWorkloadTally,
  joinWorkload,
  makeRequestTally,
  measuredTime,
  openWorkload,
  type WorkloadTally,
} from './tally.ts';

export interface EstablishedLeader {
  readonly node: number;
  readonly epoch: number;
  readonly at: number;
  readonly event: number;
}

export interface MeasurementState {
  /** Running totals by workload name, in the order in which the workloads started. */
  readonly workloads: Map<string, WorkloadTally>;
  /** Pending requests, by `requestKey`. */
  readonly waiting: Map<number | string, RequestSample>;
  /** What the latest event with notes did to the requests; null unless `followEveryCall` has asked for it. */
  changes: RequestChange[] | null;
  /** The clients' calls and replies; null unless a lesson draws a history. The array is replaced, never modified. */
  callNotes: readonly CallNote[] | null;
  /** Transactions of the confirmed writes that aren't lost, by workload. */
  readonly confirmedWrites: Map<string, ChunkedList<Zxid>>;
  /** The leader whose history decides what's lost, and whether the current event calls for a look at it. */
  newestLeader: EstablishedLeader | null;
  mayHaveLostWrites: boolean;
  /** The clients whose current process has had a session. */
  readonly connected: Set<number>;
  countedExpiries: number;
  hasFaults: boolean;
  hasUnsafeDisk: boolean;
  /** Whether a machine has lost power since the latest leader was established. */
  hasLostPower: boolean;
  /** The setting under which a server last refused a connection. */
  connectionLimit: 'maxCnxns' | 'maxClientCnxns' | null;
  /** Number of requests so far. */
  submitted: number;
  samples: ChunkedList<RequestSample>;
  readonly background: BackgroundTraffic;
  /** The leaders established so far. The array is replaced, never modified. */
  leaders: readonly EstablishedLeader[];
  /** For each `measure` name, the longest wait of any script line with that name, and whether one timed out. */
  readonly waits: Map<string, { readonly longestUs: number; readonly hasTimedOut: boolean }>;
  /** The wait that is being measured now. */
  openWait: { readonly name: string; readonly since: number } | null;
  /** For each script line, the name that its `measure` gives to its waiting time; null if it has none. */
  readonly measuredLines: readonly (string | null)[];
}

export function makeMeasurementState(measuredLines: readonly (string | null)[]): MeasurementState {
  const background = makeBackgroundTraffic();
  return {
    workloads: new Map(),
    waiting: new Map(),
    changes: null,
    callNotes: null,
    confirmedWrites: new Map(),
    newestLeader: null,
    mayHaveLostWrites: false,
    connected: new Set(),
    countedExpiries: 0,
    hasFaults: false,
    hasUnsafeDisk: false,
    hasLostPower: false,
    connectionLimit: null,
    submitted: 0,
    samples: makeChunkedList(),
    background,
    leaders: [],
    waits: new Map(),
    openWait: null,
    measuredLines,
  };
}

export function copyMeasurementState(state: MeasurementState): MeasurementState {
  const { workloads, waiting, samples, background, waits } = state;
  return {
    ...state,
    workloads: new Map([...workloads].map(([name, tally]) => [name, copyWorkloadTally(tally)])),
    waiting: new Map(waiting),
    confirmedWrites: new Map([...state.confirmedWrites].map(([name, zxids]) => [name, copyChunkedList(zxids)])),
    connected: new Set(state.connected),
    samples: copyChunkedList(samples),
    background: copyBackgroundTraffic(background),
    waits: new Map(waits),
  };
}

/**
 * Also follows the calls outside workloads, and reports each change. Only the workbench needs that, so other runs don't
 * pay for it.
 */
export function followEveryCall(state: MeasurementState): void {
  state.changes = [];
}

/** Returns the workloads' finished requests in the order in which they ended, followed by those that still wait. */
export function requestSamples({ samples, waiting }: MeasurementState): RequestSample[] {
  return [...listSamples(samples), ...waiting.values()].filter(({ workload }) => workload !== NO_WORKLOAD);
}

/** Returns when the last workload with `for` ends or has ended on a client that's up; 0 if there's none. */
export function lastWorkloadEndsAt({ workloads }: MeasurementState, isUp: (node: number) => boolean): number {
  const clients = [...workloads.values()].flatMap((tally) => (tally.isScripted ? [...tally.clients.values()] : []));
  return clients.reduce((last, { node, to }) => (to === Infinity || !isUp(node) ? last : Math.max(last, to)), 0);
}

/** Updates the state with the latest event, which the checker has already seen. */
export function recordMeasurements(state: MeasurementState, world: World, checker: Checker): void {
  const { record } = world;
  if (state.changes !== null) state.changes = [];
  for (const note of notesOf(record)) {
    if (state.workloads.size > 0 || state.changes !== null || note.type === 'measure-began') {
      recordBackgroundTraffic(state.background, note);
      followRequests(state, world, note);
    }
    if (state.callNotes !== null) state.callNotes = keepCallNote(state.callNotes, record, note);
    if (note.type === 'acted') onAction(state, world, note);
    else if (note.type === 'script') onScript(state, record, note);
    else if (note.type === 'established') onLeader(state, record, note.epoch, checker);
    else if (note.type === 'too-many-connections') state.connectionLimit = note.setting;
    else if (note.type === 'node-down') onProcessEnd(state, record);
    else if (note.type === 'client-session' && !state.connected.has(record.node)) onFirstConnection(state, record);
  }

  if (record.notes.length > 0) countExpiries(state, world);
  if (state.mayHaveLostWrites) findLostWrites(state, checker);
}

function onAction(state: MeasurementState, world: World, { action, applied, role }: ActionNote): void {
  if (!applied) return;
  state.hasFaults ||= role === 'fault';
  state.hasUnsafeDisk ||= endangersDurability(action) || action.type === 'wipe';
  state.hasLostPower ||= action.type === 'power-loss';
  if (action.type !== 'workload') return;

  const { now } = world;
  const { name, rate, warmupUs, forUs } = action;
  const tally = openWorkload(state.workloads, name);
  tally.isScripted = true;
  tally.measuredUs = measuredTime(tally, now);
  tally.accountedUntil = now;
  for (const node of action.nodes) {
    const workload = workloadAt(world, node, name);
    if (workload === undefined) continue;

    const client = joinWorkload(state.workloads, name, node, now);
    if (client.waiting === 0 && client.to <= now) abandonWait(state, tally, client, now);
    [client.from, client.to] = rate === 0 ? [now, now] : [now + warmupUs, now + (forUs ?? Infinity)];
    client.hasRate = rate !== null;
    client.commands = nameCommands(name, workload.commands);
    for (const command of client.commands) {
      if (!tally.commands.has(command)) tally.commands.set(command, makeRequestTally());
    }
  }
}

function onScript(
  state: MeasurementState,
  { at }: EventRecord,
  { line, what }: Extract<EventNote, { type: 'script' }>,
): void {
  const name = state.measuredLines[line] ?? null;
  if (name === null) return;

  const { longestUs = 0, hasTimedOut = false } = state.waits.get(name) ?? {};
  const waitedUs = what === 'entered' ? 0 : at - (state.openWait?.since ?? at);
  state.waits.set(name, {
    longestUs: Math.max(longestUs, waitedUs),
    hasTimedOut: hasTimedOut || (what !== 'entered' && what !== 'reached'),
  });

  state.openWait = what === 'entered' ? { name, since: at } : null;
}

function onLeader(state: MeasurementState, { node, at, id }: EventRecord, epoch: number, checker: Checker): void {
  const leader = { node, epoch, at, event: id };
  state.leaders = [...state.leaders, leader];
  state.hasLostPower = false;
  adoptLeader(state, checker, leader);
}

function onProcessEnd(state: MeasurementState, { node, at }: EventRecord): void {
  for (const tally of state.workloads.values()) {
    const client = tally.clients.get(node);
    if (client !== undefined) abandonWait(state, tally, client, at);
  }
  state.connected.delete(node);
}
