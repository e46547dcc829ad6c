import type { Mutation } from '../mutation.ts';

/**
 * With local sessions, a learner drops the requests of any session that it doesn't know. But the leader revalidates a
 * session as soon as it has prepared its upgrade, so a client that moves then is accepted and gets no reply.
 */
export const upgradedSessionIgnored = {
  id: 'upgraded-session-ignored',
  slug: 'upgraded-session-ignored',
  issues: [],
  edits: [{ layer: 'server', set: 'servesRevalidatedSession', to: false }],
  properties: ['I-STUCK'],
  harm: 'small',
  versions: '3.5.0-master',
  difficulty: 3,
} as const satisfies Mutation;
