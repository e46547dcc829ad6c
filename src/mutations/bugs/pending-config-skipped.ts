import type { Mutation } from '../mutation.ts';

/**
 * A synchronizing learner activates a committed configuration only at UPTODATE. A proposal of the next one can come
 * first, and replaces it as the pending configuration. After a crash, the learner then needs no quorum of the voters in
 * force.
 */
export const pendingConfigSkipped = {
  id: 'pending-config-skipped',
  slug: 'pending-config-skipped',
  issues: [],
  edits: [{ layer: 'zab', set: 'skipsPendingConfig', to: true }],
  properties: ['I-CFG'],
  harm: 'lost-data',
  versions: '3.5.0-master',
  difficulty: 4,
} as const satisfies Mutation;
