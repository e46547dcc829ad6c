// An explanation's steps mention every fault that its replays count as needed.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { zablab } from '../support/command-line.ts';
import { repeats } from '../support/sample.ts';

async function explain(head: string, script: readonly string[]) {
  const stdin = `${head}\nscript:\n${script.map((line) => `  - ${line}\n`).join('')}`;
  const { out } = await zablab(['explain', '-', '--level', 'detail'], { stdin });
  const text = out.replaceAll(/\s+/g, ' ');
  const needed = [...text.matchAll(/ithout "([\w-]+): (s\d)" at [\d.]+ s: /g)].map(
    ([, verb, server]) => [verb!, server!] as const,
  );
  return { steps: text.slice(0, text.indexOf('With this seed')), needed };
}

const LIST = String.raw`s\d(?:(?:, and |, | and )s\d)*`;
const CLAUSES: Readonly<Record<string, RegExp>> = {
  kill: new RegExp(`${LIST} (?:is|are) (?:killed|down)`, 'g'),
  'power-loss': new RegExp(`${LIST} (?:loses? power|(?:is|are) down)`, 'g'),
  stop: new RegExp(`${LIST} (?:shuts? down|(?:is|are) down)`, 'g'),
  wipe: new RegExp(String.raw`s\d's data directory is wiped|directories of ${LIST} are wiped`, 'g'),
};

test('the steps of a generated loss name each needed fault, and follow the write', { tags: ['release'] }, async () => {
  const down = fc.tuple(fc.constantFrom('kill', 'power-loss', 'stop'), fc.constantFrom([], [], ['wait: 300ms']));
  const plans = fc
    .constantFrom(3, 5)
    .chain((size) => fc.tuple(fc.array(down, { minLength: size, maxLength: size }), fc.boolean()));
  await fc.assert(
    fc.property(plans, async ([downs, isInTurn]) => {
      const stops = downs.map(([verb, pause], i) => [`${verb}: s${i + 1}`, ...pause]);
      const wipes = downs.map((_, i) => `wipe: s${i + 1}`);
      const faults = isInTurn ? stops.flatMap((lines, i) => [...lines, wipes[i]!]) : [...stops.flat(), ...wipes];
      const script = [
        'until: all serving',
        'bob: create /a x',
        'wait: 1s',
        ...faults,
        'start: all',
        'until: all serving',
      ];

      const { steps, needed } = await explain(`ensemble: { servers: ${downs.length} }\nclients: [bob]`, script);
      expect(needed.length).toBeGreaterThan(1);
      expect(
        needed.filter(([verb, server]) => !steps.match(CLAUSES[verb]!)?.join().includes(server)),
        steps,
      ).toEqual([]);

      expect(steps).toMatch(/bob creates \/a.*\/a doesn't exist on/);
    }),
    { numRuns: repeats(60, 4), endOnFailure: true },
  );
});

test('equal faults share a step, even if each follows its own kill', { tags: ['release'] }, async () => {
  const faults = ['s1', 's2', 's3'].flatMap((server) => [`kill: ${server}`, `wipe: ${server}`]);
  const { steps } = await explain('clients: [bob]', [
    'until: all serving',
    'bob: create /a',
    'wait: 1s',
    ...faults,
    'start: all',
    'wait: 3s',
  ]);
  expect(steps).toMatch(/s1, s2, and s3 are killed.* 2\. .*The data directories of s1, s2, and s3 are wiped/);
  expect(steps).toMatch(/bob creates \/a.*\/a doesn't exist on/);
});

test("an application's steps have room for more than four needed faults", { tags: ['release'] }, async () => {
  const kills = [1, 2, 3, 4, 5].flatMap((sid) => [`kill: s${sid}`, 'bob: sync /']);
  const { steps, needed } = await explain(
    'ensemble: { servers: 11 }\nclients: [{ name: bob, servers: s11 }]\nalways: [s11 is leader]',
    ['until: all serving', ...kills, 'kill: s6', 'wait: 5s'],
  );
  expect(needed).toHaveLength(6);
  expect(needed.filter(([, server]) => !steps.includes(`${server} is killed`))).toEqual([]);
});

test("a recipe's bug shows the stale reply that it acted on", async () => {
  const lock = `export async function acquire(zk, root) {
      for (;;) {
        try { return await zk.create(root + '/' + zk.name + '-', '', { ephemeral: true, sequential: true }); } catch {}
        const [own] = await zk.children(root);
        if (own !== undefined) return root + '/' + own;
      }
    }
    export async function release() {}
    export async function guardedSet() {}`;
  const clients = 'clients: [{ name: alice, servers: "s1, s2", timeout: 30s, connectDelay: 100ms }]';
  const { steps } = await explain(`${clients}\nmutations: lock\ncode:\n  lock: |\n    ${lock}`, [
    'until: all serving',
    'alice: create /lock',
    'move: { client: alice, to: s1 }',
    'wait: 200ms',
    'stall: { server: s2, thread: CommitProcessor, for: 3s }',
    'lose-reply: { client: alice, op: create }',
    'alice: lock /lock',
  ]);
  expect(steps).toMatch(/alice's acquire: children \/lock → \[\].*stale read.*creates \/lock\/alice/);
});
