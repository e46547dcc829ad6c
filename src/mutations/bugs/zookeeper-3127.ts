import type { Mutation } from '../mutation.ts';

/**
 * Each operation of a multi set lastProcessedZxid to the zxid of the whole multi. A snapshot that began after the first
 * operation was named after the multi, and the replay skipped the remaining ones. Fixed in 3.5.5.
 */
export const zookeeper3127 = {
  id: 'ZOOKEEPER-3127',
  slug: 'multi-advances-zxid-per-subop',
  issues: [],
  edits: [{ layer: 'server', set: 'multiAdvancesZxidPerSubop', to: true }],
  properties: ['I-REC'],
  harm: 'lost-data',
  versions: '3.4.0-3.5.4',
  difficulty: 1,
} as const satisfies Mutation;
