import type { Mutation } from '../mutation.ts';

/**
 * Snapshots are not fsynced before the purge task deletes older ones. After a power loss the server may have no
 * complete snapshot and does not start.
 */
export const purgeBeforeSnapshotSynced = {
  id: 'purge-before-snapshot-synced',
  slug: 'purge-before-snapshot-synced',
  issues: [],
  edits: [{ layer: 'zab', set: 'purgeSyncsSnapshot', to: false }],
  properties: ['I-BOOT'],
  harm: 'lost-data',
  versions: '3.4.9-master',
  difficulty: 2,
} as const satisfies Mutation;
