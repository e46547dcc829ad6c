/** Picks the stalls that count as an outage on the timeline and in the caption. */

import { CONNECTING_MAX_US } from '../../measurements/outages.ts';
import type { EventLog } from '../record/event-log.ts';
import { stallsSince, type Stall } from './requests.ts';

/** Like `stallsSince`, but without a healthy run's wait for a client's first session. */
export function outagesSince(eventLog: EventLog, since: number, id: number, time: number): Stall[] {
  return stallsSince(eventLog.live.requests, since, id, time).filter((stall) => !isFirstConnection(eventLog, stall));
}

function isFirstConnection({ live: { faults, requests }, entries }: EventLog, { from, to }: Stall): boolean {
  if (to - from > CONNECTING_MAX_US || faults.actions.some(({ at, isRepair }) => !isRepair && at < to)) {
    return false;
  }

  const client = requests.requests.find(({ at, isProbe }) => isProbe && at === from)?.node;
  if (client === undefined) return false;

  const session = entries.find(
    ({ node, notes }) => node === client && notes.some(({ type }) => type === 'client-session'),
  );
  return (session?.at ?? Infinity) > from;
}
