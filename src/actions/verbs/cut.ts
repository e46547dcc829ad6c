/** Verb `cut`: blocks one direction of the network between two nodes, or both. */

import { setBlocked } from '../../kernel/network-faults.ts';
import { directionEndpoints, validateDirections, parseDirections } from '../directions.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { TEXT_LIST_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const cutVerb = defineActionVerb({
  type: 'cut',
  description: 'Blocks a link in one direction (s1 > s2) or both (s1 <> s2).',
  example: 's1 <> s2',
  valueShape: TEXT_LIST_SHAPE,
  fields: { from: NODE_INDEX_SCHEMA, to: NODE_INDEX_SCHEMA },
  modifiers: ['for'],
  effect: { delaysTimeouts: false, stopsGracefully: false, affectsDisk: false, timelineLabel: null },
  damagesDisk: false,
  affectsSessions: true,
  endpointRefs: directionEndpoints,
  validate: validateDirections,
  actions: (texts, scene) => parseDirections(texts, scene),
  toScriptValue: ({ from, to }, nameOf) => `${nameOf(from)} > ${nameOf(to)}`,
  act: (world, { from, to }) => setBlocked(world, from, to, true),
  sentence: ({ from, to }, w) => `the link from ${w.node(from)} to ${w.node(to)} is cut`,
});
