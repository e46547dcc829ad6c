import type { Mutation } from '../mutation.ts';

/**
 * The leader decodes a reconfig request before it assigns a zxid. An undecodable request continues without a
 * transaction header and is never proposed. The CommitProcessor of its server waits for the commit forever, and the
 * session gets no more replies.
 */
export const reconfigWithoutHeader = {
  id: 'reconfig-without-header',
  slug: 'reconfig-without-header',
  issues: [],
  edits: [{ layer: 'server', set: 'undecodableReconfigIsTxn', to: false }],
  properties: [],
  harm: 'small',
  versions: '3.5.0-3.8.6',
  difficulty: 1,
} as const satisfies Mutation;
