import type { Mutation } from '../mutation.ts';

/**
 * A server that joins during a reconfiguration receives the new configuration after NEWLEADER. It logs that transaction
 * but keeps the old configuration, and may not know that it can vote. Fixed in 3.5.3.
 */
export const zookeeper2172 = {
  id: 'ZOOKEEPER-2172',
  slug: 'commitandactivate-ignored-in-sync',
  issues: [],
  edits: [{ layer: 'zab', set: 'activatesDuringSync', to: 'before-newleader' }],
  properties: ['I-CFG'],
  harm: 'standstill',
  versions: '3.5.0-3.5.2',
  difficulty: 1,
} as const satisfies Mutation;
