/** Verb `pause`: suspends a process, as a long garbage collection does. */

import { setPaused } from '../../kernel/node.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { NODE_LIST_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const pauseVerb = defineActionVerb({
  type: 'pause',
  description: 'Suspends processes, so that they hang as in a long GC pause. Their connections stay open.',
  example: '[s1, alice]',
  valueShape: NODE_LIST_SHAPE,
  modifiers: ['as', 'for'],
  fields: { node: NODE_INDEX_SCHEMA },
  effect: { delaysTimeouts: true, stopsGracefully: false, affectsDisk: false, timelineLabel: null },
  damagesDisk: false,
  affectsSessions: false,
  actions: (who, { nodes }) => nodes(who).map((node) => ({ node })),
  toScriptValue: ({ node }, nameOf) => nameOf(node),
  act: (world, { node }) => setPaused(world, node, true),
  notes: () => [{ type: 'node-paused' }],
  isCoveredByNotes: true,
  sentence: ({ node }, w) => `${w.node(node)} is paused`,
});
