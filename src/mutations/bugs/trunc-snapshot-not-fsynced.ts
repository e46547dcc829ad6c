import type { Mutation } from '../mutation.ts';

/**
 * After TRUNC, the transactions sent before NEWLEADER exist only in memory and in one snapshot. That snapshot is
 * fsynced only after a SNAP, so the acknowledged history is only in the page cache.
 */
export const truncSnapshotNotFsynced = {
  id: 'trunc-snapshot-not-fsynced',
  slug: 'trunc-snapshot-not-fsynced',
  issues: [],
  edits: [{ layer: 'zab', set: 'syncsSnapshotAfterTrunc', to: false }],
  properties: ['I-REC', 'I-LOSS'],
  harm: 'lost-data',
  versions: '3.4.0-master',
  difficulty: 4,
} as const satisfies Mutation;
