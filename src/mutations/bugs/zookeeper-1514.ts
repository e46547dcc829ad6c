import type { Mutation } from '../mutation.ts';

/**
 * A former leader restarted before its followers noticed its absence. They reported it as leader, and it led without a
 * quorum. Since 3.4.4 such votes count only within their own election round.
 */
export const zookeeper1514 = {
  id: 'ZOOKEEPER-1514',
  slug: 'checkleader-ignores-round',
  issues: [],
  edits: [{ layer: 'zab', set: 'checksLeaderRound', to: false }],
  properties: ['I-LIVE'],
  harm: 'standstill',
  versions: '3.4.0-3.4.3',
  difficulty: 1,
} as const satisfies Mutation;
