import type { Mutation } from '../mutation.ts';

/**
 * A client takes the lock or the leadership as soon as the znode before its own disappears, without reading the queue
 * again. The owner of that znode may only have given up waiting.
 */
export const lockTakenWithoutRecheck = {
  id: 'lead-when-woken',
  slug: 'lead-when-woken',
  issues: [],
  edits: [{ layer: 'client', set: 'looksAgainWhenWoken', to: false }],
  properties: ['I-RECIPE'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
