/** The timeline's lane of client requests. */

import { firstIndexBeyond } from '../../base/binary-search.ts';
import { noZxid, type Zxid } from '../../base/zxid.ts';
import type { RequestOutcome } from '../../measurements/samples.ts';
import { statusOf } from '../live/request-totals.ts';
import { latencyOf, type RequestRecord } from '../live/requests.ts';
import type { AxisRange } from './axis.ts';

export interface RequestMark {
  /** The event that ended the request, or that made it if it's still waiting. */
  readonly event: number;
  readonly node: number;
  /** When the client made it. */
  readonly at: number;
  /**
   * Where its mark is: at `at`, unless it's a write that succeeded only after the stall in which it was made. That mark
   * is at its reply.
   */
  readonly shownAt: number;
  /** For a waiting request, the time so far. */
  readonly latencyUs: number;
  readonly outcome: RequestOutcome | 'waiting';
  readonly isWrite: boolean;
  /** Zxid of a confirmed write; otherwise -1. */
  readonly zxid: Zxid;
}

/** Groups of outcomes. Each time slot of the lane shows only the slowest request of each group. */
const GROUPS: Readonly<Record<RequestMark['outcome'], number>> = {
  confirmed: 0,
  failed: 1,
  unknown: 1,
  waiting: 2,
  lost: 3,
};

const PINNED_KEY = -1;

const zxidOf = ({ end }: RequestRecord): Zxid => end?.zxid ?? noZxid;

/**
 * `now` is the end of the known run. Slots are aligned to time 0, so scrolling doesn't change which marks are kept. The
 * write with the zxid `pinned` has a slot of its own.
 */
export function requestMarks(
  requests: readonly RequestRecord[],
  { from, to }: AxisRange,
  slotUs: number,
  now: number,
  stalls: readonly AxisRange[],
  pinned?: Zxid,
): RequestMark[] {
  const slowest = new Map<number, RequestRecord>();
  const first = firstIndexBeyond(requests.length, (i) => (requests[i]?.at ?? Infinity) >= from);
  for (let i = first, request = requests[i]; request !== undefined && request.at <= to; request = requests[++i]) {
    const key =
      zxidOf(request) === pinned ? PINNED_KEY : 4 * Math.floor(request.at / slotUs) + GROUPS[statusOf(request)];
    const other = slowest.get(key);
    if (other === undefined || latencyOf(request, now) > latencyOf(other, now)) slowest.set(key, request);
  }
  return [...slowest.values()].map((request) => {
    const { event, node, at, isWrite, end } = request;
    const hasOutlastedStall =
      isWrite && end?.outcome === 'confirmed' && stalls.some((stall) => at >= stall.from && at < stall.to);
    return {
      event: end?.event ?? event,
      node,
      at,
      shownAt: hasOutlastedStall ? end.at : at,
      latencyUs: latencyOf(request, now),
      outcome: statusOf(request),
      isWrite,
      zxid: zxidOf(request),
    };
  });
}
