import type { Mutation } from '../mutation.ts';

/**
 * The leader checks for children only in the current tree. It allows the delete of a znode although the create of a
 * child is pending.
 */
export const pendingChildUncounted = {
  id: 'pending-child-uncounted',
  slug: 'pending-child-uncounted',
  issues: [],
  edits: [{ layer: 'server', set: 'countsPendingChildren', to: false }],
  properties: ['I-TREE'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
