import type { Mutation } from '../mutation.ts';

/**
 * The purge task counted incomplete snapshots among the newest ones to keep. A server killed during three snapshots had
 * only those left, without the older log that they would need. Fixed in 3.6.0.
 */
export const zookeeper3231 = {
  id: 'ZOOKEEPER-3231',
  slug: 'purge-counts-invalid-snapshots',
  issues: [],
  edits: [{ layer: 'zab', set: 'purgeCountsValidSnapshots', to: false }],
  properties: ['I-BOOT'],
  harm: 'lost-data',
  versions: '3.4.0-3.5.10',
  difficulty: 1,
} as const satisfies Mutation;
