/**
 * Estimates clock differences between servers from the votes in their logs. No server can receive a vote before it was
 * sent. A server also receives its own votes, immediately, so its log shows when it sent them.
 */

import type { PatternValues } from './match-patterns.ts';

/** Time at which a server first received each vote, in milliseconds. Keys contain the vote's sender and content. */
export type VoteArrivalTimes = Map<string, number>;

const FIELDS = ['from', 'leader', 'zxid', 'round', 'epoch'];

/** Key of the vote in a logged notification; null for any other message. */
export function voteKey(values: PatternValues): string | null {
  return values.has('round') && values.has('from') ? FIELDS.map((name) => values.get(name) ?? '').join(' ') : null;
}

/** Differences up to this many milliseconds are ignored, because threads write their log lines out of order. */
export const CLOCK_SKEW_TOLERANCE_MS = 100;

/** Milliseconds by which each server's clock is ahead of the first server's; 0 if the logs do not prove a difference. */
export function estimateClockSkews(servers: ReadonlyMap<string, VoteArrivalTimes>): Map<string, number> {
  const errors = new Map<string, number>();
  for (const [name, voteArrivals] of servers) {
    let most = Infinity;
    let least = -Infinity;
    for (const [other, error] of errors) {
      const theirs = servers.get(other) ?? new Map<string, number>();
      for (const [vote, at] of voteArrivals) {
        const there = theirs.get(vote);
        if (there === undefined) continue;

        const ahead = at - there + error;
        if (isVoteOf(other, vote)) most = Math.min(most, ahead);
        if (isVoteOf(name, vote)) least = Math.max(least, ahead);
      }
    }

    const nearest = least > 0 ? least : most < 0 ? most : 0;
    errors.set(
      name,
      Math.abs(nearest) > CLOCK_SKEW_TOLERANCE_MS && least <= most + CLOCK_SKEW_TOLERANCE_MS ? nearest : 0,
    );
  }
  return errors;
}

function isVoteOf(server: string, vote: string): boolean {
  return vote.startsWith(`${server.slice(1)} `);
}
