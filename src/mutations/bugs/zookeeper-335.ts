import type { Mutation } from '../mutation.ts';

/**
 * Before Zab 1.0 a server derived the epoch only from its last zxid. An epoch without writes was forgotten at a
 * restart, and the next leader used it again. Two leaders could then create different transactions with the same zxid.
 * Since 3.4.0 acceptedEpoch and currentEpoch are stored in files.
 */
export const zookeeper335 = {
  id: 'ZOOKEEPER-335',
  slug: 'no-epoch-files',
  issues: [1081, 1082],
  edits: [{ layer: 'zab', set: 'keepsEpochFiles', to: false }],
  properties: ['I-LEAD'],
  harm: 'lost-data',
  versions: '3.0.0-3.3.6',
  difficulty: 2,
} as const satisfies Mutation;
