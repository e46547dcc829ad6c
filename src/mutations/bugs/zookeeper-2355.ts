import type { Mutation } from '../mutation.ts';

/**
 * The header of a DIFF set lastProcessedZxid to the leader's zxid before the transactions arrived. If the connection
 * broke in between, the server seemed up to date without them. It could keep an ephemeral znode of a closed session.
 * Fixed in 3.4.11 and 3.5.4.
 */
export const zookeeper2355 = {
  id: 'ZOOKEEPER-2355',
  slug: 'lastprocessed-before-apply',
  issues: [],
  edits: [{ layer: 'zab', set: 'diffSetsLastProcessed', to: true }],
  properties: ['I-LOG'],
  harm: 'lost-data',
  versions: '3.4.10, 3.5.3',
  difficulty: 1,
} as const satisfies Mutation;
