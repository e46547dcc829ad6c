import type { Mutation } from '../mutation.ts';

/**
 * The snapshot of the empty database is not fsynced. A log without any snapshot is rejected (ZOOKEEPER-2325). After a
 * power loss before its second snapshot, the server therefore does not start.
 */
export const firstSnapshotNotFsynced = {
  id: 'first-snapshot-not-fsynced',
  slug: 'first-snapshot-not-fsynced',
  issues: [],
  edits: [{ layer: 'zab', set: 'syncsFirstSnapshot', to: false }],
  properties: ['I-BOOT'],
  harm: 'standstill',
  versions: '3.5.3-master',
  difficulty: 1,
} as const satisfies Mutation;
