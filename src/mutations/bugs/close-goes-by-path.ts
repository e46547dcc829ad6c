import type { Mutation } from '../mutation.ts';

/**
 * The leader lists the ephemeral znodes of a closing session by path. A znode that another session has since created at
 * the same path is deleted too.
 */
export const sessionCloseDeletesByPath = {
  id: 'close-goes-by-path',
  slug: 'close-goes-by-path',
  issues: [],
  edits: [{ layer: 'server', set: 'closeSparesNewOwners', to: false }],
  properties: ['I-EPH'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
