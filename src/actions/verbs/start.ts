/** Verb `start`: starts the processes of servers and clients. */

import { boot } from '../../kernel/node.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { NODE_LIST_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const startVerb = defineActionVerb({
  type: 'start',
  description: 'Starts servers or clients that are down. A server then rejoins the ensemble.',
  example: 's1, alice',
  valueShape: NODE_LIST_SHAPE,
  modifiers: ['as'],
  fields: { node: NODE_INDEX_SCHEMA },
  effect: 'heal',
  damagesDisk: false,
  affectsSessions: false,
  actions: (who, { nodes }) => nodes(who).map((node) => ({ node })),
  toScriptValue: ({ node }, nameOf) => nameOf(node),
  act: (world, { node }) => boot(world, node),
  notes: () => [{ type: 'node-up' }],
  isCoveredByNotes: true,
  sentence: ({ node }, w) => `${w.node(node)} is started`,
});
