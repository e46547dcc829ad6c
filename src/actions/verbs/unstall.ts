/** Verb `unstall`: continues stalled threads. */

import { threadKindOf, threadNameOf } from '../../ensemble/thread-names.ts';
import { releaseStall } from '../../kernel/stall.ts';
import { COUNT_SCHEMA, NODE_INDEX_SCHEMA } from '../fields.ts';
import { NODE_SHAPE, THREAD_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const unstallVerb = defineActionVerb({
  type: 'unstall',
  description: 'Resumes stalled threads.',
  example: '{ server: alice, thread: SendThread }',
  valueShape: { is: 'map', fields: { server: NODE_SHAPE, thread: THREAD_SHAPE } },
  fields: { node: NODE_INDEX_SCHEMA, kind: COUNT_SCHEMA },
  effect: 'heal',
  damagesDisk: false,
  affectsSessions: true,
  actions: ({ server, thread }, { nodes }) => nodes(server).map((node) => ({ node, kind: threadKindOf(thread) })),
  toScriptValue: ({ node, kind }, nameOf) => ({ server: nameOf(node), thread: threadNameOf(kind) }),
  act: (world, { node, kind }) => releaseStall(world, node, kind),
  sentence: ({ node, kind }, w) => `${w.node(node)}'s ${threadNameOf(kind)} resumes`,
});
