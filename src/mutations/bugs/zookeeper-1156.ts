import type { Mutation } from '../mutation.ts';

/** The file position for truncating a log was too low, so TRUNC also removed a committed transaction. Fixed in 3.3.4. */
export const zookeeper1156 = {
  id: 'ZOOKEEPER-1156',
  slug: 'truncate-too-much',
  issues: [],
  edits: [{ layer: 'zab', set: 'truncationKeeps', to: (records) => records - 1 }],
  properties: ['I-CODE'],
  harm: 'lost-data',
  versions: '3.3.0-3.3.3',
  difficulty: 1,
} as const satisfies Mutation;
