import type { Mutation } from '../mutation.ts';

/**
 * A new leader counted observers among the servers that registered with it. It could propose an epoch older than one
 * that a voter had accepted, and waited in vain for a quorum. Fixed in 3.4.13 and 3.5.4.
 */
export const zookeeper2959 = {
  id: 'ZOOKEEPER-2959',
  slug: 'observer-counted-in-quorum',
  issues: [764],
  edits: [{ layer: 'zab', set: 'countsObserversInDiscovery', to: true }],
  properties: ['I-LIVE'],
  harm: 'standstill',
  versions: '3.4.0-3.4.12, 3.5.0-3.5.3',
  difficulty: 2,
} as const satisfies Mutation;
