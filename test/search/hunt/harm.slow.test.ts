import { expect, test } from 'vitest';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { addCustomMutation } from '../../../src/mutations/custom-mutations.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import type { Counterexample, HuntSettings } from '../../../src/search/hunt/campaign.ts';
import { searchForHarm } from '../../../src/search/hunt/harm.ts';
import { getsLongSearch } from '../../../src/search/hunt/own-change.ts';
import { fixedEnsembleOf } from '../../../src/search/strategies/base-scenario.ts';
import { repeats } from '../../support/sample.ts';

const SETTINGS: HuntSettings = {
  preset: 'fixed',
  mutations: [],
  without: [],
  strategy: 'random',
  properties: [],
  ensemble: null,
};
const FIND: Counterexample = {
  property: 'I-SPEC',
  mutations: [],
  kind: '',
  strategy: 'random',
  seed: 1,
  eventsInRun: 9,
  deviations: 0,
  repro: null,
};

test.for([
  ['fixed', [], [], true],
  ['fixed', ['mine@00000000'], ['mine@00000000'], true],
  ['3.9.5', ['mine@00000000'], ['mine@00000000'], true],
  ['3.9.5', [], [], false],
  ['3.9.5', ['mine@00000000'], ['ZOOKEEPER-4643'], false],
  ['fixed', ['ZOOKEEPER-4643'], ['ZOOKEEPER-4643'], false],
] as const)('with %s and %j, a rule that %j broke gets the long search: %s', ([preset, mutations, needed, isLong]) => {
  expect(getsLongSearch({ mutations: needed }, { ...SETTINGS, preset, mutations })).toBe(isLong);
});

test('a harmless change gets 100 endings and 1,000 seeds, unless time is up after the first 100', () => {
  const ensemble = fixedEnsembleOf(parseScenario('name: One server\nensemble: { servers: 1 }\nclients: [a]\n', 'one'));
  const most = repeats(Infinity, 3);
  let asked = 0;
  const runs = [...searchForHarm(FIND, { ...SETTINGS, ensemble }, () => ++asked > most)];
  expect(runs).toEqual(Array.from({ length: Math.min(1101, 201 + most) }, () => null));
});

test("runs that crash are reported, and don't end the search", { tags: ['release'] }, () => {
  const fail = (): boolean => {
    throw new Error('oh');
  };
  const { id } = addCustomMutation(
    { id: 'crashes', edits: [{ layer: 'zab', set: 'containsQuorum', to: fail }] },
    '',
    BUG_FREE_DECISIONS,
  );

  const ensemble = fixedEnsembleOf(parseScenario('name: Three servers\nclients: [a]\n', 'three'));
  const most = repeats(900, 3);
  let asked = 0;
  const runs = [
    ...searchForHarm({ ...FIND, mutations: [id] }, { ...SETTINGS, ensemble, mutations: [id] }, () => ++asked > most),
  ];
  expect([runs, asked]).toEqual([
    Array.from({ length: 201 + most }, () => ({ seed: 1, kind: 'crash', message: 'Error: oh' })),
    Math.min(900, most + 1),
  ]);
});
