import type { Mutation } from '../mutation.ts';

/**
 * A session belongs to the server of its client, not to the connection. If the client returns to an earlier server,
 * that server's old requests are accepted as current. An old write may then be committed after newer ones. Upgrading
 * the leader's own local session also clears the owner, so an old connection can take the session back.
 */
export const sessionOwnedByServer = {
  id: 'session-owned-by-server',
  slug: 'session-owned-by-server',
  issues: [],
  edits: [
    { layer: 'server', set: 'ownerIsConnection', to: false },
    { layer: 'server', set: 'upgradeResetsOwner', to: true },
  ],
  properties: ['I-FIFO'],
  harm: 'wrong-answers',
  versions: '3.3.0-master',
  difficulty: 2,
} as const satisfies Mutation;
