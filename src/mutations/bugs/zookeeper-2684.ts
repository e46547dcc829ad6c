import type { Mutation } from '../mutation.ts';

/**
 * The CommitProcessor assumed that the first commit of a session belongs to the session's first write on this server.
 * After the session had moved, the commit could belong to a write sent through the previous server. The thread then
 * failed. Only in 3.6.0 before its release.
 */
export const zookeeper2684 = {
  id: 'ZOOKEEPER-2684',
  slug: 'session-moved-commit',
  issues: [],
  edits: [{ layer: 'server', set: 'appliesForeignCommits', to: false }],
  properties: ['I-CODE'],
  harm: 'standstill',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
