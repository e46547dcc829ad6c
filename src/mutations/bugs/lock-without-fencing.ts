import type { Mutation } from '../mutation.ts';

/**
 * The holder of a lock writes without checking that its lock znode still exists. A client that has lost the lock with
 * its session, without noticing, can still write.
 */
export const lockWithoutFencing = {
  id: 'lock-without-fencing',
  slug: 'lock-without-fencing',
  issues: [],
  edits: [{ layer: 'client', set: 'fencesWrites', to: false }],
  properties: ['I-MUTEX'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
