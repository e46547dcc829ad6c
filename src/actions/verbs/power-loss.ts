/** Verb `power-loss`: cuts a server's power. Data that was not synced may be lost. */

import * as z from 'zod/mini';
import { powerLoss as cutPower } from '../../kernel/node.ts';
import { COUNT_SCHEMA, NODE_INDEX_SCHEMA } from '../fields.ts';
import { BOOLEAN_SHAPE, choiceShape, optionalField, SERVER_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const powerLossVerb = defineActionVerb({
  type: 'power-loss',
  description: "Cuts the power to servers. Unsynced data is lost, and peers don't see the connections close.",
  example: '{ server: s1, keep: { log.1: 3 }, torn: true, middle: true }',
  valueShape: {
    is: 'map',
    short: 'server',
    fields: {
      server: SERVER_SHAPE,
      keep: optionalField(
        { is: 'either', of: [choiceShape('none', 'all', 'drawn'), { is: 'counts', min: 0, max: 1_000_000_000 }] },
        'Which unsynced records reach the disk anyway: none, all, drawn (a random number), or a count for each file. Defaults to none.',
      ),
      torn: optionalField(BOOLEAN_SHAPE, 'Leaves the last surviving record partially written.'),
      middle: optionalField(BOOLEAN_SHAPE, 'With torn, damages the middle of that record instead of its end.'),
    },
  },
  modifiers: ['as', 'for'],
  fields: {
    node: NODE_INDEX_SCHEMA,
    keep: z.union([z.enum(['none', 'all', 'drawn']), z.array(z.tuple([z.string(), COUNT_SCHEMA]))]),
    torn: z.boolean(),
    middle: z.exactOptional(z.literal(true)),
  },
  effect: { delaysTimeouts: false, stopsGracefully: false, affectsDisk: false, timelineLabel: null },
  damagesDisk: false,
  affectsSessions: false,
  actions: ({ server, keep: choice = 'none', torn = false, middle }, { nodes }) => {
    const keep = typeof choice === 'string' ? choice : Object.entries(choice);
    return nodes(server).map((node) => ({ node, keep, torn, ...(middle === true ? { middle } : {}) }));
  },
  toScriptValue: ({ node, keep, torn, middle }, nameOf) => ({
    server: nameOf(node),
    keep: typeof keep === 'string' ? keep : Object.fromEntries(keep),
    ...(torn ? { torn: true } : {}),
    ...(middle === true ? { middle } : {}),
  }),
  act: (world, { node, keep, torn, middle = false }) =>
    cutPower(world, node, { keep: typeof keep === 'string' ? keep : new Map(keep), torn, middle }),
  notes: () => [{ type: 'node-down', how: 'power-loss', why: '' }],
  isCoveredByNotes: true,
  sentence: ({ node }, w) => `${w.node(node)} loses power`,
});
