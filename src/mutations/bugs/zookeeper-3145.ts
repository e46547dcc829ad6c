import type { Mutation } from '../mutation.ts';

/**
 * A closeSession transaction listed no znodes, so each server deleted those in its own index. A fuzzy snapshot may
 * contain the old parent but not the ephemeral znode. The replay then deleted nothing and left the parent's pzxid
 * unchanged. Fixed in 3.6.0.
 */
export const zookeeper3145 = {
  id: 'ZOOKEEPER-3145',
  slug: 'close-replay-skips-pzxid',
  issues: [],
  edits: [{ layer: 'server', set: 'closeSessionNames', to: 'none' }],
  properties: ['I-REC'],
  harm: 'wrong-answers',
  versions: '3.4.0-3.5.10',
  difficulty: 1,
} as const satisfies Mutation;
