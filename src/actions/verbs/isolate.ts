/** Verb `isolate`: partitions the listed nodes from all the others. */

import { ENDPOINT_LIST_SHAPE } from '../value-shape.ts';
import type { VerbContext } from '../verb.ts';
import { partitionVerb } from './partition.ts';

export const isolateVerb = {
  description:
    'Cuts servers or clients off from all the others, until heal. Those that you list can still reach each other.',
  valueShape: ENDPOINT_LIST_SHAPE,
  modifiers: ['as', 'for'],
  isListedAsFault: true,
  actions: (who: readonly string[], scene: VerbContext) => partitionVerb.actions([who], scene),
} as const;
