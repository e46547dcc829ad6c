import type { Mutation } from '../mutation.ts';
import { lastReleaseOf } from '../releases.ts';

/**
 * A learner logged the synchronized transactions at NEWLEADER, but its CommitProcessor applied them only after
 * UPTODATE. The server already accepted clients, so they could read a tree without the acknowledged history. Since
 * 3.9.3 the transactions are applied before the ack.
 */
export const zookeeper3023 = {
  id: 'ZOOKEEPER-3023',
  slug: 'serve-before-catchup',
  issues: [],
  edits: [{ layer: 'zab', set: 'appliesSyncedBeforeAck', to: false }],
  properties: ['I-CODE'],
  harm: 'wrong-answers',
  versions: `3.4.10-3.4.14, 3.5.3-${lastReleaseOf('3.8')}, 3.9.0-3.9.2`,
  difficulty: 1,
} as const satisfies Mutation;
