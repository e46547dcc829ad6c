import type { Mutation } from '../mutation.ts';

/**
 * Transactions committed between NEWLEADER and UPTODATE were applied in memory after the snapshot, but not logged. The
 * epoch was written at UPTODATE. A later crash lost them from the middle of the history. Fixed in 3.3.4 and 3.4.0.
 */
export const zookeeper1282 = {
  id: 'ZOOKEEPER-1282',
  slug: 'late-epoch-and-unlogged-commits',
  issues: [1264],
  edits: [
    { layer: 'zab', set: 'logsAfterNewLeader', to: false },
    { plan: 'newLeaderPlan', remove: 'write-current-epoch' },
    { plan: 'upToDatePlan', insert: 'write-current-epoch', before: 'ack' },
  ],
  properties: ['I-LOG'],
  harm: 'lost-data',
  versions: '3.3.0-3.3.3',
  difficulty: 1,
} as const satisfies Mutation;
