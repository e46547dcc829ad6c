import type { Mutation } from '../mutation.ts';

/**
 * The leader sends proposals only to servers that have acknowledged NEWLEADER, as descriptions of Zab suggest. A server
 * that is still synchronizing misses everything committed in the meantime.
 */
export const broadcastToAckedOnly = {
  id: 'broadcast-to-acked-only',
  slug: 'broadcast-to-acked-only',
  issues: [],
  edits: [
    { layer: 'zab', set: 'proposesToSyncing', to: false },
    { layer: 'zab', set: 'commitsToSyncing', to: false },
  ],
  properties: ['I-LOG', 'I-CODE'],
  harm: 'lost-data',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
