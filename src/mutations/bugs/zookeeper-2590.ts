import type { Mutation } from '../mutation.ts';

/**
 * The operation exists required no permission, so any client could learn a znode's existence and its Stat. Since
 * ZOOKEEPER-2590 it requires READ.
 */
export const zookeeper2590 = {
  id: 'ZOOKEEPER-2590',
  slug: 'exists-without-acl',
  issues: [],
  edits: [{ layer: 'server', set: 'existsChecksAcl', to: false }],
  properties: [],
  harm: 'small',
  versions: '3.0.0-3.8.3, 3.9.0-3.9.1',
  difficulty: 1,
} as const satisfies Mutation;
