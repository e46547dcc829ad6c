import type { Mutation } from '../mutation.ts';

/**
 * A check outside a multi was processed as a write, although it has no reply for success. Followers cannot decode its
 * transaction and leave the leader. It remains in the leader's log, and no server can start from that log.
 */
export const zookeeper2623 = {
  id: 'ZOOKEEPER-2623',
  slug: 'check-outside-multi',
  issues: [],
  edits: [{ layer: 'server', set: 'servesTopLevelCheck', to: true }],
  properties: ['I-BOOT'],
  harm: 'standstill',
  versions: '3.4.0-3.8.4, 3.9.0-3.9.2',
  difficulty: 1,
} as const satisfies Mutation;
