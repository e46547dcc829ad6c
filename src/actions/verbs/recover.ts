/**
 * Verb `recover`: ends every fault, as `calm` does, and begins the recovery phase that I-APP checks
 * (properties/causes/recovery.ts).
 */

import * as z from 'zod/mini';
import { joinWithAnd } from '../../base/english.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { defineActionVerb } from '../verb.ts';
import { endFaults } from './calm.ts';

const EXCEPT = /\s+except\s+/;

const exceptionsIn = (value: string): string[] => value.split(EXCEPT).slice(1);

export const recoverVerb = defineActionVerb({
  type: 'recover',
  description:
    'Ends all faults, like `calm`, and then checks that the application recovers. Write `all`, or `all except worker1` to leave that client down.',
  example: 'all except alice',
  valueShape: { is: 'text' },
  endpointRefs: exceptionsIn,
  validate: (value) =>
    value.split(EXCEPT)[0] === 'all'
      ? null
      : '"recover" must be "all", or name the clients that stay down, as in "all except worker1"',
  fields: { except: z.array(NODE_INDEX_SCHEMA) },
  effect: 'heal',
  damagesDisk: false,
  affectsSessions: true,
  actions: (value, { nodes, ensemble }) => {
    const except = nodes(exceptionsIn(value));
    return except.every((node) => ensemble.clients.some((client) => client.node === node)) ? [{ except }] : [];
  },
  toScriptValue: ({ except }, nameOf) => ['all', ...except.map(nameOf)].join(' except '),
  act: (world, { except }) => endFaults(world, except),
  notes: () => [{ type: 'calm' }],
  sentence: ({ except }, w) =>
    `the recovery phase begins: all faults are cleared and all processes are started${except.length === 0 ? '' : `, except ${joinWithAnd(except.map(w.node))}`}`,
});
