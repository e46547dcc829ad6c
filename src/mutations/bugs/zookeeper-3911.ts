import type { Mutation } from '../mutation.ts';

/**
 * Since ZOOKEEPER-2678 a follower synchronized by DIFF acknowledged NEWLEADER while the transactions were only in
 * memory, and logged them after UPTODATE. The leader counted them as durable. If both servers crashed, data that
 * clients had read was lost. The fix logs before the ack, at first only in part (ZOOKEEPER-4646, 4643).
 */
export const zookeeper3911 = {
  id: 'ZOOKEEPER-3911',
  slug: 'ack-newleader-before-log',
  issues: [],
  edits: [
    { plan: 'newLeaderPlan', remove: 'append-synced' },
    { plan: 'newLeaderPlan', remove: 'fsync' },
  ],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '3.4.10-3.4.14, 3.5.3-3.5.9, 3.6.0-3.6.2',
  difficulty: 3,
} as const satisfies Mutation;
