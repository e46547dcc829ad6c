import type { Mutation } from '../mutation.ts';

/**
 * A pending configuration needs the vote of a joining server that's in a later round, so it ignores the candidates. Its
 * replies would tell them the round, but they name no leader, and the fix of ZOOKEEPER-2988 drops such votes.
 */
export const joinerRoundIgnored = {
  id: 'joiner-round-ignored',
  slug: 'joiner-round-ignored',
  issues: [],
  edits: [{ layer: 'zab', set: 'dropsRoundOfEmptyVote', to: true }],
  properties: ['I-STUCK'],
  harm: 'standstill',
  versions: '3.5.4-master',
  difficulty: 2,
} as const satisfies Mutation;
