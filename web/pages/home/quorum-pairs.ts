/**
 * The two quorums whose overlap explains why one failure is harmless: the servers that stored the note, and those that
 * remain.
 */
import { connectedServerPair } from '../../../src/view/home/verdict.ts';
import type { HomeGame } from './game.ts';

export interface QuorumPairs {
  readonly wrote: readonly string[];
  readonly left: readonly string[];
  /** The server that's in both quorums; null unless there's exactly one. */
  readonly both: string | null;
}

/** Returns the two quorums, or null if they don't explain the current result. */
export function findQuorumPairs({ phase, attempts, at, truth }: HomeGame): QuorumPairs | null {
  const left = phase === 'play' && at >= truth ? connectedServerPair(attempts) : null;
  if (left === null) return null;

  const wrote = (attempts[0]?.before.servers ?? []).flatMap(({ name, note }) => (note === 'none' ? [] : [name]));
  const both = wrote.filter((name) => left.includes(name));
  return { wrote, left, both: both.length === 1 ? (both[0] ?? null) : null };
}
