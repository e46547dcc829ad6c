/** Verb `add`: adds a server and starts it. The server votes only after a client's `reconfig`. */
import * as z from 'zod/mini';
import type { ActionResult } from '../../base/action-result.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { addServer, isOutOfTurn } from '../../ensemble/server-program.ts';
import { SID_MAX } from '../../ensemble/spec.ts';
import { boot } from '../../kernel/node.ts';
import type { World } from '../../kernel/world.ts';
import { BOOLEAN_SHAPE, optionalField, integerShape } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

/** Largest server id that a script can assign. */
const SCRIPT_SID_MAX = 254;

export const addVerb = defineActionVerb({
  type: 'add',
  does: 'Adds a server with an empty disk and starts it.',
  example: '{ server: s9, id: 7, observer: true }',
  takes: {
    is: 'map',
    short: 'server',
    fields: {
      server: { is: 'text', names: 'new-server' },
      id: optionalField(integerShape(1, SCRIPT_SID_MAX), 'The server ID. Defaults to the number in its name, or else the next free ID.'),
      observer: optionalField(
        BOOLEAN_SHAPE,
        'Adds it as an observer. With reconfigEnabled, the new server is a non-voting follower until a reconfig adds it.',
      ),
    },
  },
  fields: {
    name: z.string().check(z.regex(/^[A-Za-z][A-Za-z0-9_-]*$/)),
    sid: z.int().check(z.minimum(0), z.maximum(SID_MAX)),
    observer: z.boolean(),
  },
  effect: null,
  damagesDisk: false,
  affectsSessions: false,
  actions: ({ server: name, id, observer = false }, { ensemble }) => [{ name, sid: id ?? freeSid(ensemble, name), observer }],
  written: ({ name, sid, observer }) => ({ server: name, id: String(sid), ...(observer ? { observer: true } : {}) }),
  act: addMachine,
  notes: ({ name, sid }) => [{ type: 'node-added', name, sid }, { type: 'node-up' }],
  missing: ({ name, sid }, missing) => (missing === 'taken' ? `the name ${name} or the ID ${sid} is already taken` : null),
  sentence: ({ name, sid, observer }) => `${name} joins as ${observer ? 'an observer' : 'a server'} with ID ${sid}`,
});

function freeSid({ servers }: Ensemble, name: string): number {
  const taken = servers.map(({ sid }) => sid);
  const named = Number(/\d+$/.exec(name)?.[0] ?? 0);
  return named >= 1 && named <= SCRIPT_SID_MAX && !taken.includes(named) ? named : Math.max(...taken) + 1;
}

interface Machine {
  readonly name: string;
  readonly sid: number;
  readonly observer: boolean;
}

/** Adds a server with the same fsync times as the first one, and starts it. */
function addMachine(world: World, { name, sid, observer }: Machine): ActionResult {
  if (isOutOfTurn(world, name)) return 'out-of-turn';
  const fsyncTimes = world.nodes[0]?.fsyncTimes ?? [0];
  const node = addServer(world, { name, sid, learnerType: observer ? 'OBSERVER' : 'PARTICIPANT', fsyncTimes });
  if (node === null) return 'taken';
  world.record.node = node;
  return boot(world, node);
}
