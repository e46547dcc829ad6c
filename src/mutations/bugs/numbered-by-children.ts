import type { Mutation } from '../mutation.ts';

/** The number of a sequential znode is the current number of children. After a delete, a number is used again. */
export const sequenceNumberFromChildCount = {
  id: 'numbered-by-children',
  slug: 'numbered-by-children',
  issues: [],
  edits: [{ layer: 'server', set: 'numbersBy', to: 'children' }],
  properties: ['I-TREE'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
