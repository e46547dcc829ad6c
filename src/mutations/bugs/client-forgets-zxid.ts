import type { Mutation } from '../mutation.ts';

/**
 * A reconnecting client does not send the last zxid it has seen. A server that is behind accepts it, and the client
 * sees older data.
 */
export const clientForgetsZxid = {
  id: 'client-forgets-zxid',
  slug: 'client-forgets-zxid',
  issues: [],
  edits: [{ layer: 'client', set: 'sendsLastZxid', to: false }],
  properties: ['I-MONO'],
  harm: 'wrong-answers',
  versions: '',
  difficulty: 1,
} as const satisfies Mutation;
