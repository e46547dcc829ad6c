import type { Mutation } from '../mutation.ts';

/**
 * After a SNAP a learner takes a snapshot at NEWLEADER, which was not fsynced. A power loss could remove the history
 * that it had acknowledged. Since 3.5.10 and 3.6.0 this snapshot is fsynced. The one after a TRUNC still is not
 * (trunc-snapshot-not-fsynced).
 */
export const zookeeper2872 = {
  id: 'ZOOKEEPER-2872',
  slug: 'snap-not-fsynced',
  issues: [],
  edits: [{ layer: 'zab', set: 'syncsSnapshotAfterSnap', to: false }],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '3.4.0-3.5.9',
  difficulty: 3,
} as const satisfies Mutation;
