import type { Mutation } from '../mutation.ts';

/**
 * At NEWLEADER a follower logged all received proposals, committed or not, and emptied its list. A COMMIT between
 * NEWLEADER and UPTODATE then found an empty list and caused a NullPointerException. The follower left, and failed
 * again as long as writes continued. Since 3.9.3 uncommitted proposals stay in the list.
 */
export const zookeeper4394 = {
  id: 'ZOOKEEPER-4394',
  slug: 'commit-in-sync-npe',
  issues: [],
  edits: [
    { plan: 'newLeaderPlan', insert: 'start-processors', before: 'append-synced' },
    { layer: 'zab', set: 'keepsPendingAfterNewLeader', to: false },
    { layer: 'zab', set: 'commitNeedsPending', to: true },
  ],
  properties: ['I-CODE'],
  harm: 'standstill',
  versions: '3.5.10, 3.6.3-3.9.2',
  difficulty: 1,
} as const satisfies Mutation;
