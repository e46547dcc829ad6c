import type { Mutation } from '../mutation.ts';

/**
 * While a configuration is pending, a new leader needs only the old voters to agree on an epoch, and saves it as its
 * currentEpoch. If that configuration has committed, the new voters can meanwhile commit writes in a lower epoch. The
 * server without them then wins the next election.
 */
export const epochByOldVoters = {
  id: 'epoch-by-old-voters',
  slug: 'epoch-by-old-voters',
  issues: [],
  edits: [{ layer: 'zab', set: 'discoveryIgnoresNextConfig', to: true }],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '3.5.0-master',
  difficulty: 4,
} as const satisfies Mutation;
