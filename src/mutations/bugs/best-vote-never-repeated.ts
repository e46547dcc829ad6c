import type { Mutation } from '../mutation.ts';

/**
 * A server resends its vote only after a period of silence. If two other servers take turns resending theirs, that
 * silence never comes. A voter that missed the best vote then never learns it, and the election doesn't end.
 */
export const bestVoteNeverRepeated = {
  id: 'best-vote-never-repeated',
  slug: 'best-vote-never-repeated',
  issues: [],
  edits: [
    { layer: 'zab', set: 'repeatsVoteOnlyInSilence', to: true },
    { layer: 'zab', set: 'leavesEmptyVoteUnanswered', to: true },
  ],
  properties: ['I-LIVE'],
  harm: 'standstill',
  versions: '3.4.0-master',
  difficulty: 3,
} as const satisfies Mutation;
