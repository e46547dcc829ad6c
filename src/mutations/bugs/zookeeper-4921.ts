import type { Mutation } from '../mutation.ts';

/**
 * The fix for ZOOKEEPER-4508 also made a new client give up after 4/3 of its timeout, although it had no session that
 * could expire.
 */
export const zookeeper4921 = {
  id: 'ZOOKEEPER-4921',
  slug: 'new-client-gives-up',
  issues: [],
  edits: [{ layer: 'client', set: 'expiresWithoutSession', to: true }],
  properties: [],
  harm: 'standstill',
  versions: '3.9.3',
  difficulty: 1,
} as const satisfies Mutation;
