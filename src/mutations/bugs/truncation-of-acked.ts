import type { Mutation } from '../mutation.ts';

/**
 * A learner reconnects while the leader's tree or disk is behind. The leader tells it to truncate transactions that it
 * has acknowledged, but still counts those acks. ZOOKEEPER-5143 describes part of this.
 */
export const ackedTransactionsTruncated = {
  id: 'truncation-of-acked',
  slug: 'truncation-of-acked',
  issues: [5143],
  edits: [{ layer: 'zab', set: 'cutsWhatWasAcked', to: true }],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '3.4.0-master',
  difficulty: 3,
} as const satisfies Mutation;
