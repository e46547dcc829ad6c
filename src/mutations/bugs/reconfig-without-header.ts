import type { Mutation } from '../mutation.ts';
import { lastReleaseOf } from '../releases.ts';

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
  versions: `3.5.0-${lastReleaseOf('3.8')}`,
  difficulty: 1,
} as const satisfies Mutation;
