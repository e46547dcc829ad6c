import type { Mutation } from '../mutation.ts';
import { lastReleaseOf } from '../releases.ts';

/** The header of a watch event contains -1 instead of the zxid of the transaction that fired it. Fixed in 3.9.0. */
export const zookeeper4655 = {
  id: 'ZOOKEEPER-4655',
  slug: 'event-without-zxid',
  issues: [],
  edits: [{ layer: 'server', set: 'eventCarriesZxid', to: false }],
  properties: [],
  harm: 'small',
  versions: `3.3.0-${lastReleaseOf('3.8')}`,
  difficulty: 1,
} as const satisfies Mutation;
