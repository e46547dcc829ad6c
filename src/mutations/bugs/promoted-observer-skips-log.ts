import type { Mutation } from '../mutation.ts';

/**
 * A new leader recovers a pending configuration that promotes an observer, and counts its ack of NEWLEADER. But only
 * followers log their DIFF first (Learner.syncWithLeader). The observer saves the epoch, drops the DIFF when it changes
 * its role, and can then win with the newer epoch.
 */
export const promotedObserverSkipsLog = {
  id: 'promoted-observer-skips-log',
  slug: 'promoted-observer-skips-log',
  issues: [],
  edits: [{ layer: 'zab', set: 'promotedObserverSkipsLog', to: true }],
  properties: ['I-LOSS'],
  harm: 'lost-data',
  versions: '3.5.3-master',
  difficulty: 4,
} as const satisfies Mutation;
