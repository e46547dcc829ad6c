/** Limits on what a program asks of the world. The sandbox has its own, on computing and memory. */

import { formatCount } from '../base/english.ts';
import type { Report } from './program.ts';
import type { ProgramState } from './state.ts';

const PENDING_MAX = 1000;
const TIMERS_MAX = 5000;
const OPERATIONS_PER_SECOND_MAX = 5000;
const REPORTED_VALUES_MAX = 50;
const HISTORY_MB_MAX = 100;

/** Returns the limit that the program has exceeded, as a clause about the program; null if there's none. */
export function findExceededLimit(state: Readonly<ProgramState>, report: Report, isClosed: boolean): string | null {
  if (state.requests.length > PENDING_MAX) return `has more than ${formatCount(PENDING_MAX)} unanswered requests`;
  if (state.timers.length > TIMERS_MAX) {
    return `has more than ${formatCount(TIMERS_MAX)} unfinished sleeps, timers, and calls. A sleep that lost a race still counts, so use setTimeout and clearTimeout for timeouts`;
  }

  if (state.recentOperations > OPERATIONS_PER_SECOND_MAX) {
    const advice = isClosed
      ? 'Its session is over, so every request fails at once until it calls open()'
      : 'Add a sleep to its loop';
    return `made more than ${formatCount(OPERATIONS_PER_SECOND_MAX)} requests, calls, and sleeps in one second. ${advice}`;
  }

  if (report.length > REPORTED_VALUES_MAX) return `reports more than ${REPORTED_VALUES_MAX} different values`;
  if (state.historySize > HISTORY_MB_MAX * 1_000_000) {
    return `has sent and received more than ${HISTORY_MB_MAX} MB since it started`;
  }

  return null;
}
