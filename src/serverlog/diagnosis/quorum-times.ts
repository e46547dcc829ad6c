/** Finds when a server was part of a quorum. */

import type { LoggedFact } from '../facts.ts';
import type { LoggedFactKind } from '../log-patterns.ts';
import { firstAfter, type LoggedServer } from '../timeline.ts';

/** No server keeps a role for this long without a quorum. */
const UNSUPPORTED_ROLE_MS_MAX = 60_000;

export function factsOf({ facts }: LoggedServer, kinds: readonly LoggedFactKind[]): LoggedFact[] {
  return facts.filter(({ shows }) => kinds.includes(shows));
}

export function factTimes(server: LoggedServer, kinds: readonly LoggedFactKind[]): number[] {
  return factsOf(server, kinds).map(({ atMs }) => atMs);
}

/**
 * When the server joined a quorum. Old releases don't log that, but no server works or keeps a role for long without
 * one.
 */
export function rejoinTimes(server: LoggedServer): number[] {
  const logged = factTimes(server, ['established', 'syncs']);
  const worked = factTimes(server, ['follows', 'serves']);
  const implied = server.periods.filter(({ state, fromMs, toMs }) => {
    const hadQuorum = toMs - fromMs >= UNSUPPORTED_ROLE_MS_MAX || nextTime(worked, fromMs) <= toMs;
    return state !== 'looking' && hadQuorum && nextTime(logged, fromMs - 1) > toMs;
  });
  return [...logged, ...implied.map(({ fromMs }) => fromMs)].sort((a, b) => a - b);
}

export function nextTime(times: readonly number[] | undefined, afterMs: number): number {
  return firstAfter(times ?? [], (time) => time, afterMs) ?? Infinity;
}
