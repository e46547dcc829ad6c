/**
 * Verb `add`: adds servers and starts them. The others count their votes only after a `reconfig`, or a `restart` that
 * lists them.
 */

import * as z from 'zod/mini';
import type { ActionResult } from '../../base/action-result.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { addServer, initialMembers, isOutOfTurn, isTaken, voterIdsOf } from '../../ensemble/server-program.ts';
import { SID_MAX } from '../../ensemble/spec.ts';
import { boot } from '../../kernel/node.ts';
import type { World } from '../../kernel/world.ts';
import { resolveAllRefs, type NameBindings } from '../server-ref.ts';
import { BOOLEAN_SHAPE, optionalField, integerShape, SERVER_LIST_SHAPE, type ParsedValue } from '../value-shape.ts';
import { defineActionVerb, type VerbContext } from '../verb.ts';

/** Largest server id that a script can assign. */
const SCRIPT_SID_MAX = 254;

const addMachines = defineActionVerb({
  type: 'add',
  description: 'Adds servers with empty disks and starts them.',
  example: '{ server: s9, id: 7, observer: true, start: false }',
  valueShape: {
    is: 'map',
    short: 'server',
    fields: {
      server: { is: 'refs', names: 'new-server' },
      id: optionalField(
        integerShape(1, SCRIPT_SID_MAX),
        'The server ID. Defaults to the number in its name, or else the next free ID.',
      ),
      observer: optionalField(
        BOOLEAN_SHAPE,
        'Adds it as an observer. With reconfigEnabled, the new server is a non-voting follower until a reconfig adds it.',
      ),
      voters: optionalField(
        SERVER_LIST_SHAPE,
        "The voters in each new server's zoo.cfg, where `all` includes the new servers. Default: the current members and the server itself.",
      ),
      observers: optionalField(SERVER_LIST_SHAPE, 'The observers in that zoo.cfg.'),
      start: optionalField(BOOLEAN_SHAPE, 'If false, the server stays down until a line starts it.'),
    },
  },
  fields: {
    name: z.string().check(z.regex(/^[A-Za-z][A-Za-z0-9_-]*$/)),
    sid: z.int().check(z.minimum(0), z.maximum(SID_MAX)),
    observer: z.boolean(),
    staysDown: z.exactOptional(z.boolean()),
  },
  effect: null,
  damagesDisk: false,
  affectsSessions: false,
  validate: ({ server, id, voters, observers, start }) => {
    if (id !== undefined && server.length > 1) return '"id" needs a single server';
    if (observers !== undefined && voters === undefined) return '"observers" also needs "voters"';
    return start === false && voters !== undefined ? 'give the voters when the server starts, with "restart"' : null;
  },
  actions: ({ server, id, observer = false, voters, start = true }, { ensemble }) => {
    const machines: Machine[] = [];
    for (const name of server) {
      machines.push({
        name,
        sid: id ?? freeSid(ensemble, machines, name),
        observer,
        ...(start && voters === undefined ? {} : { staysDown: true }),
      });
    }
    return machines;
  },
  toScriptValue: ({ name, sid, observer, staysDown }) => ({
    server: name,
    id: String(sid),
    ...(observer ? { observer: true } : {}),
    ...(staysDown === true ? { start: false } : {}),
  }),
  act: addMachine,
  notes: (machine, world) => {
    const added = { type: 'node-added', name: machine.name, sid: machine.sid } as const;
    if (machine.staysDown === true) return [added];
    return [
      { ...added, voters: voterIdsOf(initialMembers(world, serverOptions(world, machine))) },
      { type: 'node-up' },
    ];
  },
  missing: ({ name, sid }, missing) =>
    missing === 'taken' ? `the name ${name} or the ID ${sid} is already taken` : null,
  sentence: ({ name, sid, observer }) => `${name} joins as ${observer ? 'an observer' : 'a server'} with ID ${sid}`,
});

/**
 * Servers that list each other must all exist before the first one starts, so `restart` actions start them with their
 * list.
 */
export const addVerb = {
  ...addMachines,
  actions: (value: ParsedValue<typeof addMachines.valueShape>, scene: VerbContext) => {
    const { ensemble } = scene;
    const { world } = ensemble;
    const adds = addMachines.actions(value, scene);
    if (
      value.voters === undefined ||
      adds.some((each, i) => isTaken(world, each) || isOutOfTurn(world, each.name, i))
    ) {
      return adds;
    }

    const added = adds.map((_, i) => world.nodes.length + i);
    const names: NameBindings = [['all', added], ...adds.map(({ name }, i) => [name, added.slice(i, i + 1)] as const)];
    const resolve = (refs: readonly string[]): number[] => [
      ...scene.nodes(refs),
      ...resolveAllRefs(ensemble, refs, names).filter((node) => added.includes(node)),
    ];

    const observers = [...new Set([...resolve(value.observers ?? []), ...(value.observer === true ? added : [])])];
    const voters = resolve(value.voters).filter((node) => !observers.includes(node));
    return [
      ...adds,
      ...added.map((node) => ({
        type: 'restart' as const,
        node,
        voters,
        ...(observers.length === 0 ? {} : { observers }),
      })),
    ];
  },
};

function freeSid({ servers }: Ensemble, added: readonly Machine[], name: string): number {
  const taken = [...servers, ...added].map(({ sid }) => sid);
  const named = Number(/\d+$/.exec(name)?.[0] ?? 0);
  return named >= 1 && named <= SCRIPT_SID_MAX && !taken.includes(named) ? named : Math.max(...taken) + 1;
}

interface Machine {
  readonly name: string;
  readonly sid: number;
  readonly observer: boolean;
  readonly staysDown?: boolean;
}

/** A new server has the same fsync times as the first one. */
function serverOptions(world: World, { name, sid, observer }: Machine) {
  return {
    name,
    sid,
    learnerType: observer ? 'OBSERVER' : 'PARTICIPANT',
    fsyncTimes: world.nodes[0]?.fsyncTimes ?? [0],
  } as const;
}

function addMachine(world: World, machine: Machine): ActionResult {
  if (isOutOfTurn(world, machine.name)) return 'out-of-turn';
  const node = addServer(world, serverOptions(world, machine));
  if (node === null) return 'taken';

  world.record.node = node;
  return machine.staysDown === true ? 'done' : boot(world, node);
}
