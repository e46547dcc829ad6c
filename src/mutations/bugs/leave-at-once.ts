import type { Mutation } from '../mutation.ts';

/** A client leaves a double barrier by deleting its znode, without waiting for the others. */
export const barrierLeftWithoutWaiting = {
  id: 'leave-at-once',
  slug: 'leave-at-once',
  issues: [],
  edits: [{ layer: 'client', set: 'leavesWithOthers', to: false }],
  properties: ['I-RECIPE'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
