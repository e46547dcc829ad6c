/** Verb `tear-tail`: damages the end of a file. */

import * as z from 'zod/mini';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverContextOf } from '../../ensemble/views.ts';
import { tearTail as tear } from '../../kernel/disk.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { numberedFiles } from '../../zookeeper/zab/txn-log.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { SERVER_SHAPE, TEXT_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const tearTailVerb = defineActionVerb({
  type: 'tear-tail',
  description: 'Corrupts the last record of a file. Use log or snapshot for the newest file of that kind.',
  example: '{ server: s1, file: log.1 }',
  valueShape: { is: 'map', fields: { server: SERVER_SHAPE, file: TEXT_SHAPE } },
  fields: { node: NODE_INDEX_SCHEMA, file: z.string() },
  effect: { delaysTimeouts: true, stopsGracefully: false, affectsDisk: true, timelineLabel: 'Torn log on' },
  damagesDisk: true,
  affectsSessions: false,
  actions: ({ server, file }, { ensemble, nodes }) =>
    nodes(server).map((node) => ({ node, file: fileOf(ensemble, node, file) })),
  toScriptValue: ({ node, file }, nameOf) => ({ server: nameOf(node), file }),
  act: (world, { node, file }) => tear(world, nodeOf(world, node), file),
  missing: ({ node, file }, missing, w) =>
    missing === 'no-record' ? `${file} on ${w.node(node)} has no records` : null,
  sentence: ({ node, file }, w) => `the last record of ${file} on ${w.node(node)} is torn`,
});

function fileOf(ensemble: Ensemble, node: number, file: string): string {
  if (file !== 'log' && file !== 'snapshot') return file;
  return numberedFiles(serverContextOf(ensemble, node), `${file}.`).at(-1)?.file ?? file;
}
