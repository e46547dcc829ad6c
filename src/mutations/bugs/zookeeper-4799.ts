import type { Mutation } from '../mutation.ts';

/**
 * Watch events are sent without checking the znode's ACL. A persistent watch on a parent reveals the names of znodes
 * that its client may not read (CVE-2024-23944). Fixed in 3.8.4 and 3.9.2, and in Debian's package of 3.8.0.
 */
export const zookeeper4799 = {
  id: 'ZOOKEEPER-4799',
  slug: 'event-without-read-permission',
  issues: [],
  edits: [{ layer: 'server', set: 'checksReadOfWatchers', to: false }],
  properties: [],
  harm: 'small',
  versions: '3.3.0-3.8.3, 3.9.0-3.9.1',
  difficulty: 1,
} as const satisfies Mutation;
