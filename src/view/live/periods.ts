/** Decides which requests count for a period. Result cards, Compare, and Metrics all ask here. */

import type { EventLog } from '../record/event-log.ts';
import type { RequestRecord } from './requests.ts';

/** It begins with a fault's `event`, and its end is Infinity while it lasts. */
export interface Period {
  readonly event: number;
  readonly from: number;
  readonly to: number;
}

/** Fewer requests are no basis for a comparison, and older ones may be from other traffic. */
const BASELINE_REQUESTS = { least: 5, most: 50 } as const;

export function periodSince({ event, at }: { readonly event: number; readonly at: number }): Period {
  return { event, from: at, to: Infinity };
}

/** A request counts if it was under way at any time in the period, because a fault also hits those in flight. */
export function requestsIn(requests: readonly RequestRecord[], { event, to }: Period): RequestRecord[] {
  return requests.filter((request) => request.at < to && !endsBefore(request, event));
}

export function endsBefore({ end }: RequestRecord, event: number): boolean {
  return end !== null && end.event < event;
}

/** Returns the last requests that ended before the run's first fault; none if there were too few. */
export function requestsBeforeFaults({ faultSnapshots, live }: EventLog, period: Period): RequestRecord[] {
  const first = faultSnapshots.find(({ role, active }) => role === 'fault' || active.length > 0)?.event ?? Infinity;
  const ended = live.requests.requests.filter((request) => endsBefore(request, Math.min(first, period.event)));
  return ended.length < BASELINE_REQUESTS.least ? [] : ended.slice(-BASELINE_REQUESTS.most);
}
