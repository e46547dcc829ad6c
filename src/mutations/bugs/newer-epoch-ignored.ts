import type { Mutation } from '../mutation.ts';

/**
 * The leader repeatedly rejects a server that has accepted a newer epoch or configuration, but does not step down. The
 * server cannot rejoin until the leader's term ends for another reason.
 */
export const newerEpochIgnored = {
  id: 'newer-epoch-ignored',
  slug: 'newer-epoch-ignored',
  issues: [],
  edits: [{ layer: 'zab', set: 'stepsDownForNewerEpoch', to: false }],
  properties: ['I-LIVE'],
  harm: 'standstill',
  versions: '3.4.0-master',
  difficulty: 2,
} as const satisfies Mutation;
