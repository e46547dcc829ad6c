import type { Mutation } from '../mutation.ts';

/** A client does not register its watches again after a reconnect. */
export const watchNotRearmed = {
  id: 'watch-not-rearmed',
  slug: 'watch-not-rearmed',
  issues: [],
  edits: [{ layer: 'client', set: 'rearmsWatches', to: false }],
  properties: ['I-WLOST'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
