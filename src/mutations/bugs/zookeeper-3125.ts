import type { Mutation } from '../mutation.ts';

/**
 * A fuzzy snapshot may contain a parent from before the delete of a child, but not the child. The replay of that delete
 * found no znode and left the parent's pzxid unchanged. A child watch registered again after a reconnect then missed
 * the change. Fixed in 3.5.5.
 */
export const zookeeper3125 = {
  id: 'ZOOKEEPER-3125',
  slug: 'delete-replay-skips-pzxid',
  issues: [],
  edits: [{ layer: 'server', set: 'deleteOfMissingRaisesPzxid', to: false }],
  properties: ['I-REC'],
  harm: 'wrong-answers',
  versions: '3.4.0-3.5.4',
  difficulty: 1,
} as const satisfies Mutation;
