import type { Mutation } from '../mutation.ts';

/**
 * The epoch was changed in memory before its file was written. After an I/O error, the next leader built on an epoch
 * that was not on disk. currentEpoch then exceeded acceptedEpoch, and the server no longer started. Fixed in 3.5.8 and
 * 3.6.3.
 */
export const zookeeper2307 = {
  id: 'ZOOKEEPER-2307',
  slug: 'epoch-memory-before-file',
  issues: [],
  edits: [{ layer: 'zab', set: 'assignsEpochBeforeFile', to: true }],
  properties: ['I-BOOT'],
  harm: 'standstill',
  versions: '3.4.0-3.5.7, 3.6.0-3.6.2',
  difficulty: 1,
} as const satisfies Mutation;
