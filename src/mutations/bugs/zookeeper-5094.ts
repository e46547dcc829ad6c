import type { Mutation } from '../mutation.ts';

/**
 * The counterpart of ZOOKEEPER-3642 for TRUNC. Transactions between TRUNC and NEWLEADER exist only in memory, but an
 * interrupted synchronization clears the database only after a SNAP. Master still has the bug.
 */
export const zookeeper5094 = {
  id: 'ZOOKEEPER-5094',
  slug: 'retain-db-after-partial-trunc',
  issues: [],
  edits: [{ layer: 'zab', set: 'clearsDatabaseAfterTrunc', to: false }],
  properties: ['I-LOG'],
  harm: 'lost-data',
  versions: '3.4.10-3.4.14, 3.5.3-master',
  difficulty: 3,
} as const satisfies Mutation;
