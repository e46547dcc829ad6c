import type { Mutation } from '../mutation.ts';

/** A leader chooses the next epoch without asking a quorum for the epochs they have accepted. */
export const noDiscovery = {
  id: 'no-discovery',
  slug: 'no-discovery',
  issues: [],
  edits: [{ layer: 'zab', set: 'epochNeedsQuorum', to: false }],
  properties: ['I-LEAD'],
  harm: 'lost-data',
  versions: '',
  difficulty: 2,
  beside: ['vote-without-epoch'],
} as const satisfies Mutation;
