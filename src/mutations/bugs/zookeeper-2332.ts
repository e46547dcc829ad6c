import type { Mutation } from '../mutation.ts';

/**
 * A full disk can leave a log file without a header. The server cannot read it and does not start until the file is
 * deleted by hand. Fixed in 3.9.3.
 */
export const zookeeper2332 = {
  id: 'ZOOKEEPER-2332',
  slug: 'empty-log-unreadable',
  issues: [],
  edits: [{ layer: 'zab', set: 'readsPastEmptyLog', to: false }],
  properties: ['I-BOOT'],
  harm: 'standstill',
  versions: '3.4.0-3.9.2',
  difficulty: 2,
} as const satisfies Mutation;
