/** Stretches of time, each with what it was spent on. */

import { firstIndexBeyond } from '../../base/binary-search.ts';

/**
 * timeout, leader-timeout: syncLimit was running out on a follower, or on the leader.
 * leaderless: there was no working quorum, and nothing more is known.
 * queue: a thread worked on it, or on something ahead of it.
 * timer: a thread slept, or waited for something that didn't come.
 * session: that thread was the one that times sessions out.
 * other-client: it belonged to another client, such as a lock's holder.
 * cut: the network kept a packet from its receiver, or the client from the quorum.
 * reconnect: the client had no connection.
 * no-server: it had none, and every server that it knows was down.
 * unanswered: it had a connection, but never got an answer.
 * scheduled: a fault or a repair wasn't due yet, such as the restart after a `kill` with `for`.
 * other: the run doesn't show what the wait was for.
 */
export type TimeUse =
  | 'timeout'
  | 'leader-timeout'
  | 'no-quorum'
  | 'election'
  | 'leaderless'
  | 'backoff'
  | 'reconnect'
  | 'network'
  | 'disk'
  | 'queue'
  | 'timer'
  | 'session'
  | 'other-client'
  | 'paused'
  | 'cut'
  | 'no-server'
  | 'unanswered'
  | 'scheduled'
  | 'other';

/** Virtual microseconds. */
export interface Interval {
  readonly from: number;
  readonly to: number;
}

export interface Piece extends Interval {
  readonly use: TimeUse;
  /** A phrase such as `on s1` or `between east and west`; '' if it has no single place. */
  readonly place: string;
}

/** All the time that was spent in one way, in one place. */
export interface TimePart extends Pick<Piece, 'use' | 'place'> {
  readonly us: number;
}

export function sumPieces(pieces: readonly Piece[]): TimePart[] {
  const parts = new Map<string, TimePart>();
  for (const { use, place, from, to } of pieces) {
    parts.set(`${use} ${place}`, { use, place, us: (parts.get(`${use} ${place}`)?.us ?? 0) + to - from });
  }
  return [...parts.values()];
}

/** Returns the piece with each of `others` in place of the time that they share. They must be in order, and not overlap. */
export function cover(piece: Piece, others: readonly Piece[]): Piece[] {
  const pieces: Piece[] = [];
  let { from } = piece;
  const first = firstIndexBeyond(others.length, (i) => (others[i]?.to ?? Infinity) > piece.from);
  for (let i = first, other = others[i]; other !== undefined && other.from < piece.to; other = others[++i]) {
    const shared = clip(other, { from, to: piece.to });
    pieces.push({ ...piece, from, to: shared.from }, shared);
    from = shared.to;
  }

  return [...pieces, { ...piece, from }].filter((each) => each.to > each.from);
}

/** An interval that lies outside becomes empty. */
export function clip<T extends Interval>(interval: T, { from, to }: Interval): T {
  const inside = (at: number): number => Math.min(to, Math.max(from, at));
  return { ...interval, from: inside(interval.from), to: inside(interval.to) };
}

export function lengthOf({ from, to }: Interval): number {
  return to - from;
}

export function sum(values: Iterable<number>): number {
  return [...values].reduce((total, value) => total + value, 0);
}

/** Records what holds from `at` on, or null for nothing. The last piece ends at Infinity as long as it holds. */
export function track(pieces: Piece[], at: number, state: Pick<Piece, 'use' | 'place'> | null): void {
  const open = pieces.at(-1)?.to === Infinity ? pieces.at(-1) : undefined;
  if (open?.use === state?.use && open?.place === state?.place) return;
  if (open !== undefined) pieces.splice(-1, 1, { ...open, to: at });
  if (state !== null) pieces.push({ ...state, from: at, to: Infinity });
}
