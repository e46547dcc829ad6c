import type { Mutation } from '../mutation.ts';

/**
 * The comparison of votes used server ids whenever zxids were equal, even if the epochs differed. Two votes could each
 * beat the other, and the election never ended. Fixed in 3.4.4.
 */
export const zookeeper1419 = {
  id: 'ZOOKEEPER-1419',
  slug: 'vote-order-not-total',
  issues: [],
  edits: [
    {
      layer: 'zab',
      set: 'voteBeats',
      to: (candidate, mine) =>
        candidate.peerEpoch > mine.peerEpoch ||
        (candidate.peerEpoch === mine.peerEpoch && candidate.zxid > mine.zxid) ||
        (candidate.zxid === mine.zxid && candidate.leader > mine.leader),
    },
  ],
  properties: ['I-LIVE'],
  harm: 'standstill',
  versions: '3.4.0-3.4.3',
  difficulty: 1,
} as const satisfies Mutation;
