import type { Mutation } from '../mutation.ts';

/**
 * A server with a leader adopted a newer configuration from a notification. The commit of that configuration then
 * seemed old, and the server kept its role. An observer that had become a voter never acknowledged anything.
 */
export const zookeeper2212 = {
  id: 'ZOOKEEPER-2212',
  slug: 'config-from-stale-notification',
  issues: [],
  edits: [{ layer: 'zab', set: 'takesConfigWhileLed', to: true }],
  properties: ['I-LIVE'],
  harm: 'standstill',
  versions: '3.5.0',
  difficulty: 2,
} as const satisfies Mutation;
