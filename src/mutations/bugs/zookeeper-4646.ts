import type { Mutation } from '../mutation.ts';

/**
 * The fix of ZOOKEEPER-3911 passed the synchronized transactions to the SyncThread before the ack of NEWLEADER, but did
 * not wait for it. The ack could still be sent before the transactions were durable. ZOOKEEPER-4785 lets the main
 * thread append and fsync them itself.
 */
export const zookeeper4646 = {
  id: 'ZOOKEEPER-4646',
  slug: 'log-async-before-ack',
  issues: [4785],
  edits: [
    { plan: 'newLeaderPlan', replace: 'append-synced', by: 'enqueue-to-sync' },
    { plan: 'newLeaderPlan', insert: 'start-processors', before: 'enqueue-to-sync' },
    { plan: 'newLeaderPlan', remove: 'fsync' },
  ],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '3.5.10, 3.6.3-3.8.4, 3.9.0-3.9.1',
  difficulty: 3,
} as const satisfies Mutation;
