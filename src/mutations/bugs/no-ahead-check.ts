import type { Mutation } from '../mutation.ts';

/**
 * The leader does not check whether a learner that acknowledges its epoch has a newer history. A correct election rules
 * that out, so this causes harm only together with a faulty one (vote-without-epoch).
 */
export const noLearnerAheadCheck = {
  id: 'no-ahead-check',
  slug: 'no-ahead-check',
  issues: [],
  edits: [{ layer: 'zab', set: 'refusesFollowerAhead', to: false }],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '',
  difficulty: 3,
} as const satisfies Mutation;
