import type { Mutation } from '../mutation.ts';

/**
 * The leader proposes a write before it passes the write to its own log, and no shutdown waits for that thread. If the
 * followers commit the write and the leader steps down in between, it keeps a database that's ahead of its log. This is
 * a second way into ZOOKEEPER-4882, without a disk error.
 */
export const leaderKeepsUnloggedWrite = {
  id: 'leader-keeps-unlogged-write',
  slug: 'leader-keeps-unlogged-write',
  issues: [],
  edits: [{ layer: 'zab', set: 'keepsUnloggedWrite', to: true }],
  properties: ['I-LOG'],
  harm: 'lost-data',
  versions: '3.4.10-3.4.14, 3.5.3-master',
  difficulty: 4,
} as const satisfies Mutation;
