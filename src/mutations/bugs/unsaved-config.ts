import type { Mutation } from '../mutation.ts';

/**
 * A server that can't write a committed configuration's file only logs the error, and deletes zoo.cfg.dynamic.next
 * anyway. After a restart, it has forgotten both, and counts votes and acks by the old voters.
 */
export const unsavedConfig = {
  id: 'unsaved-config',
  slug: 'unsaved-config',
  issues: [],
  edits: [{ layer: 'zab', set: 'votesWithUnsavedConfig', to: true }],
  properties: ['I-LEAD'],
  harm: 'lost-data',
  versions: '3.5.0-master',
  difficulty: 4,
} as const satisfies Mutation;
