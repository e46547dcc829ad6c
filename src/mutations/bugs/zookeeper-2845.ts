import type { Mutation } from '../mutation.ts';

/**
 * ZOOKEEPER-2678 kept the database in memory across elections. It lacked transactions that were logged but not
 * committed, so votes and ACKEPOCH reported less than the log held. No leader truncated them, and the next start
 * applied them. Since 3.4.12 and 3.5.4 a shutdown applies the rest of the log.
 */
export const zookeeper2845 = {
  id: 'ZOOKEEPER-2845',
  slug: 'retain-db-without-fastforward',
  issues: [],
  edits: [
    { plan: 'learnerShutdownPlan', remove: 'fast-forward' },
    { plan: 'leaderShutdownPlan', remove: 'fast-forward' },
  ],
  properties: ['I-REC'],
  harm: 'wrong-answers',
  versions: '3.4.10-3.4.11, 3.5.3',
  difficulty: 2,
} as const satisfies Mutation;
