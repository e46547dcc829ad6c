import type { Mutation } from '../mutation.ts';

/**
 * With local sessions, the leader takes any session that it doesn't know for another server's local one
 * (LeaderSessionTracker.checkSession). That includes a global session that has ended, so its delayed write still
 * commits. Only ephemeral creates are refused.
 */
export const endedSessionWrites = {
  id: 'ended-session-writes',
  slug: 'ended-session-writes',
  issues: [],
  edits: [{ layer: 'server', set: 'takesEndedSessionForLocal', to: true }],
  properties: ['I-SESS'],
  harm: 'wrong-answers',
  versions: '3.5.0-master',
  difficulty: 3,
} as const satisfies Mutation;
