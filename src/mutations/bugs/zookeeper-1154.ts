import type { Mutation } from '../mutation.ts';

/**
 * A leader sent DIFF whenever a learner's last zxid lay within its range of committed ones, without checking that it
 * had that transaction. A deposed leader then kept a transaction in its log that no other server had. Since 3.3.4 the
 * learner is truncated first.
 */
export const zookeeper1154 = {
  id: 'ZOOKEEPER-1154',
  slug: 'diff-without-trunc',
  issues: [],
  edits: [{ layer: 'zab', set: 'looksForPeerZxid', to: false }],
  properties: ['I-LOG'],
  harm: 'wrong-answers',
  versions: '3.3.0-3.3.3',
  difficulty: 1,
} as const satisfies Mutation;
