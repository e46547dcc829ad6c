import type { Mutation } from '../mutation.ts';

/** An ACL with an IPv6 address is rejected as invalid. */
export const zookeeper4240 = {
  id: 'ZOOKEEPER-4240',
  slug: 'no-ipv6-acl',
  issues: [],
  edits: [{ layer: 'server', set: 'aclTakesIpv6', to: false }],
  properties: [],
  harm: 'small',
  versions: '3.0.0-3.9.3',
  difficulty: 1,
} as const satisfies Mutation;
