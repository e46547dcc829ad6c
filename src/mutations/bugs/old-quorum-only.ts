import type { Mutation } from '../mutation.ts';

/**
 * During a reconfiguration, a quorum of the old members alone commits writes. The new members may not have them and can
 * elect a leader without them.
 */
export const oldQuorumOnly = {
  id: 'old-quorum-only',
  slug: 'old-quorum-only',
  issues: [],
  edits: [{ layer: 'zab', set: 'needsBothQuorums', to: false }],
  properties: ['I-CFG'],
  harm: 'lost-data',
  versions: '',
  difficulty: 2,
} as const satisfies Mutation;
