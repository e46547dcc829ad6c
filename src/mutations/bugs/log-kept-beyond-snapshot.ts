import type { Mutation } from '../mutation.ts';

/**
 * After a SNAP the log keeps its records beyond the snapshot. Proposals that the leader sends again are logged twice.
 * Records that the leader does not have return when the database is next loaded.
 */
export const logKeptBeyondSnapshot = {
  id: 'log-kept-beyond-snapshot',
  slug: 'log-kept-beyond-snapshot',
  issues: [],
  edits: [{ layer: 'zab', set: 'cutsLogBeyondSnapshot', to: false }],
  properties: ['I-LOG'],
  harm: 'wrong-answers',
  shownOnlyBy: 'testing-flag',
  versions: '3.3.0-master',
  difficulty: 2,
} as const satisfies Mutation;
