import type { Mutation } from '../mutation.ts';

/**
 * A server that joins during a reconfiguration looks for the new configuration in the oldest proposal it holds. If
 * another transaction was committed just before, that proposal is the wrong one and the server keeps the old
 * configuration.
 */
export const joiningServerMissesReconfig = {
  id: 'reconfig-behind-commit',
  slug: 'reconfig-behind-commit',
  issues: [],
  edits: [{ layer: 'zab', set: 'activatesDuringSync', to: 'oldest' }],
  properties: ['I-CFG'],
  harm: 'standstill',
  versions: '3.5.3-master',
  difficulty: 2,
} as const satisfies Mutation;
