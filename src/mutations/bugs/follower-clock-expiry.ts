import type { Mutation } from '../mutation.ts';

/** A follower expires the sessions of its clients by its own clock, instead of leaving that to the leader. */
export const followerClockExpiry = {
  id: 'follower-clock-expiry',
  slug: 'follower-clock-expiry',
  issues: [],
  edits: [{ layer: 'server', set: 'learnersExpireSessions', to: true }],
  properties: ['I-SESS'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
