import type { Mutation } from '../mutation.ts';

/**
 * The leader added a session to the database when it prepared the session's creation. If it lost leadership before the
 * commit, it kept a session that no other server knew. Fixed in 3.6.0.
 */
export const zookeeper2926 = {
  id: 'ZOOKEEPER-2926',
  slug: 'session-in-db-before-commit',
  issues: [],
  edits: [{ layer: 'server', set: 'sessionEntersTableAtCommit', to: false }],
  properties: ['I-SESS'],
  harm: 'wrong-answers',
  versions: '3.4.0-3.5.10',
  difficulty: 2,
} as const satisfies Mutation;
