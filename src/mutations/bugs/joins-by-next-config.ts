import type { Mutation } from '../mutation.ts';

/**
 * A voter that has read a proposed reconfiguration requires a quorum of both the old and the new configuration to
 * accept a leader. If the new one needs this voter for a quorum, the voter never joins the running ensemble, and
 * nothing is committed any more. The leader doesn't step down, because it counts the observer that's being promoted.
 */
export const joinRequiresProposedConfigQuorum = {
  id: 'joins-by-next-config',
  slug: 'joins-by-next-config',
  issues: [],
  edits: [
    { layer: 'zab', set: 'joinsByNextConfig', to: true },
    { layer: 'zab', set: 'countsObserversAsSynced', to: true },
  ],
  properties: ['I-LIVE'],
  harm: 'standstill',
  versions: '3.5.0-master',
  difficulty: 2,
} as const satisfies Mutation;
