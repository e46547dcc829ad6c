import type { Mutation } from '../mutation.ts';

/**
 * A leader's snapshot includes the effects of outstanding proposals. They remain in the snapshot even if a proposal is
 * never committed.
 */
export const snapshotReadUncommitted = {
  id: 'snapshot-read-uncommitted',
  slug: 'snapshot-read-uncommitted',
  issues: [],
  edits: [{ layer: 'server', set: 'snapshotReadsOutstanding', to: true }],
  properties: ['I-REC'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 2,
} as const satisfies Mutation;
