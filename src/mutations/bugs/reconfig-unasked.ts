import type { Mutation } from '../mutation.ts';

/**
 * The leader starts a reconfiguration without a quorum of the new members. Neither the reconfiguration nor any later
 * write can then be committed. The leader doesn't step down, because it counts the observers that are being promoted.
 */
export const reconfigWithoutNewQuorum = {
  id: 'reconfig-unasked',
  slug: 'reconfig-unasked',
  issues: [],
  edits: [
    { layer: 'server', set: 'reconfigAsksNewMembers', to: false },
    { layer: 'zab', set: 'countsObserversAsSynced', to: true },
  ],
  properties: ['I-LIVE'],
  harm: 'standstill',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
