/**
 * The Timeline pane. The visible range is divided into cells of a few pixels, and a lane shows at most one thing of
 * each kind per cell.
 */

import { firstIndexBeyond } from '../../base/binary-search.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { STUCK_US } from '../../measurements/outages.ts';
import { hasApplication, hasPrograms } from '../application/history.ts';
import type { RoleChange, ServerRole } from '../facts/processes.ts';
import { predictDowntime, type Downtime } from '../live/downtime.ts';
import { latestResults } from '../live/fault-results.ts';
import type { Stall } from '../live/requests.ts';
import { outagesSince } from '../live/stalls.ts';
import { groupByKey } from '../logs/collapse.ts';
import type { EventLog } from '../record/event-log.ts';
import { ongoingFaults, type FaultEvent, type LaneMark, type OngoingFault } from '../record/lane-history.ts';
import { applicationLanes, type ApplicationLane, type ApplicationSpan } from './application-lanes.ts';
import { defaultRange, WINDOW_US, roundTickInterval, wholeRange, type AxisRange } from './axis.ts';
import { leaderSpans } from './leaders.ts';
import { requestMarks, type RequestMark } from './request-marks.ts';

/** The time range that the timeline shows; null to follow the cursor. */
export type TimelineView = AxisRange | 'whole' | null;

const RESULTS_MAX = 4;

export interface TimelineRequest {
  readonly view: TimelineView;
  readonly cells: number;
  /** Zxid of a write whose mark must be drawn, however crowded the lane is. */
  readonly pinned?: Zxid;
  /** Whether the default range includes the period of the latest result card. */
  readonly includesResult?: boolean;
}

/** The run that the timeline shows. */
export interface TimelineSource {
  /** World after the last known event. */
  readonly ensemble: Ensemble;
  readonly eventLog: EventLog;
  readonly events: number;
  readonly violations: readonly { readonly id: string; readonly event: number }[];
  readonly timeOf: (event: number) => number;
  readonly servers: readonly { readonly node: number; readonly name: string }[];
}

export interface RoleSpan extends AxisRange {
  readonly role: ServerRole;
  readonly epoch: number;
}

export interface FaultSpan extends AxisRange, OngoingFault {}

export interface TimelineLane {
  readonly node: number;
  readonly name: string;
  readonly phases: readonly RoleSpan[];
  readonly marks: readonly LaneMark[];
  readonly faults: readonly FaultSpan[];
}

export interface TimelineViewModel extends AxisRange {
  /** Virtual time up to which the run is known. */
  readonly length: number;
  /** Last known event. */
  readonly end: number;
  /** Whether clients keep it going, as background traffic does. */
  readonly isEndless: boolean;
  readonly ticks: readonly number[];
  readonly lanes: readonly TimelineLane[];
  /** The other way to show a run that has an application. */
  readonly application: { readonly lanes: readonly ApplicationLane[] } | null;
  /** The run in two lanes: its confirmed writes or its stalls, and who leads. */
  readonly strip: readonly ApplicationLane[];
  /** Null if no client has made a request. */
  readonly requests: readonly RequestMark[] | null;
  /** Stretches of a second or more in which writes waited and none was answered. */
  readonly stalls: readonly StallSpan[];
  /** Each span lists the network faults that are active throughout it. */
  readonly network: readonly (AxisRange & { readonly faults: readonly OngoingFault[] })[];
  /** The same, including the faults of servers, for when those have no lanes. */
  readonly allFaults: TimelineViewModel['network'];
  /** Faults in neighboring cells are grouped. */
  readonly faultEvents: readonly (readonly FaultEvent[])[];
  /** All violations, including those outside the range. */
  readonly violations: readonly { readonly id: string; readonly event: number; readonly at: number }[];
}

/** Minimum distances between two ticks and between two marks of a kind, in cells. */
const TICK_CELLS = 24;
const MARK_CELLS = 6;
const REQUEST_CELLS = 2;
const GROUP_MAX = 15;

export interface StallSpan extends AxisRange {
  readonly isLowerBound: boolean;
  /** Whether it's a card's time in which no write was possible. */
  readonly isDowntime: boolean;
}

interface Window extends AxisRange {
  readonly length: number;
  readonly cellOf: (at: number) => number;
}

/** Builds the timeline's view model. `time` is the cursor's virtual time. */
export function timelineViewModel(
  source: TimelineSource,
  time: number,
  { view, cells, includesResult, pinned }: TimelineRequest,
): TimelineViewModel {
  const { ensemble, eventLog, events, timeOf, violations } = source;
  const history = eventLog.live.requests;
  const length = Math.max(time, timeOf(events));

  // An application's run stops at its violation.
  const isEndless = hasPrograms(ensemble) ? violations.length === 0 || length > WINDOW_US : history.trafficSince > 0;
  const results = includesResult === true ? latestResults(eventLog.live.faults, events, RESULTS_MAX) : [];
  const since = results.findLast(({ faults }) => faults[0].at <= time)?.faults[0].at;
  const range = view === 'whole' ? wholeRange(length) : (view ?? defaultRange(time, length, isEndless, since));
  const { from, to } = range;
  const cellUs = (to - from) / cells;
  const window = { from, to, length, cellOf: (at: number): number => Math.floor(at / cellUs) };
  const marks = marksIn(eventLog.lanes.marks, window);
  const faults = eventLog.faultSnapshots.map((each) => ({ at: each.at, faults: ongoingFaults(each) }));
  const faulty = new Set(faults.flatMap((each) => each.faults.map(({ node }) => node)));
  const phases = new Map(
    groupByKey(eventLog.processes.servers, ({ node }) => String(node)).map((own) => [own[0].node, own]),
  );
  const stalls = outagesSince(eventLog, from, events, length)
    .filter((stall) => stall.from < to && stall.to - stall.from >= Math.max(STUCK_US, cellUs))
    .map((stall) => asOnCard(stall, hasPrograms(ensemble) ? [] : listDowntimes(eventLog, stall, events)));
  const laneWindow = { from, to, length, slotUs: REQUEST_CELLS * cellUs };
  const requests =
    history.requests.length === 0
      ? null
      : requestMarks(history.requests, range, laneWindow.slotUs, length, stalls, pinned);

  return {
    from,
    to,
    length,
    end: events,
    isEndless,
    ticks: timeTicks(range, cells),
    lanes: source.servers.map(({ node, name }) => ({
      node,
      name,
      phases: phasesOf(phases.get(node) ?? [], window),
      marks: marks.filter((mark) => mark.node === node),
      faults: faulty.has(node) ? faultSpans(faults, node, window) : [],
    })),
    requests,
    stalls,
    application: hasApplication(ensemble, eventLog.live.application)
      ? { lanes: applicationLanes(eventLog, ensemble, laneWindow) }
      : null,
    strip: stripLanes(
      requests ?? [],
      stallSpans(eventLog, ensemble, stalls),
      leaderSpans(eventLog, ensemble, laneWindow),
    ),
    allFaults: joinedSpans(faults, isEndless ? window : { ...window, cellOf: (at) => at }, 'all'),
    network: joinedSpans(faults, window, -1),
    faultEvents: faultEventsIn(eventLog.lanes.faultEvents, window),
    violations: violations.map((violation) => ({ ...violation, at: timeOf(violation.event) })),
  };
}

function listDowntimes(eventLog: EventLog, stall: Stall, id: number): Downtime[] {
  const reported = latestResults(eventLog.live.faults, id, RESULTS_MAX).map(({ downtime }) => downtime);
  return [...reported, predictDowntime(eventLog, stall, id)].filter((downtime) => downtime !== null);
}

/** An outage has one length, so a stall gives way to the downtime that its card reports, even before the card is due. */
function asOnCard({ from, to, isOver, hasResumed }: Stall, downtimes: readonly Downtime[]): StallSpan {
  const downtime = downtimes.find((each) => each.from < to && from < each.to);
  if (downtime === undefined) return { from, to, isLowerBound: !hasResumed, isDowntime: false };
  return { ...downtime, isLowerBound: !isOver && downtime.to === to, isDowntime: true };
}

function stallSpans({ live }: EventLog, ensemble: Ensemble, stalls: TimelineViewModel['stalls']): ApplicationSpan[] {
  return stalls.map((stall) => {
    // A request near the end, such as the one that ended the stall, wasn't stuck.
    const stuck = hasPrograms(ensemble)
      ? within(live.requests.requests, { from: stall.from, to: stall.to - STUCK_US })
      : [];
    const nodes = new Set(stuck.flatMap(({ isProbe, node }) => (isProbe ? node : [])));
    const processes = ensemble.clients.flatMap(({ node, name }) => (nodes.has(node) ? name : []));
    return { ...stall, kind: 'stall', name: '', processes };
  });
}

function stripLanes(
  requests: readonly RequestMark[],
  spans: ApplicationSpan[],
  leaders: ApplicationSpan[],
): ApplicationLane[] {
  const writes = requests.filter(({ isWrite, outcome }) => isWrite && (outcome === 'confirmed' || outcome === 'lost'));
  return [
    { name: 'Clients', node: null, spans, requests: writes, expiries: [] },
    { name: 'ZooKeeper', node: null, spans: leaders, requests: [], expiries: [] },
  ];
}

function within<T extends { readonly at: number }>(list: readonly T[], { from, to }: AxisRange): readonly T[] {
  const indexOf = (isBeyond: (at: number) => boolean): number =>
    firstIndexBeyond(list.length, (i) => isBeyond(list[i]?.at ?? Infinity));
  return list.slice(
    indexOf((at) => at >= from),
    indexOf((at) => at > to),
  );
}

/** Pairs each change with the time up to the next one, and drops those outside the window. */
function spansOf<T extends { readonly at: number }>(changes: readonly T[], window: Window): (T & AxisRange)[] {
  return changes.flatMap((change, i) => {
    const to = changes[i + 1]?.at ?? window.length;
    return to >= window.from && change.at <= window.to ? [{ ...change, from: change.at, to }] : [];
  });
}

/** Of the roles that begin in one cell, only the first and the last are kept. */
function phasesOf(changes: readonly RoleChange<ServerRole>[], window: Window): RoleSpan[] {
  const spans = spansOf(changes, window);
  const cellAt = (i: number): number => window.cellOf(spans[i]?.from ?? NaN);
  return spans
    .filter((_, i) => cellAt(i) !== cellAt(i - 1) || cellAt(i) !== cellAt(i + 1))
    .map(({ from, to, role, epoch }) => ({ from, to, role, epoch }));
}

function marksIn(marks: readonly LaneMark[], window: Window): LaneMark[] {
  const lastCells = new Map<string, number>();
  return within(marks, window).filter(({ at, node, kind }) => {
    // Drops and their retransmissions come in bursts, so they count as one kind when crowded marks are thinned out.
    const key = `${kind === 'retransmit' ? 'drop' : kind} ${node}`;
    const cell = window.cellOf(at);
    if (cell < (lastCells.get(key) ?? -Infinity) + MARK_CELLS) return false;

    lastCells.set(key, cell);
    return true;
  });
}

function faultEventsIn(faultEvents: readonly FaultEvent[], window: Window): FaultEvent[][] {
  const groups: FaultEvent[][] = [];
  for (const fault of within(faultEvents, window)) {
    const group = groups.at(-1) ?? [];
    const [first] = group;
    if (first === undefined || window.cellOf(fault.at) > window.cellOf(first.at) + 2) groups.push([fault]);
    else if (group.length < GROUP_MAX) group.push(fault);
  }
  return groups;
}

type FaultChanges = readonly { readonly at: number; readonly faults: readonly OngoingFault[] }[];

const keyOf = ({ title, detail }: OngoingFault): string => `${title} ${detail}`;

/** Joins the consecutive spans in which a lane has the same faults. */
function joinedSpans(history: FaultChanges, window: Window, node: number | 'all'): TimelineViewModel['network'] {
  const all = history.map(({ at, faults }) => ({
    at,
    faults: faults.filter((fault) => node === 'all' || fault.node === node),
  }));
  const changes = all.filter(({ faults }, i) => faults.map(keyOf).join() !== all[i - 1]?.faults.map(keyOf).join());
  const spans = spansOf(changes, window).filter(({ faults }) => faults.length > 0);
  return spans
    .filter(({ from }, i) => window.cellOf(from) !== window.cellOf(spans[i + 1]?.from ?? NaN))
    .map(({ from, to, faults }) => ({ from, to, faults }));
}

function faultSpans(history: FaultChanges, node: number, window: Window): FaultSpan[] {
  return joinedSpans(history, window, node).flatMap(({ from, to, faults }) =>
    faults.slice(0, 1).map((fault) => ({ ...fault, from, to })),
  );
}

function timeTicks({ from, to }: AxisRange, cells: number): number[] {
  const step = roundTickInterval((to - from) / Math.max(1, Math.floor(cells / TICK_CELLS)));
  const ticks = [];
  for (let at = Math.ceil(from / step) * step; at < to; at += step) ticks.push(at);
  return ticks;
}
