import type { Mutation } from '../mutation.ts';

/**
 * The leader has no transaction of the epoch of a learner's last zxid. It truncates the learner into an older epoch,
 * although their logs may already differ before that point.
 */
export const truncationAcrossEpochs = {
  id: 'truncation-across-epochs',
  slug: 'truncation-across-epochs',
  issues: [],
  edits: [{ layer: 'zab', set: 'truncatesIntoOtherHistory', to: true }],
  properties: ['I-REC'],
  harm: 'wrong-answers',
  shownOnlyBy: 'model',
  versions: '3.4.0-master',
  difficulty: 3,
} as const satisfies Mutation;
