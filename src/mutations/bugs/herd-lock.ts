import type { Mutation } from '../mutation.ts';

/**
 * Each client that waits for a lock watches the whole queue. Mutual exclusion still holds, but every release wakes all
 * waiting clients and only one of them gets the lock.
 */
export const thunderingHerdLock = {
  id: 'herd-lock',
  slug: 'herd-lock',
  issues: [],
  edits: [{ layer: 'client', set: 'watchesInLine', to: 'parent' }],
  properties: ['I-RECIPE'],
  harm: 'small',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
