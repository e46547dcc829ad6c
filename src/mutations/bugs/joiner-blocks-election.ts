import type { Mutation } from '../mutation.ts';

/**
 * A pending configuration needs the vote of a server that isn't a voter yet. That server can't be a candidate, and
 * rejects every candidate whose log is shorter than its own. Letting it support them is safe only if a voter can't
 * forget that it is one (unsaved-config).
 */
export const joinerBlocksElection = {
  id: 'joiner-blocks-election',
  slug: 'joiner-blocks-election',
  issues: [],
  edits: [{ layer: 'zab', set: 'nonVoterRejectsShorterLog', to: true }],
  properties: ['I-STUCK'],
  harm: 'standstill',
  versions: '3.5.0-master',
  difficulty: 3,
} as const satisfies Mutation;
