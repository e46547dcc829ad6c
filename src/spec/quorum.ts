/**
 * Quorums for the specification and the invariants. They don't use the servers' own quorum code, which may have an
 * injected bug.
 */

import type { QuorumVerifier } from '../zookeeper/zab/quorum-verifier.ts';

export function formsQuorum({ voters, groups }: QuorumVerifier, sids: readonly number[]): boolean {
  if (groups === undefined) return 2 * voters.filter((sid) => sids.includes(sid)).length > voters.length;
  const weigh = (group: (typeof groups)[number], of: readonly number[]): number =>
    group.reduce((sum, { sid, weight }) => sum + (of.includes(sid) ? weight : 0), 0);
  const counting = groups.filter((group) => weigh(group, voters) > 0);
  return 2 * counting.filter((group) => 2 * weigh(group, sids) > weigh(group, voters)).length > counting.length;
}
