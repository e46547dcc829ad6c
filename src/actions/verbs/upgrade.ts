/** Verb `upgrade`: restarts a server on the same disk with another release. */

import * as z from 'zod/mini';
import { upgradeServer } from '../../ensemble/restart-server.ts';
import { isUp } from '../../kernel/node.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { PRESET_SHAPE, SERVER_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const upgradeVerb = defineActionVerb({
  type: 'upgrade',
  description: 'Restarts a server with a newer or older release and the same data.',
  example: '{ server: s1, to: 3.9.1 }',
  valueShape: { is: 'map', fields: { server: SERVER_SHAPE, to: PRESET_SHAPE } },
  fields: { node: NODE_INDEX_SCHEMA, to: z.string() },
  effect: { delaysTimeouts: true, stopsGracefully: true, affectsDisk: false, timelineLabel: 'Upgrade' },
  damagesDisk: false,
  affectsSessions: false,
  actions: ({ server, to }, { nodes }) => nodes(server).map((node) => ({ node, to })),
  toScriptValue: ({ node, to }, nameOf) => ({ server: nameOf(node), to }),
  act: (world, { node, to }) => upgradeServer(world, node, to),
  notes: ({ node }, world) => [
    ...(isUp(world, node) ? [{ type: 'node-down', how: 'exit', why: 'stopped' } as const] : []),
    { type: 'node-up' },
  ],
  missing: ({ to }, missing) =>
    missing === 'no-release' ? `release ${to} conflicts with the bugs enabled in this run` : null,
  sentence: ({ node, to }, w) => `${w.node(node)} is restarted with release ${to}`,
});
