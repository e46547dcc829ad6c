import type { Mutation } from '../mutation.ts';

/**
 * The znodes that a closeSession deletes are determined when it is prepared, but the session stayed open until it was
 * applied. A create in between left an ephemeral znode that was never deleted. Since 3.3.4 and 3.4.0 the session is
 * marked as closing during preparation.
 */
export const zookeeper1208 = {
  id: 'ZOOKEEPER-1208',
  slug: 'ephemeral-after-close',
  issues: [],
  edits: [{ layer: 'server', set: 'setsSessionClosingAtPrep', to: false }],
  properties: ['I-EPH'],
  harm: 'wrong-answers',
  versions: '3.3.0-3.3.3',
  difficulty: 1,
  beside: ['session-moved-unchecked'],
} as const satisfies Mutation;
