/**
 * The timeline's lanes for an application: one for each workload, one for each process with a role, and one for
 * ZooKeeper.
 */

import { firstIndexBeyond } from '../../base/binary-search.ts';
import { compareText } from '../../base/text.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { STUCK_US } from '../../measurements/outages.ts';
import { NO_WORKLOAD } from '../../measurements/requests.ts';
import { LONG_WAIT_US } from '../application/status.ts';
import type { RequestRecord } from '../live/requests.ts';
import { groupByKey } from '../logs/collapse.ts';
import type { EventLog } from '../record/event-log.ts';
import type { AxisRange } from './axis.ts';
import { leaderSpans } from './leaders.ts';
import { requestMarks, type RequestMark } from './request-marks.ts';

/** `name` is the role, the client that waited, or ZooKeeper's leader. In a stall, no write was answered. */
export type ApplicationSpan = AxisRange & { readonly name: string } & (
    | { readonly kind: 'holder' | 'role' | 'down' | 'outage' }
    | { readonly kind: 'leader'; readonly epoch: number }
    /** `processes` names those that tried, if the run has programs. The others may have had nothing to write. */
    | {
        readonly kind: 'stall';
        readonly isLowerBound: boolean;
        readonly isDowntime: boolean;
        readonly processes: readonly string[];
      }
  );

export interface ApplicationLane {
  readonly name: string;
  /** The process; null for the other lanes. */
  readonly node: number | null;
  readonly spans: readonly ApplicationSpan[];
  readonly requests: readonly RequestMark[];
  readonly expiries: readonly { readonly event: number; readonly at: number }[];
}

export interface LaneWindow extends AxisRange {
  readonly length: number;
  /** A lane shows one thing of each kind in this time. */
  readonly slotUs: number;
}

const PROCESSES_MAX = 8;
const EMPTY = { node: null, spans: [], requests: [], expiries: [] } as const;

export function applicationLanes(eventLog: EventLog, ensemble: Ensemble, window: LaneWindow): ApplicationLane[] {
  return [
    ...workloadLanes(eventLog, ensemble, window),
    ...processLanes(eventLog, ensemble, window),
    { ...EMPTY, name: 'ZooKeeper', spans: leaderSpans(eventLog, ensemble, window) },
  ];
}

function workloadLanes({ live }: EventLog, { world }: Ensemble, window: LaneWindow): ApplicationLane[] {
  const { requests, waits } = live.requests;
  const indexAt = (time: number): number =>
    firstIndexBeyond(requests.length, (i) => (requests[i]?.at ?? Infinity) >= time);
  const visible = requests
    .slice(indexAt(window.from), indexAt(window.to))
    .filter(({ workload }) => workload !== NO_WORKLOAD);
  const long = waits
    .slice(firstIndexBeyond(waits.length, (i) => (waits[i]?.to ?? Infinity) >= window.from))
    .filter(({ from, to }) => from < window.to && to - from >= Math.max(STUCK_US, window.slotUs));
  const laneOf = (own: readonly [RequestRecord, ...RequestRecord[]]): ApplicationLane => {
    const [{ workload: name }] = own;
    const failed = own.filter(({ end }) => end !== null && end.outcome !== 'confirmed');
    const spans: ApplicationSpan[] = [];

    // Of the waits that overlap, the longest is drawn.
    for (const { node, from, to } of long
      .filter(({ workload }) => workload === name)
      .sort((a, b) => b.to - b.from - (a.to - a.from))) {
      const isOutage =
        to - from >= LONG_WAIT_US || failed.some((each) => each.node === node && each.at >= from && each.at < to);
      if (isOutage && spans.every((other) => other.to <= from || other.from >= to)) {
        spans.push({ from, to, kind: 'outage', name: nodeOf(world, node).name });
      }
    }

    const marks = requestMarks(own, window, window.slotUs, window.length, []).map((mark) => ({
      ...mark,
      shownAt: Math.min(window.length, mark.at + mark.latencyUs),
    }));

    return {
      ...EMPTY,
      name,
      spans,
      requests: marks.filter(({ outcome, shownAt }) => outcome !== 'waiting' && shownAt <= window.to),
    };
  };

  return groupByKey(visible, ({ workload }) => workload)
    .map(laneOf)
    .sort((a, b) => compareText(a.name, b.name));
}

/** Of many processes, those that lost a session come first, and then the holders. */
function processLanes(
  { live: { application }, expiries: all }: EventLog,
  { clients }: Ensemble,
  window: LaneWindow,
): ApplicationLane[] {
  const lanes = clients.flatMap(({ node, name }): ApplicationLane[] => {
    const changes = application.processes.get(node) ?? [];
    const expiries = all.filter((each) => each.node === node && each.at >= window.from && each.at <= window.to);
    if (expiries.length === 0 && changes.every(({ role }) => role === null)) return [];

    const spans: ApplicationSpan[] = [];
    const slots = new Set<string>();
    const first = Math.max(0, firstIndexBeyond(changes.length, (i) => (changes[i]?.at ?? Infinity) > window.from) - 1);
    for (let i = first, change = changes[i]; change !== undefined && change.at <= window.to; change = changes[++i]) {
      const { at: from, role, status } = change;
      if (role === null && status !== 'down') continue;

      const to = changes[i + 1]?.at ?? window.length;
      const kind = role === null ? 'down' : role.isHolder ? 'holder' : 'role';
      const slot = `${kind} ${Math.floor(from / window.slotUs)}`;
      const last = spans.at(-1);
      if (last?.to === from && last.name === role?.name) spans[spans.length - 1] = { ...last, to };
      else if (to - from >= window.slotUs || !slots.has(slot)) spans.push({ from, to, kind, name: role?.name ?? '' });
      slots.add(slot);
    }

    return [{ ...EMPTY, name, node, spans, expiries: expiries.map(({ event, at }) => ({ event, at })) }];
  });
  const rankOf = ({ expiries, spans }: ApplicationLane): number =>
    [expiries.length > 0, spans.some(({ kind }) => kind === 'holder'), true].indexOf(true);
  const kept = lanes.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, PROCESSES_MAX);
  return lanes.filter((lane) => kept.includes(lane));
}
