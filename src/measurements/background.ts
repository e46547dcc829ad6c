/**
 * Distinguishes a workload's requests, transactions, and packets from the user's own. Servers can't tell them apart, so
 * this reads the event notes. Entries are never removed, so the newest state is also valid for earlier events.
 */

import type { EventNote } from '../actions/note.ts';
import type { Zxid } from '../base/zxid.ts';
import { isWorkloadCall } from '../zookeeper/client/workload.ts';

/** A set of integers as ascending pairs of first and last. Steady traffic only extends the last pair. */
type Ranges = number[];

export interface BackgroundTraffic {
  /** Xids of workload requests, by session. */
  readonly xids: Map<string, Ranges>;
  readonly zxids: Ranges;
}

export function makeBackgroundTraffic(): BackgroundTraffic {
  return { xids: new Map(), zxids: [] };
}

export function copyBackgroundTraffic({ xids, zxids }: BackgroundTraffic): BackgroundTraffic {
  return { xids: new Map([...xids].map(([session, ranges]) => [session, ranges.slice()])), zxids: zxids.slice() };
}

export function recordBackgroundTraffic(background: BackgroundTraffic, note: EventNote): void {
  if (note.type === 'workload-sent') {
    const ranges = background.xids.get(note.session) ?? [];
    background.xids.set(note.session, ranges);
    addToRanges(ranges, note.xid);
  } else if (
    (note.type === 'broadcast' || note.type === 'logged') &&
    isBackgroundRequest(background, note.txn.session, note.txn.cxid)
  ) {
    addToRanges(background.zxids, note.zxid);
  }
}

function isBackgroundRequest({ xids }: BackgroundTraffic, session: string, xid: number): boolean {
  const ranges = xids.get(session);
  return ranges !== undefined && isInRanges(ranges, xid);
}

export function isBackgroundZxid({ zxids }: BackgroundTraffic, zxid: Zxid): boolean {
  return isInRanges(zxids, zxid);
}

/** Whether the note only reports the progress of a workload's request. */
export function isBackgroundNote(background: BackgroundTraffic, note: EventNote): boolean {
  if ('call' in note) return isWorkloadCall(note.call);
  switch (note.type) {
    case 'replied':
      return isBackgroundRequest(background, note.session, note.xid);
    case 'request-prepared':
    case 'broadcast':
    case 'logged':
    case 'log-synced':
    case 'ack-counted':
    case 'ack-ignored':
    case 'commit-waits':
    case 'committed':
    case 'delivered':
    case 'digest':
      return isBackgroundZxid(background, note.zxid);
    default:
      return false;
  }
}

/** Index of the first pair that ends at `n` or later. */
function findPair(ranges: Ranges, n: number): number {
  let low = 0;
  let high = ranges.length / 2;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ranges[2 * middle + 1] ?? Infinity) < n) low = middle + 1;
    else high = middle;
  }
  return 2 * low;
}

function isInRanges(ranges: Ranges, n: number): boolean {
  return (ranges[findPair(ranges, n)] ?? Infinity) <= n;
}

function addToRanges(ranges: Ranges, n: number): void {
  const at = findPair(ranges, n);
  if ((ranges[at] ?? Infinity) <= n) return;
  if (at > 0 && ranges[at - 1] === n - 1) ranges[at - 1] = n;
  else ranges.splice(at, 0, n, n);
}
