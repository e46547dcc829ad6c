import type { Mutation } from '../mutation.ts';

/**
 * A learner did not add synchronized transactions to its list of recent commits. Neither that list nor the data sent to
 * learners was checked for gaps. As a leader it synchronized others across the gap. Before 3.9.3 this affected
 * transactions between a SNAP or TRUNC and NEWLEADER; in 3.9.3 it affected every synchronization. Fixed in 3.9.4.
 */
export const zookeeper4925 = {
  id: 'ZOOKEEPER-4925',
  slug: 'sync-leaves-hole-in-committed-log',
  issues: [],
  edits: [
    { layer: 'zab', set: 'cachesSyncedTxns', to: false },
    { layer: 'zab', set: 'checksCommittedLog', to: false },
    { layer: 'zab', set: 'refusesDiscontinuousSync', to: false },
  ],
  properties: ['I-LOG'],
  harm: 'lost-data',
  versions: '3.4.0-3.9.3',
  difficulty: 2,
} as const satisfies Mutation;
