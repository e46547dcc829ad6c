// Stored scenarios and links may use former names, which their readers convert.

import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listBuiltInScenarios } from '../../src/cli/io/scenario-input.ts';
import { findMutation } from '../../src/mutations/catalog.ts';
import { replaceBugCodes } from '../../src/scenario/former/bug-codes.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { readPackedLink } from '../../src/scenario/read-link.ts';
import { activeMutationIds } from '../../src/search/shrink/mutations.ts';

test("a bug's catalog code becomes its ID in a scenario, a lesson's step, a link, and a file to shrink", () => {
  const ids = ['ZOOKEEPER-4643'];
  const { document } = parseScenario('mutations: a3\nbeats: [say: One., { say: Two., bugs: [A3] }]', 'a.yaml');
  expect([document.mutations, document.beats?.[1]?.bugs]).toEqual([ids, ids]);
  expect(readPackedLink('#s=basics/multi&mutate=A3')?.choices.mutate).toEqual(ids);
  expect(activeMutationIds({ mutations: 'A3' })).toEqual(ids);
});

test('each catalog code leads to another bug that exists', () => {
  const numbered = 'ABCDEFGHOPSTW'.split('').flatMap((letter) => Array.from({ length: 40 }, (_, i) => `${letter}${i}`));
  const ids = replaceBugCodes([...numbered, 'T27-barrier', 'T27-queue']).flatMap(
    (name) => findMutation(name)?.id ?? [],
  );
  expect([ids.length, new Set(ids).size]).toEqual([157, 157]);
});

test("a scenario's `bit` and `told` become `applied` and `output`", () => {
  const text = 'expect: [order: [{ note: acted, bit: true }, { note: client-sequence-done, told.0.path: / }]]';
  expect(parseScenario(text, 'a.yaml').document.expect).toMatchObject([
    { order: [{ applied: 'true' }, { 'output.0.path': '/' }] },
  ]);
});

test('links lead to every earlier text, and to no missing one', () => {
  const earlier = readdirSync('scenarios/earlier').flatMap((file) => /^(.+)\.yaml$/.exec(file)?.[1] ?? []);
  const names = [
    ...listBuiltInScenarios().filter((id) => !id.startsWith('earlier/')),
    ...earlier.map((name) => `lessons/${name}`),
  ];
  const linked = names.flatMap((name) => {
    const { scenario } = readPackedLink(`#v=1-0.1.0&s=${name}`)!;
    return 'name' in scenario && scenario.name !== name ? [scenario.name] : [];
  });
  expect(new Set(linked)).toEqual(new Set(earlier.map((name) => `earlier/${name}`)));
});
