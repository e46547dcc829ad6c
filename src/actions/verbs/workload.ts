/** Verb `workload`: starts, changes, or stops the commands that clients repeat in the background. */

import * as z from 'zod/mini';
import type { ActionResult } from '../../base/action-result.ts';
import { formatDuration } from '../../base/duration.ts';
import { formatCount, joinWithAnd, pluralize } from '../../base/english.ts';
import { own, peek } from '../../base/parts.ts';
import { clientRefAt, isSimulatedClient } from '../../ensemble/memory.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { localTimeAt } from '../../kernel/clock.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { postItem } from '../../kernel/thread.ts';
import type { World } from '../../kernel/world.ts';
import { SEND_THREAD_ID } from '../../zookeeper/client/client-cnxn.ts';
import { constantOperations, type Workload } from '../../zookeeper/client/workload.ts';
import { COUNT_SCHEMA, NODE_INDEX_SCHEMA, type FieldValues } from '../fields.ts';
import { DURATION_SHAPE, integerShape, optionalField } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

/** Most requests per second from one client. Its SendThread couldn't keep up with many more. */
export const RATE_MAX = 10_000;
export const SIZE_MAX = 10_000_000;
const OUTSTANDING_MAX = 1000;

const FIELDS = {
  name: z.string(),
  nodes: z.array(NODE_INDEX_SCHEMA),
  /** Commands to repeat. An empty list keeps the workload's current commands and data size. */
  commands: z.array(z.string()),
  size: COUNT_SCHEMA.check(z.maximum(SIZE_MAX)),
  rate: z.nullable(z.number().check(z.minimum(0), z.maximum(RATE_MAX))),
  outstanding: z.int().check(z.minimum(1), z.maximum(OUTSTANDING_MAX)),
  warmupUs: COUNT_SCHEMA,
  forUs: z.nullable(COUNT_SCHEMA),
};

type Settings = FieldValues<typeof FIELDS>;

export const workloadVerb = defineActionVerb({
  type: 'workload',
  description:
    'Makes clients repeat zkCli commands in the background, and measures them. A later workload with the same name replaces this one.',
  example: '{ clients: alice, as: writes, do: set /a $n, rate: 10/s, size: 100B, warmup: 1s, for: 5s }',
  valueShape: {
    is: 'map',
    fields: {
      clients: { is: 'refs', names: 'clients' },
      do: optionalField(
        { is: 'texts', names: 'command' },
        "One zkCli command, or a list to take in turn. $client is the client's name, and $n counts its passes through the list. Leave it out to change only the pace.",
      ),
      rate: optionalField(
        { is: 'rate' },
        'Requests per second from each client, whether or not replies come. 0/s stops the workload.',
      ),
      outstanding: optionalField(
        integerShape(1, OUTSTANDING_MAX),
        'Without a rate, the requests that each client keeps in flight. Default: 1.',
      ),
      size: optionalField({ is: 'size' }, "Pads each command's data to this size."),
      warmup: optionalField(DURATION_SHAPE, "Time at the start that doesn't count toward throughput and latency."),
      for: optionalField(
        DURATION_SHAPE,
        'How long to send requests, including the warmup. Default: until the run ends.',
      ),
      as: optionalField(
        { is: 'text', names: 'workload' },
        'Name of the workload in measurements. Default: the client or group.',
      ),
    },
  },
  fields: FIELDS,
  effect: null,
  damagesDisk: false,
  affectsSessions: false,
  validate: ({ clients, as, do: commands, rate, outstanding, size, warmup, for: lasts }) => {
    const unnamed = as === undefined ? clients.find((ref) => /[\s/]/.test(ref)) : undefined;
    if (unnamed !== undefined) return `a workload for "${unnamed}" needs a name in "as"`;

    if (rate !== undefined && outstanding !== undefined) {
      return 'a workload can have "rate" or "outstanding", but not both';
    }

    if (commands === undefined && size !== undefined) return '"size" needs "do" in the same workload';
    if (commands === undefined && rate === undefined && outstanding === undefined) {
      return 'a workload needs "do", with the commands to repeat';
    }

    return lasts !== undefined && (warmup ?? 0) >= lasts
      ? '"for" must be longer than "warmup", which it includes'
      : null;
  },
  actions: (value, scene) => {
    const nodes = (refs: readonly string[]): number[] => scene.nodes(refs.flatMap(scene.clients));
    const {
      clients,
      as,
      do: commands = [],
      size = 0,
      rate = null,
      outstanding = 1,
      warmup: warmupUs = 0,
      for: forUs = null,
    } = value;
    const named =
      as === undefined
        ? clients.map((name) => ({ name, nodes: nodes([name]) }))
        : [{ name: as, nodes: nodes(clients) }];
    return named.map((each) => ({ ...each, commands, size, rate, outstanding, warmupUs, forUs }));
  },
  toScriptValue: ({ name, nodes, commands, size, rate, outstanding, warmupUs, forUs }, nameOf) => ({
    clients: nodes.map(nameOf),
    as: name,
    ...(commands.length === 0 ? {} : { do: commands }),
    ...(rate === null ? { outstanding: String(outstanding) } : { rate: `${rate}/s` }),
    ...(size === 0 ? {} : { size: `${size}B` }),
    ...(warmupUs === 0 ? {} : { warmup: formatDuration(warmupUs) }),
    ...(forUs === null ? {} : { for: formatDuration(forUs) }),
  }),
  act: setWorkload,
  missing: ({ name, nodes }, _, w) =>
    `${clientList(nodes, w)} ${nodes.length === 1 ? 'has' : 'have'} no workload named ${name}`,
  sentence,
});

function setWorkload(world: World, settings: Settings): ActionResult {
  const { nodes, name, commands } = settings;
  const clients = nodes.filter((node) => isClient(world, node));
  const targets = clients.filter((node) => commands.length > 0 || workloadAt(world, node, name) !== undefined);

  // The clients take turns, so that their requests are spread evenly over each interval.
  targets.forEach((node, i) => setWorkloadAt(world, node, settings, i / targets.length));
  return targets.length === 0 ? 'no-workload' : 'done';
}

/** Whether the node is a simulated client. An action from a recorded session could name any node. */
function isClient(world: World, node: number): boolean {
  return node < world.nodes.length && isSimulatedClient(world, node);
}

export function workloadAt(world: World, node: number, name: string): Workload | undefined {
  return isClient(world, node)
    ? peek(world.parts, clientRefAt(world, node)).workloads.find((each) => each.name === name)
    : undefined;
}

function setWorkloadAt(world: World, node: number, settings: Settings, phase: number): void {
  const { name, rate, outstanding, forUs } = settings;
  const handle = nodeOf(world, node);
  const now = localTimeAt(peek(world.parts, handle.part).clock, world.now);
  const old = workloadAt(world, node, name);
  const { commands, size } = settings.commands.length === 0 && old !== undefined ? old : settings;
  const workload: Workload = {
    name,
    commands,
    size,
    operations: constantOperations(commands, handle.name, size),
    rate,
    outstanding,
    endsAt: now + (forUs ?? Infinity),
    submitted: old === undefined ? 0 : submittedAfterChange(old, commands),
    nextAt: rate === null || rate === 0 ? now : now + (phase * 1_000_000) / rate,
    awaited: rate === null || old?.rate !== null ? (old?.awaited ?? []) : [],
  };

  const client = own(world.parts, clientRefAt(world, node));
  client.workloads =
    old === undefined
      ? [...client.workloads, workload]
      : client.workloads.map((each) => (each === old ? workload : each));

  postItem(world, node, SEND_THREAD_ID, { type: 'wake' });
}

/**
 * Rounds the request count up so that new commands start at the first one and `$n` never repeats. Call IDs need a count
 * that never falls.
 */
function submittedAfterChange({ submitted, commands: before }: Workload, commands: readonly string[]): number {
  if (commands === before) return submitted;
  return Math.max(Math.ceil(submitted / before.length), Math.ceil(submitted / commands.length)) * commands.length;
}

const NAMED_CLIENTS_MAX = 3;

function clientList(nodes: readonly number[], w: NameLookup): string {
  return nodes.length > NAMED_CLIENTS_MAX
    ? pluralize(nodes.length, 'client')
    : joinWithAnd(nodes.map((node) => w.node(node)));
}

function sentence({ name, nodes, commands, rate, outstanding, forUs }: Settings, w: NameLookup): string {
  const who = clientList(nodes, w);
  const [s, each] = nodes.length === 1 ? ['s', ''] : ['', ' each'];
  if (rate === 0) return `${who} stop${s} workload ${name}`;

  const pace =
    rate === null
      ? `with ${pluralize(outstanding, 'request')} in flight`
      : `at ${rate < 1000 ? Math.round(rate * 10_000) / 10_000 : formatCount(Math.round(rate))}/s`;

  const what =
    commands.length === 0 ? `continue${s} workload ${name}` : `start${s} workload ${name} (${commands.join('; ')})`;
  return `${who} ${what} ${pace}${each}${forUs === null ? '' : `, for ${formatDuration(forUs)}`}`;
}
