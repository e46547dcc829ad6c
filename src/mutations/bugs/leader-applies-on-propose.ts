import type { Mutation } from '../mutation.ts';

/** The leader applies and answers a write when it proposes it, before the commit. */
export const leaderAppliesOnPropose = {
  id: 'leader-applies-on-propose',
  slug: 'leader-applies-on-propose',
  issues: [],
  edits: [{ layer: 'server', set: 'leaderAppliesAt', to: 'proposal' }],
  properties: ['I-UNC'],
  harm: 'lost-data',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
