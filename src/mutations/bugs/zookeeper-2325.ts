import type { Mutation } from '../mutation.ts';

/**
 * A data directory without a readable snapshot was treated as that of a new server, and the remaining log as its
 * complete history. Since 3.5.3 a log without a snapshot is rejected.
 */
export const zookeeper2325 = {
  id: 'ZOOKEEPER-2325',
  slug: 'trust-empty-snapshot',
  issues: [3644, 3781],
  edits: [{ layer: 'zab', set: 'trustsEmptySnapshot', to: true }],
  properties: ['I-REC'],
  harm: 'lost-data',
  versions: '3.3.0-3.5.2',
  difficulty: 1,
} as const satisfies Mutation;
