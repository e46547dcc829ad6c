import type { Mutation } from '../mutation.ts';

/**
 * A late revalidation can make the leader record a server that the client has left as its session's owner. The next
 * write then closes the connection, and reconnecting repairs the owner. But a multi carries SESSIONMOVED in its
 * results, where the server didn't look before 3.6.0. A client that wrote only multis stayed connected, and all of them
 * failed.
 */
export const zookeeper2886 = {
  id: 'ZOOKEEPER-2886',
  slug: 'session-moved-multi',
  issues: [],
  edits: [{ layer: 'server', set: 'movedMultiClosesConnection', to: false }],
  properties: ['I-CAUSE'],
  harm: 'standstill',
  versions: '3.4.0-3.5.10',
  difficulty: 2,
} as const satisfies Mutation;
