import type { Mutation } from '../mutation.ts';

/**
 * lastProcessedZxid was increased before the transaction was applied. A snapshot that began in between was named after
 * a transaction that it might not contain. Fixed in 3.4.0.
 */
export const zookeeper1090 = {
  id: 'ZOOKEEPER-1090',
  slug: 'zxid-before-apply',
  issues: [],
  edits: [{ layer: 'server', set: 'advancesZxidBeforeApply', to: true }],
  properties: ['I-REC'],
  harm: 'lost-data',
  versions: '3.3.0-3.3.6',
  difficulty: 1,
} as const satisfies Mutation;
