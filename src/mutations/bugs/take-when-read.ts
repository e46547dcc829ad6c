import type { Mutation } from '../mutation.ts';

/**
 * A consumer of a queue processes an item that it has read, even if its delete fails. Another consumer may already have
 * taken that item.
 */
export const queueItemTakenDespiteFailedDelete = {
  id: 'take-when-read',
  slug: 'take-when-read',
  issues: [],
  edits: [{ layer: 'client', set: 'takesByDelete', to: false }],
  properties: ['I-RECIPE'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
