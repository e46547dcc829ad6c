import type { Mutation } from '../mutation.ts';

/**
 * Up to 3.5.2 an empty server writes no initial snapshot. After an upgrade, a release that fixes ZOOKEEPER-2325 rejects
 * such a data directory. Since 3.5.6 the option `zookeeper.snapshot.trust.empty` allows it.
 */
export const zookeeper3056 = {
  id: 'ZOOKEEPER-3056',
  slug: 'no-first-snapshot',
  issues: [],
  edits: [{ layer: 'zab', set: 'savesEmptyDatabase', to: false }],
  properties: ['I-BOOT'],
  harm: 'standstill',
  versions: '3.3.0-3.5.2',
  difficulty: 1,
} as const satisfies Mutation;
