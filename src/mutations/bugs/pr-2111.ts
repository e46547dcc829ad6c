import type { Mutation } from '../mutation.ts';

/**
 * Pull request 2111 of 2024, merged for ZOOKEEPER-4785 and released in 3.8.5 and 3.9.2. It writes the history to disk,
 * then currentEpoch, then sends the ack. ZOOKEEPER-4394 remains, because uncommitted transactions are logged too and
 * the list is emptied; so does ZOOKEEPER-3023. Releases with this change are modeled by those two mutations, so this
 * one has no releases.
 */
export const pr2111 = {
  id: 'pr-2111',
  slug: 'logged-before-epoch-list-emptied',
  issues: [],
  edits: [
    { plan: 'newLeaderPlan', insert: 'start-processors', before: 'append-synced' },
    { layer: 'zab', set: 'keepsPendingAfterNewLeader', to: false },
    { layer: 'zab', set: 'commitNeedsPending', to: true },
    { layer: 'zab', set: 'appliesSyncedBeforeAck', to: false },
  ],
  properties: ['I-CODE'],
  harm: 'standstill',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
