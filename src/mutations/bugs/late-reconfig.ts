import type { Mutation } from '../mutation.ts';

/**
 * No shutdown waits for PrepRequestProcessor, so it can propose a reconfiguration long after its leader has stepped
 * down. That replaces the configuration that's pending by then, because QuorumPeer.setLastSeenQuorumVerifier only logs
 * an error for a stale one.
 */
export const lateReconfig = {
  id: 'late-reconfig',
  slug: 'late-reconfig',
  issues: [],
  edits: [{ layer: 'zab', set: 'reconfiguresAfterStepDown', to: true }],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '3.5.0-master',
  difficulty: 4,
} as const satisfies Mutation;
