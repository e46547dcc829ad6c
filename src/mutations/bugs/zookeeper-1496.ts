import type { Mutation } from '../mutation.ts';

/**
 * The tracker removed an expired session before its close was prepared. A request in between found the session in the
 * database and revived it. Since 3.4.4 the session is marked as closing.
 */
export const zookeeper1496 = {
  id: 'ZOOKEEPER-1496',
  slug: 'expire-removes-session-first',
  issues: [],
  edits: [{ layer: 'server', set: 'expiryMarksClosing', to: false }],
  properties: ['I-EPH'],
  harm: 'wrong-answers',
  versions: '3.3.0-3.4.3',
  difficulty: 2,
} as const satisfies Mutation;
