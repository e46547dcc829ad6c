/** Verb `mend`: restores a network link that `cut` blocked. */

import { setBlocked } from '../../kernel/network-faults.ts';
import { directionEndpoints, validateDirections, parseDirections } from '../directions.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { TEXT_LIST_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const mendVerb = defineActionVerb({
  type: 'mend',
  description: 'Restores a link that was cut.',
  example: '[s1 > s2, s3 > alice]',
  valueShape: TEXT_LIST_SHAPE,
  fields: { from: NODE_INDEX_SCHEMA, to: NODE_INDEX_SCHEMA },
  effect: 'heal',
  damagesDisk: false,
  affectsSessions: true,
  endpointRefs: directionEndpoints,
  validate: (texts) =>
    texts.includes('all') ? '"mend" needs links. To restore them all, use "heal: all"' : validateDirections(texts),
  actions: (texts, scene) => parseDirections(texts, scene),
  toScriptValue: ({ from, to }, nameOf) => `${nameOf(from)} > ${nameOf(to)}`,
  act: (world, { from, to }) => setBlocked(world, from, to, false),
  sentence: ({ from, to }, w) => `the link from ${w.node(from)} to ${w.node(to)} is restored`,
});
