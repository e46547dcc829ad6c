import type { Mutation } from '../mutation.ts';

/**
 * A server without a leader stores the sessions of read-only clients in its database. It keeps them when it joins a
 * leader that does not know them.
 */
export const zookeeper3863 = {
  id: 'ZOOKEEPER-3863',
  slug: 'read-only-session-in-database',
  issues: [],
  edits: [{ layer: 'server', set: 'readOnlySessions', to: 'in-database' }],
  properties: ['I-SESS'],
  harm: 'wrong-answers',
  versions: '3.4.0-3.6.4',
  difficulty: 1,
} as const satisfies Mutation;
