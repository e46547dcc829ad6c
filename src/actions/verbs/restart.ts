/** Verb `restart`: restarts a server on the same disk with an edited zoo.cfg. */
import * as z from 'zod/mini';
import { restartServer } from '../../ensemble/restart-server.ts';
import { isUp } from '../../kernel/node.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { BOOLEAN_SHAPE, optionalField, PRESET_SHAPE, SERVER_LIST_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

const NODES = z.exactOptional(z.array(NODE_INDEX_SCHEMA));

export const restartVerb = defineActionVerb({
  type: 'restart',
  does: 'Restarts servers with the same data and, optionally, new members or another release. Their other settings stay.',
  example: '{ server: s1, voters: "s1, s2", observers: s3, to: 3.9.1, snapshot.trust.empty: true }',
  takes: {
    is: 'map',
    short: 'server',
    fields: {
      server: SERVER_LIST_SHAPE,
      voters: optionalField(SERVER_LIST_SHAPE, "The voters in the new zoo.cfg's `server.N=` lines. Defaults to the current ones."),
      observers: optionalField(SERVER_LIST_SHAPE, 'The observers in the new zoo.cfg.'),
      to: optionalField(PRESET_SHAPE, 'The release to restart with.'),
      'snapshot.trust.empty': optionalField(
        BOOLEAN_SHAPE,
        'Lets the server start from a log that has no snapshot, as data from 3.4 may require.',
      ),
    },
  },
  fields: {
    node: NODE_INDEX_SCHEMA,
    voters: NODES,
    observers: NODES,
    to: z.exactOptional(z.string()),
    trustsEmptySnapshot: z.exactOptional(z.boolean()),
  },
  effect: { delaysTimeouts: false, stopsGracefully: true, affectsDisk: false, timelineLabel: 'Restart' },
  damagesDisk: false,
  affectsSessions: false,
  flaw: ({ voters, observers }) =>
    observers !== undefined && voters === undefined
      ? '"observers" also needs "voters". For example: restart: { server: s1, voters: "s1, s2", observers: s3 }'
      : null,
  actions: ({ server, voters, observers, to, 'snapshot.trust.empty': trusts }, { nodes }) => {
    const edit = {
      ...(voters === undefined ? {} : { voters: nodes(voters) }),
      ...(observers === undefined ? {} : { observers: nodes(observers) }),
      ...(to === undefined ? {} : { to }),
      ...(trusts === undefined ? {} : { trustsEmptySnapshot: trusts }),
    };
    return nodes(server).map((node) => ({ node, ...edit }));
  },
  written: ({ node, voters, observers, to, trustsEmptySnapshot }, nameOf) => ({
    server: nameOf(node),
    ...(voters === undefined ? {} : { voters: voters.map(nameOf).join(', ') }),
    ...(observers === undefined ? {} : { observers: observers.map(nameOf).join(', ') }),
    ...(to === undefined ? {} : { to }),
    ...(trustsEmptySnapshot === undefined ? {} : { 'snapshot.trust.empty': trustsEmptySnapshot }),
  }),
  act: (world, { node, voters, observers = [], to, trustsEmptySnapshot }) =>
    restartServer(world, node, { preset: to, members: voters === undefined ? null : { voters, observers }, trustsEmptySnapshot }),
  notes: ({ node, voters }, world) => [
    ...(isUp(world, node) ? [{ type: 'node-down', how: 'exit', why: 'stopped' } as const] : []),
    ...(voters === undefined ? [] : [{ type: 'members-given', voters: voters.map((each) => world.nodes[each]?.id ?? -1) } as const]),
    { type: 'node-up' },
  ],
  missing: ({ to }, missing) => (missing === 'no-release' ? `release ${to} conflicts with the bugs enabled in this run` : null),
  sentence: ({ node, voters, observers = [], to, trustsEmptySnapshot }, w) => {
    const edits = [
      ...(voters === undefined ? [] : [`${voters.map(w.node).join(', ')} as ${voters.length === 1 ? 'the only voter' : 'voters'}`]),
      ...(observers.length === 0 ? [] : [`${observers.map(w.node).join(', ')} as ${observers.length === 1 ? 'an observer' : 'observers'}`]),
      ...(to === undefined ? [] : [`release ${to}`]),
      ...(trustsEmptySnapshot === undefined ? [] : [`snapshot.trust.empty=${trustsEmptySnapshot}`]),
    ];
    return `${w.node(node)} is restarted${edits.length === 0 ? '' : ` with ${edits.join(', ')}`}`;
  },
});
