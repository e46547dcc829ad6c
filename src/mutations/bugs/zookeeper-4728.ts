import type { Mutation } from '../mutation.ts';

/** Leader.createServerSocket binds to the address in the configuration, without a new lookup. */
export const zookeeper4728 = {
  id: 'ZOOKEEPER-4728',
  slug: 'leader-keeps-own-address',
  issues: [],
  edits: [{ layer: 'zab', set: 'leaderResolvesOwnName', to: false }],
  properties: [],
  harm: 'small',
  versions: '3.4.0-3.8.3, 3.9.0-3.9.1',
  difficulty: 1,
} as const satisfies Mutation;
