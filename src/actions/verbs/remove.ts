/** Verb `remove`: removes servers from the run permanently. */

import { removeMachine } from '../../kernel/node.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { SERVER_LIST_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const removeVerb = defineActionVerb({
  type: 'remove',
  description: 'Permanently removes servers and their data.',
  example: 's1',
  valueShape: SERVER_LIST_SHAPE,
  modifiers: ['as'],
  fields: { node: NODE_INDEX_SCHEMA },
  effect: { delaysTimeouts: true, stopsGracefully: true, affectsDisk: false, timelineLabel: null },
  damagesDisk: false,
  affectsSessions: false,
  actions: (who, { nodes }) => nodes(who).map((node) => ({ node })),
  toScriptValue: ({ node }, nameOf) => nameOf(node),
  act: (world, { node }) => removeMachine(world, node),
  notes: () => [{ type: 'node-down', how: 'removed', why: '' }],
  sentence: ({ node }, w) => `${w.node(node)} is permanently removed`,
});
