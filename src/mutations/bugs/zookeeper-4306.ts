import type { Mutation } from '../mutation.ts';

/**
 * The transaction that closes a session lists all of its ephemeral paths, and nothing limits their total length. If it
 * exceeds jute.maxbuffer plus the extra size, followers can't read the proposal and leave the leader, and the leader
 * can't read its own log again.
 */
export const zookeeper4306 = {
  id: 'ZOOKEEPER-4306',
  slug: 'close-session-too-long',
  issues: [],
  edits: [{ layer: 'zab', set: 'readsLongCloseSession', to: false }],
  properties: ['I-BOOT'],
  harm: 'standstill',
  versions: '3.6.0-master',
  difficulty: 1,
} as const satisfies Mutation;
