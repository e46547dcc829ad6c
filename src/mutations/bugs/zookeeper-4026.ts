import type { Mutation } from '../mutation.ts';

/**
 * In a multi, only the create mode determines the operation. create2 returns no Stat, and createContainer creates a
 * persistent znode.
 */
export const zookeeper4026 = {
  id: 'ZOOKEEPER-4026',
  slug: 'create2-in-multi',
  issues: [],
  edits: [{ layer: 'server', set: 'multiKeepsCreateOperation', to: false }],
  properties: [],
  harm: 'small',
  versions: '3.5.0-3.7.1, 3.8.0-3.8.1',
  difficulty: 1,
} as const satisfies Mutation;
