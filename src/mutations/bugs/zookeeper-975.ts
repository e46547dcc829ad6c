import type { Mutation } from '../mutation.ts';

/**
 * An election ended as soon as votes from all servers had arrived, whether or not they agreed. A late server could
 * become leader by outdated votes. Fixed in 3.4.0.
 */
export const zookeeper975 = {
  id: 'ZOOKEEPER-975',
  slug: 'fle-accept-full-view',
  issues: [],
  edits: [{ layer: 'zab', set: 'endsElectionAtFullView', to: true }],
  properties: ['I-LIVE'],
  harm: 'standstill',
  versions: '3.3.0-3.3.6',
  difficulty: 2,
} as const satisfies Mutation;
