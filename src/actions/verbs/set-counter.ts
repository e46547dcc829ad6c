/** Verb `set-counter`: sets a znode's sequence number or version, as billions of writes would. */

import * as z from 'zod/mini';
import type { ActionResult } from '../../base/action-result.ts';
import { peek } from '../../base/parts.ts';
import { threadId } from '../../base/step.ts';
import { serverRefsAt } from '../../ensemble/memory.ts';
import { serverProgramOf } from '../../ensemble/server-program.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { isUp } from '../../kernel/node.ts';
import { postItem } from '../../kernel/thread.ts';
import type { World } from '../../kernel/world.ts';
import { makeCountersRequest } from '../../zookeeper/server/processors/prep-counters.ts';
import type { Counters } from '../../zookeeper/server/processors/request.ts';
import { PREP } from '../../zookeeper/server/thread-kinds.ts';
import { nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { isValidPath } from '../../zookeeper/server/tree/path.ts';
import { isEphemeral } from '../../zookeeper/server/tree/znode.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { establishedLeader } from '../server-ref.ts';
import { integerShape, optionalField, TEXT_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

const INT_MAX = 0x7fff_ffff;

const isUsersPath = (path: string): boolean => isValidPath(path) && !`${path}/`.startsWith('/zookeeper/');

export const setCounterVerb = defineActionVerb({
  type: 'set-counter',
  description: "Sets a znode's sequence number or version, to test what happens when it overflows.",
  example: '{ path: /lock, sequence: 2147483647, version: 2147483646 }',
  valueShape: {
    is: 'map',
    fields: {
      path: TEXT_SHAPE,
      sequence: optionalField(
        integerShape(0, INT_MAX),
        "The number that the znode's next sequential child gets. It can only go up.",
      ),
      version: optionalField(integerShape(-INT_MAX - 1, INT_MAX), "The version of the znode's data."),
    },
  },
  /** `node` is the leader. */
  fields: {
    node: NODE_INDEX_SCHEMA,
    path: z.string().check(z.refine(isUsersPath)),
    sequence: z.exactOptional(z.int32().check(z.minimum(0))),
    version: z.exactOptional(z.int32()),
  },
  modifiers: ['async'],
  effect: null,
  damagesDisk: false,
  affectsSessions: false,
  validate: ({ path, sequence, version }) => {
    if (!isUsersPath(path)) return `"set-counter" needs the path of a znode outside /zookeeper, but got "${path}"`;
    return sequence === undefined && version === undefined
      ? '"set-counter" needs "sequence", "version", or both'
      : null;
  },
  actions: ({ path, sequence, version }, { ensemble }) => [
    {
      node: establishedLeader(ensemble)?.node ?? 0,
      path,
      ...(sequence === undefined ? {} : { sequence }),
      ...(version === undefined ? {} : { version }),
    },
  ],
  toScriptValue: ({ path, sequence, version }) => ({
    path,
    ...(sequence === undefined ? {} : { sequence: String(sequence) }),
    ...(version === undefined ? {} : { version: String(version) }),
  }),
  act: (world, { node, ...counters }) => submitCounters(world, node, counters),
  missing: ({ path, sequence }, missing) => {
    if (missing === 'no-leader') return 'there is no leader to set the counter';
    if (missing === 'no-znode') return `${path} doesn't exist`;
    return missing === 'no-counter'
      ? `${path} can't count up to ${sequence}, because it's ephemeral or already past that number`
      : null;
  },
  sentence: ({ path, sequence, version }) =>
    [
      ...(sequence === undefined ? [] : [`the next sequence number under ${path} is set to ${sequence}`]),
      ...(version === undefined ? [] : [`the version of ${path} is set to ${version}`]),
    ].join(', and '),
});

function submitCounters(world: World, node: number, counters: Counters): ActionResult {
  const program = serverProgramOf(nodeOf(world, node));
  if (program === null || program.isReal === true || !isUp(world, node)) return 'no-leader';

  const refs = serverRefsAt(world, node);
  const chain = peek(world.parts, refs.processors).chains.findLast(
    ({ role, stopped }) => !stopped && (role === 'leader' || role === 'standalone'),
  );
  if (chain === undefined || !peek(world.parts, refs.peer).serving) return 'no-leader';

  const znode = nodeAt(world.parts, refs, counters.path);
  if (znode === null) return 'no-znode';

  const { sequence = null, version = znode.version } = counters;
  if (sequence !== null && (isEphemeral(znode) || znode.cversion < 0 || sequence < znode.cversion)) return 'no-counter';
  if ((sequence ?? znode.cversion) === znode.cversion && version === znode.version) return 'already';

  postItem(world, node, threadId(PREP, chain.incarnation), makeCountersRequest(counters));
  return 'done';
}
