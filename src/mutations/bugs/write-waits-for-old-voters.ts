import type { Mutation } from '../mutation.ts';

/**
 * A write that's proposed during a reconfiguration needs a quorum of the old voters even after the new configuration
 * has committed. Voters that become observers leave at that commit, so their acks may never come. The leader still has
 * its quorum, and every later write waits.
 */
export const writeWaitsForOldVoters = {
  id: 'write-waits-for-old-voters',
  slug: 'write-waits-for-old-voters',
  issues: [],
  edits: [{ layer: 'zab', set: 'waitsForLostOldQuorum', to: true }],
  properties: ['I-LIVE'],
  harm: 'standstill',
  versions: '3.5.0-master',
  difficulty: 2,
} as const satisfies Mutation;
