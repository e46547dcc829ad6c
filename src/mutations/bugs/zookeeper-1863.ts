import type { Mutation } from '../mutation.ts';

/**
 * The CommitProcessor checked for commits before it read queued requests. It could attribute a commit to another server
 * while its own request was still queued. That request then waited for a commit that had already passed. Fixed before
 * 3.5.0, so no release has it.
 */
export const zookeeper1863 = {
  id: 'ZOOKEEPER-1863',
  slug: 'commit-before-queued-request',
  issues: [],
  edits: [{ layer: 'server', set: 'drainsRequestsBeforeCommit', to: false }],
  properties: ['I-LIVE'],
  harm: 'standstill',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
