import type { Mutation } from '../mutation.ts';

/**
 * The leader assumes that a server which acknowledges NEWLEADER knows all commits up to then. If a write is committed
 * just before that ack arrives, the server has its proposal but never receives its commit.
 */
export const commitMissedBeforeUptodate = {
  id: 'uptodate-commit-point',
  slug: 'uptodate-commit-point',
  issues: [],
  edits: [{ layer: 'zab', set: 'commitsToSyncing', to: false }],
  properties: ['I-CODE'],
  harm: 'standstill',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
