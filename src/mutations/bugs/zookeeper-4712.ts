import type { Mutation } from '../mutation.ts';
import { lastReleaseOf } from '../releases.ts';

/**
 * Learner.shutdown called a different overload of shutdown than the server classes override. The SyncThread was
 * therefore neither stopped nor drained. It continued to log proposals of the old epoch after the server had reported
 * its last zxid to the next leader. Fixed in 3.9.3; the 3.8 line still has the bug.
 */
export const zookeeper4712 = {
  id: 'ZOOKEEPER-4712',
  slug: 'shutdown-leaks-sync-thread',
  issues: [4541],
  edits: [{ plan: 'learnerShutdownPlan', remove: 'drain-sync' }],
  properties: ['I-LOG'],
  harm: 'wrong-answers',
  versions: `3.5.10, 3.6.3-${lastReleaseOf('3.8')}, 3.9.0-3.9.2`,
  difficulty: 3,
} as const satisfies Mutation;
