import type { Mutation } from '../mutation.ts';

/**
 * The SyncThread ran before the ack of NEWLEADER, so two threads wrote to the connection to the leader. The leader
 * could receive the ack of a logged transaction first, take it for the ack of NEWLEADER and reject it. It then never
 * read the correct ack and timed out waiting for a quorum. Fixed by ZOOKEEPER-4785, which sends these acks after
 * UPTODATE.
 */
export const zookeeper4685 = {
  id: 'ZOOKEEPER-4685',
  slug: 'proposal-ack-overtakes-newleader-ack',
  issues: [],
  edits: [
    { plan: 'newLeaderPlan', replace: 'append-synced', by: 'enqueue-to-sync' },
    { plan: 'newLeaderPlan', insert: 'start-processors', before: 'enqueue-to-sync' },
  ],
  properties: ['I-CODE'],
  harm: 'standstill',
  versions: '3.5.10, 3.6.3-3.8.4, 3.9.0-3.9.1',
  difficulty: 2,
} as const satisfies Mutation;
