import type { Mutation } from '../mutation.ts';

/**
 * A server fsyncs its new log file but not the directory that contains it. On some file systems a power loss then
 * removes the whole file, with every transaction acknowledged from it.
 */
export const zookeeper2003 = {
  id: 'ZOOKEEPER-2003',
  slug: 'directory-not-synced',
  issues: [],
  edits: [{ layer: 'kernel', set: 'fsyncKeepsNames', to: false }],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '3.4.0-master',
  difficulty: 2,
} as const satisfies Mutation;
