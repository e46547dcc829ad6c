import type { Mutation } from '../mutation.ts';

/**
 * A leader synchronized a learner first from its log on disk, then from the committed transactions in memory. It did
 * not check for a gap between them. If the log ended too early, the learner missed the transactions in between. Fixed
 * in 3.6.0.
 */
export const zookeeper2418 = {
  id: 'ZOOKEEPER-2418',
  slug: 'txnlog-committedlog-gap',
  issues: [],
  edits: [{ layer: 'zab', set: 'detectsLogGap', to: false }],
  properties: ['I-CODE'],
  harm: 'lost-data',
  versions: '3.5.0-3.5.10',
  difficulty: 1,
} as const satisfies Mutation;
