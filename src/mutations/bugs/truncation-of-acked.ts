import type { Mutation } from '../mutation.ts';

/**
 * A learner reconnects while the leader's tree or disk is behind. The leader tells it to truncate transactions that it
 * has acknowledged, but still counts those acks.
 */
export const ackedTransactionsTruncated = {
  id: 'truncation-of-acked',
  slug: 'truncation-of-acked',
  issues: [],
  edits: [{ layer: 'zab', set: 'cutsWhatWasAcked', to: true }],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '3.4.0-master',
  difficulty: 3,
} as const satisfies Mutation;
