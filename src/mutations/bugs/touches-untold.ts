import type { Mutation } from '../mutation.ts';

/**
 * Followers do not report active sessions to the leader, so it expires the sessions of all clients that only send
 * pings.
 */
export const sessionHeartbeatsNotForwarded = {
  id: 'touches-untold',
  slug: 'touches-untold',
  issues: [],
  edits: [{ layer: 'server', set: 'learnersTellTouches', to: false }],
  properties: ['I-EXP'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
