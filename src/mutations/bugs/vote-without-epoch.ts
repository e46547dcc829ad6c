import type { Mutation } from '../mutation.ts';

/**
 * Votes are ordered by zxid and server id, without the epoch. The elected leader may lack transactions that a follower
 * has. The check at ACKEPOCH then rejects it repeatedly; without that check (no-ahead-check) committed transactions are
 * lost.
 */
export const voteWithoutEpoch = {
  id: 'vote-without-epoch',
  slug: 'vote-without-epoch',
  issues: [],
  edits: [
    {
      layer: 'zab',
      set: 'voteBeats',
      to: (candidate, mine) =>
        candidate.zxid > mine.zxid || (candidate.zxid === mine.zxid && candidate.leader > mine.leader),
    },
  ],
  properties: ['I-LIVE'],
  harm: 'lost-data',
  versions: '',
  difficulty: 3,
} as const satisfies Mutation;
