import type { Mutation } from '../mutation.ts';

/**
 * After a SNAP a learner's log lacks the transactions contained in the snapshot. When this server leads, it
 * synchronizes others from its log and skips the gap, which looks like the start of an epoch. A crash leaves such a gap
 * too, if a snapshot was ahead of the log.
 */
export const logReadAcrossHoles = {
  id: 'log-read-across-holes',
  slug: 'log-read-across-holes',
  issues: [2846],
  edits: [{ layer: 'zab', set: 'readsLogAcrossHoles', to: true }],
  properties: ['I-LOG'],
  harm: 'lost-data',
  versions: '3.5.0-master',
  difficulty: 3,
} as const satisfies Mutation;
