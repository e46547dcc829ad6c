/** What requests were like while nothing was wrong, for a result card to compare with. */

import { countUpToEvent, entriesUpTo } from '../record/binary-search.ts';
import type { EventLog } from '../record/event-log.ts';
import { faultActionAt, type FaultSnapshot } from '../record/fault-spans.ts';
import type { RequestRecord } from './requests.ts';

const REQUESTS = { least: 5, most: 50 } as const;

/** Returns the last requests before event `id` that no fault had harmed; null if earlier faults have left too few. */
export function healthyRequestsBefore(eventLog: EventLog, id: number): RequestRecord[] | null {
  const snapshots = entriesUpTo(eventLog.faultSnapshots, id - 1);
  const isCalm = ({ active, obstacles }: FaultSnapshot): boolean => active.length + obstacles.length === 0;
  const firstFault =
    snapshots.find((each) => !isCalm(each) || faultActionAt(snapshots, each.event) !== null)?.event ?? id;

  const recovered = snapshots.flatMap((snapshot, i) => {
    if (snapshot.event < firstFault || !isCalm(snapshot)) return [];
    return requestsAfterRecovery(eventLog, snapshot.event, snapshots[i + 1]?.event ?? id);
  });

  const healthy = [...requestsBetween(eventLog, 0, firstFault), ...recovered];
  return firstFault < id && healthy.length < REQUESTS.least ? null : healthy.slice(-REQUESTS.most);
}

/** The requests that were made after event `from`, and ended before event `to`. */
function requestsBetween({ live }: EventLog, from: number, to: number): RequestRecord[] {
  const { requests } = live.requests;
  return requests
    .slice(countUpToEvent(requests, from), countUpToEvent(requests, to))
    .filter(({ end }) => end !== null && end.event < to);
}

/**
 * A fault does harm beyond its repair: until the roles are settled, no request goes unanswered, and each client has had
 * an answer again.
 */
function requestsAfterRecovery(eventLog: EventLog, from: number, to: number): RequestRecord[] {
  const lastRoleChange = eventLog.processes.servers.findLast(({ event }) => event < to)?.event ?? 0;
  const settled = requestsBetween(eventLog, Math.max(from, lastRoleChange), to);
  const answered = settled.slice(settled.findLastIndex(({ end }) => end?.isAnswered !== true) + 1);

  const firstAnswers = new Map(answered.toReversed().map(({ node, end }) => [node, end?.at]));
  return answered.filter(({ node, dueAt }) => dueAt >= (firstAnswers.get(node) ?? Infinity));
}
