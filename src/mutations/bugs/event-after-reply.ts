import type { Mutation } from '../mutation.ts';

/**
 * Watch events bypass the queue of replies. A client can read the new data before it receives the event about the
 * change.
 */
export const watchEventAfterReply = {
  id: 'event-after-reply',
  slug: 'event-after-reply',
  issues: [],
  edits: [{ layer: 'server', set: 'queuesEventsWithReplies', to: false }],
  properties: ['I-WORD'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
