import type { Mutation } from '../mutation.ts';

/**
 * Before ZOOKEEPER-2678 a learner took a snapshot after every synchronization, including DIFF, and reloaded its
 * database from disk in each new role. With a large database the ensemble had no leader for a long time. The snapshot
 * was the only copy of the synchronized transactions on disk, and it was not fsynced. This is the first generation of
 * the synchronization code. Source: the code of 3.4.9 and 3.5.2.
 */
export const zookeeper2678 = {
  id: 'ZOOKEEPER-2678',
  slug: 'snapshot-after-every-sync',
  issues: [],
  edits: [
    { layer: 'zab', set: 'needsSnapshotAfter', to: () => true },
    { layer: 'zab', set: 'syncsSnapshotAfterTrunc', to: false },
    { layer: 'zab', set: 'keepsDatabase', to: false },
  ],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '3.4.0-3.4.9, 3.5.0-3.5.2',
  difficulty: 3,
} as const satisfies Mutation;
