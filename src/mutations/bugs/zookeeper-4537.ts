import type { Mutation } from '../mutation.ts';

/**
 * The CommitProcessor checked its queues, then took the lock and waited without checking again. A request that arrived
 * in between did not wake it. That request waited for the next one, or for the client's next ping.
 */
export const zookeeper4537 = {
  id: 'ZOOKEEPER-4537',
  slug: 'lost-wakeup-in-commit',
  issues: [],
  edits: [{ layer: 'server', set: 'looksBeforeSleeping', to: false }],
  properties: ['I-LIVE'],
  harm: 'small',
  versions: '3.6.0-3.6.3, 3.7.0-3.7.1, 3.8.0',
  difficulty: 1,
} as const satisfies Mutation;
