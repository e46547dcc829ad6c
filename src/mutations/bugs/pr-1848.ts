import type { Mutation } from '../mutation.ts';

/**
 * Pull request 1848 of 2022, closed in favor of 2152. At NEWLEADER it logs, fsyncs and applies the committed
 * transactions, which fixes ZOOKEEPER-3023, 4394, 4646 and 4685. The request processors start before the ack.
 * currentEpoch is still written first, so ZOOKEEPER-4643 remains. Source: its two commits; no release contains them.
 */
export const pr1848 = {
  id: 'pr-1848',
  slug: 'synced-and-applied-epoch-first',
  issues: [],
  edits: [
    { plan: 'newLeaderPlan', move: 'write-current-epoch', after: 'snapshot' },
    { plan: 'newLeaderPlan', insert: 'start-processors', before: 'ack' },
  ],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '',
  difficulty: 3,
} as const satisfies Mutation;
