/** Replays a trace once, and records what each event received and changed. */

import { assert } from '../../../base/assert.ts';
import { deliveredAction, HANDLING_US, subjectOf } from '../arrivals.ts';
import { findLogLayout } from '../log-layout.ts';
import type { LabTrace, TraceAction, TraceEvent } from '../schema.ts';
import { applyAction, applyEvent, initialState, type ServerState } from '../server-state.ts';
import { readDiskContents, type DiskContents } from '../stored-entries.ts';
import {
  changesDisk,
  changesLog,
  compareDisks,
  compareKeys,
  NO_CHANGE,
  type DiskChange,
  type KeyChange,
} from './disk-change.ts';

interface Arrival {
  readonly action: TraceAction;
  readonly sender: Moment;
  readonly isDuplicate: boolean;
  readonly isLate: boolean;
}

/** What an event did to its server. */
interface Effect {
  /** The disk when the program got the event, and when it had responded. */
  readonly diskBefore: DiskContents;
  readonly disk: DiskContents;
  readonly change: DiskChange;
  /** The write that made the most important part of the change. */
  readonly write: TraceAction | null;
  /** What the writes that never happened would have changed. */
  readonly prevented: DiskChange;
  /** At a restart, how the disk differs from what the server had written. */
  readonly lost: DiskChange;
  /** The changed variables. A restart compares them with those before the crash. */
  readonly reported: readonly KeyChange[];
  readonly applied: number;
  readonly epoch: number | null;
  readonly timers: readonly string[];
}

/** An event with everything that's known about it. */
export interface Moment extends Effect {
  readonly number: number;
  readonly event: TraceEvent;
  readonly node: string;
  readonly arrival: Arrival | null;
  /** The same node's neighboring events. */
  readonly previous: Moment | null;
  next: Moment | null;
}

export interface History {
  readonly trace: LabTrace;
  readonly moments: readonly Moment[];
  readonly byServer: ReadonlyMap<string, readonly Moment[]>;
  /** The event that first received each message. */
  readonly receipts: ReadonlyMap<TraceAction, Moment>;
  /** The event that first applied each index, and its entry. */
  readonly firstApplied: ReadonlyMap<number, { readonly moment: Moment; readonly value: unknown }>;
}

interface ReplayedServer {
  readonly state: ServerState;
  /** Unlike the state's variables, these survive a crash. */
  readonly reported: Map<string, unknown>;
}

const NO_DISK: DiskContents = { log: null, snapshotIndex: null, keys: new Map() };
const NO_EFFECT: Effect = {
  diskBefore: NO_DISK,
  disk: NO_DISK,
  change: NO_CHANGE,
  write: null,
  prevented: NO_CHANGE,
  lost: NO_CHANGE,
  reported: [],
  applied: 0,
  epoch: null,
  timers: [],
};

export function replayTrace(trace: LabTrace): History {
  const layout = findLogLayout(trace.events);
  const servers = new Map(
    trace.servers.map((name): [string, ReplayedServer] => [
      name,
      { state: initialState(name, layout), reported: new Map() },
    ]),
  );

  const byServer = new Map(trace.servers.map((name): [string, Moment[]] => [name, []]));
  const moments: Moment[] = [];
  const receipts = new Map<TraceAction, Moment>();
  const firstApplied = new Map<number, { moment: Moment; value: unknown }>();
  const history = { trace, moments, byServer, receipts, firstApplied };

  for (const event of trace.events) {
    const number = moments.length + 1;
    const node = subjectOf(event);
    const server = servers.get(node);
    const previous = byServer.get(node)?.at(-1) ?? null;
    const arrival = findArrival(history, event);
    const effect = server === undefined ? NO_EFFECT : replayEvent(server, event, number, previous?.disk ?? null);
    const moment: Moment = { number, event, node, arrival, previous, next: null, ...effect };

    moments.push(moment);
    byServer.get(node)?.push(moment);
    if (previous !== null) previous.next = moment;
    if (arrival !== null && !arrival.isDuplicate) receipts.set(arrival.action, moment);
    for (const { index, entry } of actionsOf(moment, 'apply')) {
      if (!firstApplied.has(index)) firstApplied.set(index, { moment, value: entry });
    }
  }

  return history;
}

export function momentAt({ moments }: History, event: number): Moment {
  const moment = moments[event - 1];
  assert(moment !== undefined, 'the event is in the trace');
  return moment;
}

export function actionsOf<Kind extends TraceAction['do']>(
  { event }: Moment,
  kind: Kind,
): Extract<TraceAction, { do: Kind }>[] {
  return event.actions.filter((action): action is Extract<TraceAction, { do: Kind }> => action.do === kind);
}

/** A server's events up to and including `last`. */
export function pastOf({ byServer }: History, server: string, last: Moment): Moment[] {
  return (byServer.get(server) ?? []).filter(({ number }) => number <= last.number);
}

/** Each server's latest event at `moment`. */
export function serversAt({ byServer }: History, moment: Moment): Moment[] {
  return [...byServer.values()].flatMap((own) => own.findLast(({ number }) => number <= moment.number) ?? []);
}

export const isElection = (moment: Moment): boolean => actionsOf(moment, 'lead').some(({ epoch }) => epoch !== null);
export const isRestart = ({ event, previous }: Moment): boolean => event.type === 'start' && previous !== null;
export const isFault = (moment: Moment): boolean =>
  moment.event.type === 'network' || moment.event.type === 'crash' || isRestart(moment);
export const isInterrupted = ({ event, next }: Moment): boolean =>
  event.dropped.length > 0 && next?.event.type === 'crash';

/** Finds where an event applies an entry without the one before it. */
export function findSkip({ event, previous }: Moment): { from: number; to: number } | null {
  let from = previous?.applied ?? 0;
  for (const action of event.actions) {
    if (action.do === 'apply' && action.index > from + 1) return { from, to: action.index };
    if ('index' in action) from = action.index;
  }
  return null;
}

/** An event that receives a server's message. */
export type Receipt = Moment & {
  readonly arrival: Arrival & { readonly action: Extract<TraceAction, { do: 'send' }> };
};
export const isReceipt = (moment: Moment): moment is Receipt => moment.arrival?.action.do === 'send';

function findArrival(history: History, event: TraceEvent): Arrival | null {
  const action = deliveredAction(history.trace, event);
  if (event.type !== 'receive' || action === undefined) return null;
  const sender = momentAt(history, event.cause);
  return {
    action,
    sender,
    isDuplicate: history.receipts.has(action),
    isLate: event.at - sender.event.at > history.trace.latency + HANDLING_US,
  };
}

const isLogReport = ([name]: readonly [string, unknown]): boolean => name === 'stored' || name === 'storedFrom';

function replayEvent(server: ReplayedServer, event: TraceEvent, number: number, written: DiskContents | null): Effect {
  const { state } = server;
  applyEvent(state, event, number);
  for (const [name, value] of event.state) state.variables.set(name, { value, event: number });
  const diskBefore = event.type === 'start' || written === null ? readDiskContents(state) : written;

  const writes: { action: TraceAction; disk: DiskContents }[] = [];
  for (const action of event.actions) {
    applyAction(state, action, number);
    if (action.do === 'persist') writes.push({ action, disk: readDiskContents(state) });
  }

  const disk = writes.at(-1)?.disk ?? (event.state.some(isLogReport) ? readDiskContents(state) : diskBefore);

  // A crash can come between saving a snapshot and reporting it.
  const reach = event.dropped.reduce(
    (most, action) => ('index' in action ? Math.max(most, action.index) : most),
    state.applied,
  );

  const change = compareDisks(diskBefore, disk, reach);
  const write = writes.find(
    (each) => each.disk === disk || isMainPart(compareDisks(diskBefore, each.disk, reach), change),
  );
  return {
    diskBefore,
    disk,
    change,
    write: changesDisk(change) ? (write?.action ?? null) : null,
    prevented: event.dropped.length === 0 ? NO_CHANGE : compareDisks(disk, diskAfterDropped(state, event), reach),
    lost: compareDisks(written ?? diskBefore, diskBefore, 0),
    reported: event.state.length === 0 ? [] : recordVariables(server, event),
    applied: state.applied,
    epoch: state.epoch,
    timers: [...state.timers.keys()],
  };
}

function isMainPart(part: DiskChange, whole: DiskChange): boolean {
  if (whole.deleted.length > 0) return part.deleted.length > 0;
  return changesLog(whole) && changesLog(part);
}

function diskAfterDropped(state: ServerState, { dropped }: TraceEvent): DiskContents {
  const copy = { ...state, disk: new Map(state.disk) };
  for (const action of dropped) if (action.do === 'persist') applyAction(copy, action, 0);
  return readDiskContents(copy);
}

function recordVariables({ reported }: ReplayedServer, { state }: TraceEvent): KeyChange[] {
  const before = new Map(reported);
  for (const pair of state) if (!isLogReport(pair)) reported.set(...pair);
  return compareKeys(before, reported);
}
