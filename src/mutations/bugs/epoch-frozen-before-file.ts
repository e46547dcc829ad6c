import type { Mutation } from '../mutation.ts';

/**
 * A leader finalizes the new epoch before it writes acceptedEpoch. If the write fails, waiting threads continue with
 * that epoch after their timeout. currentEpoch then exceeds acceptedEpoch, and the server no longer starts.
 */
export const epochFinalizedBeforePersisted = {
  id: 'epoch-frozen-before-file',
  slug: 'epoch-frozen-before-file',
  issues: [],
  edits: [{ layer: 'zab', set: 'freezesEpochBeforeFile', to: true }],
  properties: ['I-BOOT'],
  harm: 'standstill',
  versions: '3.4.0-master',
  difficulty: 2,
} as const satisfies Mutation;
