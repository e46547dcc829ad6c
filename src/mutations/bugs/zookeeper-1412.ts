import type { Mutation } from '../mutation.ts';

/**
 * A reply contained the zxid of its request instead of the last one that the server had processed. A client could then
 * report a lower zxid than it had seen. Fixed in 3.3.5 and 3.4.4.
 */
export const zookeeper1412 = {
  id: 'ZOOKEEPER-1412',
  slug: 'reply-zxid-not-last-processed',
  issues: [],
  edits: [{ layer: 'server', set: 'replyZxid', to: 'request' }],
  properties: ['I-MONO'],
  harm: 'wrong-answers',
  versions: '3.3.0-3.3.4, 3.4.0-3.4.3',
  difficulty: 1,
} as const satisfies Mutation;
