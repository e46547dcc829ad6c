/** Verb `kill`: ends a process immediately. The operating system's page cache survives. */

import { kill as killProcess, isUp } from '../../kernel/node.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { NODE_LIST_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const killVerb = defineActionVerb({
  type: 'kill',
  description: 'Kills processes, like kill -9. Unsynced data survives in the page cache. Alias: crash.',
  example: 'all except s2',
  valueShape: NODE_LIST_SHAPE,
  modifiers: ['as', 'for'],
  fields: { node: NODE_INDEX_SCHEMA },
  effect: { delaysTimeouts: false, stopsGracefully: false, affectsDisk: false, timelineLabel: null },
  damagesDisk: false,
  affectsSessions: false,
  actions: (who, { nodes }) => nodes(who).map((node) => ({ node })),
  toScriptValue: ({ node }, nameOf) => nameOf(node),
  act: (world, { node }) => (isUp(world, node) ? killProcess(world, node) : 'already'),
  notes: () => [{ type: 'node-down', how: 'kill', why: '' }],
  isCoveredByNotes: true,
  sentence: ({ node }, w) => `${w.node(node)} is killed`,
});
