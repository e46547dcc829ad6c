import type { Mutation } from '../mutation.ts';

/**
 * After CONNECTIONLOSS on its create, a waiting client creates a second znode in the queue without looking for the
 * first. If the first one exists, its owner never deletes it, and the queue stops there.
 */
export const retryCreatesDuplicateZnode = {
  id: 'retry-duplicates',
  slug: 'retry-duplicates',
  issues: [],
  edits: [{ layer: 'client', set: 'looksForOwnNode', to: false }],
  properties: ['I-RECIPE'],
  harm: 'standstill',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
