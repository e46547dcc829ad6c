import type { Mutation } from '../mutation.ts';
import { lastReleaseOf } from '../releases.ts';

/** After 2^32 - 1 changes a znode has version -1. A client cannot require that version, because -1 means any version. */
export const zookeeper4743 = {
  id: 'ZOOKEEPER-4743',
  slug: 'version-minus-one',
  issues: [],
  edits: [{ layer: 'server', set: 'skipsVersionMinusOne', to: false }],
  properties: [],
  harm: 'small',
  versions: `3.0.0-${lastReleaseOf('3.9')}`,
  difficulty: 1,
} as const satisfies Mutation;
