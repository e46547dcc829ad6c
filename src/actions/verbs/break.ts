/** Verb `break`: breaks TCP connections. Each side notices at its own time. */

import * as z from 'zod/mini';
import { formatDuration } from '../../base/duration.ts';
import { breakBetween } from '../../kernel/network-faults.ts';
import { COUNT_SCHEMA, NODE_INDEX_SCHEMA } from '../fields.ts';
import { DURATION_SHAPE, optionalField, PORT_SHAPE, integerShape } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const breakVerb = defineActionVerb({
  type: 'break',
  description: 'Breaks the TCP connections between two servers or clients. They can reconnect right away.',
  example: '{ between: s1 - s2, port: quorum, keep: [1, 2], notice: [1ms, 2s] }',
  valueShape: {
    is: 'map',
    short: 'between',
    fields: {
      between: { is: 'pair', names: 'end' },
      port: optionalField(PORT_SHAPE, 'Breaks only the connections to this port.'),
      keep: optionalField(
        { is: 'list', of: integerShape(0, 1_000_000), length: 2 },
        'How many in-flight packets still arrive in each direction. Defaults to a random number.',
      ),
      notice: optionalField(
        { is: 'list', of: DURATION_SHAPE, length: 2 },
        'With keep, how long each side takes to notice.',
      ),
    },
  },
  fields: {
    a: NODE_INDEX_SCHEMA,
    b: NODE_INDEX_SCHEMA,
    port: z.nullable(z.string()),
    how: z.nullable(
      z.strictObject({ keep: z.tuple([COUNT_SCHEMA, COUNT_SCHEMA]), noticeUs: z.tuple([COUNT_SCHEMA, COUNT_SCHEMA]) }),
    ),
  },
  effect: { delaysTimeouts: false, stopsGracefully: false, affectsDisk: false, timelineLabel: 'Connection reset' },
  damagesDisk: false,
  affectsSessions: true,
  validate: ({ between }) =>
    between.length === 2
      ? null
      : `"break" needs exactly two names, but got ${between.length}. For example: break: s1 - s2`,
  actions: ({ between: [one = '', other = ''], port = null, keep, notice }, { pairs }) => {
    const how = keep === undefined ? null : { keep: toPair(keep), noticeUs: toPair(notice ?? []) };
    return pairs(one, other).map(([a, b]) => ({ a, b, port, how }));
  },
  toScriptValue: ({ a, b, port, how }, nameOf) => {
    const between = [nameOf(a), nameOf(b)];
    if (port === null && how === null) return between.join(' - ');
    return {
      between,
      ...(port === null ? {} : { port }),
      ...(how === null ? {} : { keep: how.keep, notice: how.noticeUs.map(formatDuration) }),
    };
  },
  act: (world, { a, b, port, how }) => breakBetween(world, a, b, port, how),
  missing: ({ a, b }, missing, w) =>
    missing === 'no-connection' ? `${w.node(a)} and ${w.node(b)} aren't connected` : null,
  sentence: ({ a, b }, w) => `the connections between ${w.node(a)} and ${w.node(b)} break`,
});

function toPair([one = 0, other = 0]: readonly number[]): readonly [number, number] {
  return [one, other];
}
