import type { Mutation } from '../mutation.ts';

/**
 * The leader lists the empty containers, and then deletes them by path. If a client replaces one with a persistent
 * znode in between, that znode is deleted. 3.5.1 and 3.5.2 checked for a container, but since TTL znodes were added,
 * the check refuses only ephemeral ones.
 */
export const cleanupDeletesReplacement = {
  id: 'cleanup-deletes-replacement',
  slug: 'cleanup-deletes-replacement',
  issues: [],
  edits: [{ layer: 'server', set: 'cleansUpReplacement', to: true }],
  properties: ['I-REF'],
  harm: 'lost-data',
  versions: '3.5.3-master',
  difficulty: 2,
} as const satisfies Mutation;
