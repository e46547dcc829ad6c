/** Finds the times when two servers both acted as the leader, and the clients that were connected to the old one. */

import { makeClientTracker, type ConnectedClient } from './clients.ts';
import { CLOCK_SKEW_TOLERANCE_MS } from './clock-skew.ts';
import type { TimeSpan } from './source.ts';
import { periodAt, type LoggedServer } from './timeline.ts';

export interface LeaderOverlap extends TimeSpan {
  readonly old: string;
  readonly next: string;
  /** Clients of the old leader when the new one took over. The logs may not show all of them. */
  readonly clients: readonly ConnectedClient[];
}

/** The time from getting a quorum's support until stepping down. */
export interface LeaderTerm extends TimeSpan {
  readonly name: string;
  /** Empty if the log doesn't say. */
  readonly epoch: string;
}

/** An overlap that's shorter than the tolerated difference between clocks proves nothing. */
export function findLeaderOverlaps(servers: readonly LoggedServer[]): LeaderOverlap[] {
  const overlaps: LeaderOverlap[] = [];
  let clientsOf: ReturnType<typeof makeClientTracker> | null = null;
  const latest = new Map<string, LeaderTerm>();
  for (const next of servers.flatMap(findLeaderTerms).sort((a, b) => a.fromMs - b.fromMs)) {
    for (const old of latest.values()) {
      const toMs = Math.min(old.toMs, next.toMs);
      if (old.name === next.name || toMs - next.fromMs <= CLOCK_SKEW_TOLERANCE_MS) continue;
      clientsOf ??= makeClientTracker(servers);
      overlaps.push({
        old: old.name,
        next: next.name,
        fromMs: next.fromMs,
        toMs,
        clients: clientsOf(old.name, next.fromMs),
      });
    }
    latest.set(next.name, next);
  }

  return overlaps;
}

export function longestSpan<T extends TimeSpan>(spans: readonly T[]): T | null {
  return spans.reduce<T | null>(
    (best, span) => (best === null || span.toMs - span.fromMs > best.toMs - best.fromMs ? span : best),
    null,
  );
}

export function findLeaderTerms(server: LoggedServer): LeaderTerm[] {
  const terms: LeaderTerm[] = [];
  let resignedMs = Infinity;
  for (const { shows, atMs, about } of server.facts.toReversed()) {
    if (shows === 'resigns') resignedMs = atMs;
    const period = shows === 'established' ? periodAt(server, atMs) : undefined;
    if (period?.state === 'leading' && atMs <= period.toMs) {
      terms.push({ name: server.name, epoch: about, fromMs: atMs, toMs: Math.min(resignedMs, period.toMs) });
    }
  }
  return terms.reverse();
}
