/**
 * Limits on how much work one request may cause. The shape of a message isn't checked, because the same build sent it.
 * Values from links, files, and browser storage are validated where they're read.
 */
import type { FrameRequest } from '../../src/view/frame.ts';
import type { SpaceTimeRequest } from '../../src/view/space-time/window.ts';
import { BRANCH_NAME_MAX, SEARCH_LENGTH_MAX, type WorkerRequest } from '../protocol/protocol.ts';

const TIMELINE_CELLS_MAX = 4000;
const LOG_COLUMNS_MAX = 1000;
const LOG_WIDTH_MAX = 100_000;
const EVENT_ROWS_MAX = 200;
const HASHES_MAX = 100;
const CHAOS_INTERVAL_MIN_US = 1000;

/** Throws RangeError if the request exceeds a limit. */
export function checkLimits(request: WorkerRequest): void {
  if ('frameRequest' in request) checkFrameRequest(request.frameRequest);
  if ('time' in request) checkTime(request.time);
  if (request.type === 'frame' && 'time' in request.to) checkTime(request.to.time);
  if (request.type === 'frame' && 'jumpTo' in request.to) checkTime(request.to.jumpTo);
  if (request.type === 'hashes') checkRange('the number of hashes', request.events.length, 0, HASHES_MAX);
  if (request.type === 'find') checkSearchText(request.watch);
  if (request.type === 'rename-branch') {
    checkRange("the length of a branch's name", request.name.length, 0, BRANCH_NAME_MAX);
  }

  if (request.type === 'chaos' && request.chaos !== null) {
    checkRange('the chaos interval', request.chaos.everyUs, CHAOS_INTERVAL_MIN_US);
  }
}

export function checkSearchText(text: string): void {
  checkRange('the length of a search', text.length, 0, SEARCH_LENGTH_MAX);
}

/** The page computes a window by dividing by its zoom, which can give NaN or Infinity. */
export function checkWindow({ from, to, step }: SpaceTimeRequest): void {
  for (const edge of [from, to]) checkRange("a window's edge", edge, -Number.MAX_VALUE);
  checkRange("a window's step", step, 0);
}

function checkFrameRequest({ logs, list, timeline }: FrameRequest): void {
  if (logs !== null) {
    checkRange('the number of log columns', logs.limit, 1, LOG_COLUMNS_MAX);
    checkRange('the width of the logs', logs.width, 0, LOG_WIDTH_MAX);
    for (const zxids of [logs.cuts, logs.pinned]) checkRange('the number of zxids', zxids.length, 0, LOG_COLUMNS_MAX);
  }
  if (list !== null) checkRange('the number of event rows', list.count, 0, EVENT_ROWS_MAX);
  if (timeline !== null) checkRange('the number of timeline cells', timeline.cells, 1, TIMELINE_CELLS_MAX);
}

function checkTime(timeUs: number): void {
  checkRange('a time', timeUs, 0);
}

function checkRange(what: string, value: number, min: number, max = Number.MAX_VALUE): void {
  const isInRange = value >= min && value <= max; // false for NaN
  if (!isInRange) throw new RangeError(`${what} must be between ${min} and ${max}, but got ${value}`);
}
