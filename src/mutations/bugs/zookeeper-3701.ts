import type { Mutation } from '../mutation.ts';

/**
 * A learner that failed to truncate its log, for example on a full disk, continued as if it had succeeded. Since 3.5.7
 * and 3.6.0 it exits.
 */
export const zookeeper3701 = {
  id: 'ZOOKEEPER-3701',
  slug: 'trunc-failure-ignored',
  issues: [],
  edits: [{ layer: 'zab', set: 'exitsWhenNotTruncated', to: false }],
  properties: ['I-LOG', 'I-AGR'],
  harm: 'wrong-answers',
  versions: '3.4.0-3.5.6',
  difficulty: 2,
} as const satisfies Mutation;
