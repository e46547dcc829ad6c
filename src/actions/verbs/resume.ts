/** Verb `resume`: continues a paused process. */

import { setPaused } from '../../kernel/node.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { NODE_LIST_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const resumeVerb = defineActionVerb({
  type: 'resume',
  description: 'Resumes paused processes.',
  example: 's1',
  valueShape: NODE_LIST_SHAPE,
  modifiers: ['as'],
  fields: { node: NODE_INDEX_SCHEMA },
  effect: 'heal',
  damagesDisk: false,
  affectsSessions: false,
  actions: (who, { nodes }) => nodes(who).map((node) => ({ node })),
  toScriptValue: ({ node }, nameOf) => nameOf(node),
  act: (world, { node }) => setPaused(world, node, false),
  notes: () => [{ type: 'node-resumed' }],
  isCoveredByNotes: true,
  sentence: ({ node }, w) => `${w.node(node)} resumes`,
});
