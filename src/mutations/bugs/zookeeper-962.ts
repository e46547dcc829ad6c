import type { Mutation } from '../mutation.ts';

/**
 * The leader selected the transactions that a joining learner lacked before it registered the learner for new ones,
 * without a common lock. Transactions committed and applied in between never reached the learner. Fixed in 3.3.3.
 */
export const zookeeper962 = {
  id: 'ZOOKEEPER-962',
  slug: 'diff-and-forwarding-not-atomic',
  issues: [],
  edits: [{ plan: 'learnerSyncPlan', move: 'start-forwarding', before: 'send-snapshot' }],
  properties: ['I-LOG'],
  harm: 'lost-data',
  versions: '3.3.0-3.3.2',
  difficulty: 1,
} as const satisfies Mutation;
