import type { Mutation } from '../mutation.ts';

/**
 * A joining server applied the leader's transactions to its tree, but not to its session table. It missed sessions
 * opened in the meantime and kept closed ones alive. If it became leader, it never expired the ephemeral znodes of the
 * missed sessions. Fixed in 3.3.5 and 3.4.3.
 */
export const zookeeper1367 = {
  id: 'ZOOKEEPER-1367',
  slug: 'sync-txns-bypass-session-table',
  issues: [],
  edits: [{ layer: 'server', set: 'syncFeedsSessionTable', to: false }],
  properties: ['I-SESS'],
  harm: 'wrong-answers',
  versions: '3.0.0-3.3.4, 3.4.0-3.4.2',
  difficulty: 2,
} as const satisfies Mutation;
