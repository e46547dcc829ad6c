import type { Mutation } from '../mutation.ts';

/**
 * A learner wrote currentEpoch before the history of that epoch. After a crash in between it had the newest epoch and
 * an old log. It won the next election by its epoch and made the others truncate committed transactions. In the paper
 * both are one atomic step. Since ZOOKEEPER-4785 the history is written first.
 */
export const zookeeper4643 = {
  id: 'ZOOKEEPER-4643',
  slug: 'epoch-before-history',
  issues: [],
  edits: [{ plan: 'newLeaderPlan', move: 'write-current-epoch', after: 'snapshot' }],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '3.4.10-3.4.14, 3.5.3-3.8.4, 3.9.0-3.9.1',
  difficulty: 3,
} as const satisfies Mutation;
