import type { Mutation } from '../mutation.ts';
import { lastReleaseOf } from '../releases.ts';

/**
 * A connection stays in the watch table after its last watch has fired, so `wchs` and `wchc` still report it. Fixed in
 * 3.9.7 and 3.10.0.
 */
export const zookeeper5091 = {
  id: 'ZOOKEEPER-5091',
  slug: 'connection-without-watches',
  issues: [],
  edits: [{ layer: 'server', set: 'reportsFormerWatchers', to: true }],
  properties: [],
  harm: 'small',
  versions: `3.3.0-${lastReleaseOf('3.8')}, 3.9.0-3.9.6`,
  difficulty: 1,
} as const satisfies Mutation;
