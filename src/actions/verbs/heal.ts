/** Verb `heal`: ends all network partitions and cuts, including those that isolate a single client. */

import * as z from 'zod/mini';
import type { ActionResult } from '../../base/action-result.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { healAll, setBlocked } from '../../kernel/network-faults.ts';
import type { World } from '../../kernel/world.ts';
import { endAllCutOffs } from '../act-on-client.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { NO_VALUE_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const healVerb = defineActionVerb({
  type: 'heal',
  description: 'Heals all partitions and cut links, and lets clients that were cut off reach the servers again.',
  example: 'all',
  valueShape: NO_VALUE_SHAPE,
  /** The end of a timed fault heals only its own `links`. */
  fields: { links: z.exactOptional(z.array(z.tuple([NODE_INDEX_SCHEMA, NODE_INDEX_SCHEMA]))) },
  effect: 'heal',
  damagesDisk: false,
  affectsSessions: true,
  actions: () => [{}],
  toScriptValue: ({ links }) => (links === undefined ? 'all' : null),
  act: (world, { links }) => {
    if (links === undefined) return healNetwork(world);
    return links.map(([from, to]) => setBlocked(world, from, to, false)).includes('done') ? 'done' : 'already';
  },
  sentence: ({ links }, w) =>
    links === undefined ? 'the network heals' : `the network heals between ${describeSides(links, w)}`,
});

/** Groups the endpoints that have the same peers, as in `{s3, alice} and {s1, s2}`. */
function describeSides(links: readonly (readonly [number, number])[], w: NameLookup): string {
  const sides = new Map<string, { readonly own: number[]; readonly peers: readonly number[] }>();
  const ends = [...new Set(links.flat())].toSorted((a, b) => a - b);
  for (const end of ends) {
    const linked = new Set(links.flatMap(([from, to]) => (from === end ? to : to === end ? from : [])));
    const peers = ends.filter((each) => linked.has(each));
    sides.set(peers.join(), { own: [...(sides.get(peers.join())?.own ?? []), end], peers });
  }

  const list = (nodes: readonly number[]): string =>
    nodes.length === 1 ? nodes.map(w.node).join() : `{${nodes.map(w.node).join(', ')}}`;
  const named: number[] = [];
  const pairs = [...sides.values()]
    .toSorted((a, b) => b.peers.length - a.peers.length)
    .flatMap(({ own, peers }) => {
      const others = peers.filter((each) => !named.includes(each));
      named.push(...own);
      return others.length === 0 ? [] : `${list(own)} and ${list(others)}`;
    });

  return pairs.join(', and between ');
}

export function healNetwork(world: World): ActionResult {
  return [healAll(world), endAllCutOffs(world)].includes('done') ? 'done' : 'already';
}
