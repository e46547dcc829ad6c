// The counts of affected runs, checked against whole runs with and without the change.

import { expect, test } from 'vitest';
import { readBuiltInScenario } from '../../../src/cli/io/scenario-input.ts';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { addCustomMutation } from '../../../src/mutations/custom-mutations.ts';
import type { DecisionEdit } from '../../../src/mutations/mutation.ts';
import { listUntestedRules } from '../../../src/search/effect/effect.ts';
import type { HuntSettings } from '../../../src/search/hunt/campaign.ts';
import { runChunk, type ChunkReport } from '../../../src/search/hunt/chunk.ts';

const { zab } = BUG_FREE_DECISIONS;
const SETTINGS: HuntSettings = {
  preset: 'fixed',
  mutations: [],
  without: [],
  strategy: 'varied',
  properties: ['I-MUTEX'],
  ensemble: null,
};

function chunk(settings: Partial<HuntSettings>, first: number, last = first, wantsHashes = false): ChunkReport {
  return runChunk(
    { settings: { ...SETTINGS, ...settings }, first, last, wantsHashes },
    { now: () => 0, supervise: (run) => run() },
  );
}

function change(id: string, edits: DecisionEdit[], isSealed = false): string[] {
  return [addCustomMutation({ id, edits, carriedAs: id, isSealed }, id, BUG_FREE_DECISIONS).id];
}

test("counting changes no run, and rules that equal ZooKeeper's are consulted without an effect", () => {
  const mutations = change('equal', [
    { layer: 'zab', set: 'planSync', to: (question) => ({ ...zab.planSync(question), row: 'mine' }) },
    { layer: 'zab', set: 'epochNeedsQuorum', to: true },
  ]);
  const { hashes, totals } = chunk({ mutations }, 2, 5, true);
  expect(hashes).toEqual(chunk({}, 2, 5, true).hashes);
  expect(totals.effects).toMatchObject([
    {
      runs: 4,
      rules: [
        { rule: 'planSync', consulted: 4, answeredDifferently: 0 },
        { rule: 'epochNeedsQuorum', consulted: 4, answeredDifferently: null },
      ],
      reruns: { runs: 2, differed: 0, firstSeed: null },
    },
  ]);
});

test.for<[string, DecisionEdit]>([
  ['function', { layer: 'zab', set: 'voteBeats', to: (candidate, mine) => candidate.leader > mine.leader }],
  ['value', { layer: 'client', set: 'rearmsWatches', to: false }],
])('a changed %s shows an effect in exactly the runs that differ without it', { tags: ['release'] }, ([kind, edit]) => {
  const mutations = change(kind, [edit]);
  const seeds = [1, 2, 3, 4, 5, 6];
  const differs = seeds.map(
    (seed) => chunk({ mutations }, seed, seed, true).hashes![0] !== chunk({}, seed, seed, true).hashes![0],
  );
  expect(seeds.map((seed) => listUntestedRules(chunk({ mutations }, seed).totals.effects![0]!).length === 0)).toEqual(
    differs,
  );

  expect(new Set(differs).size).toBe(2);
});

test('what a script consults counts for every run that continues it, also on a server with its own release', () => {
  const script = `${readBuiltInScenario('bugs/zookeeper-3701')}ensemble: { servers: [{ name: s1 }, { name: s2 }, { name: s3, preset: master }] }\n`;
  const { totals } = chunk({ script, mutations: ['ZOOKEEPER-3701'] }, 1, 4);
  expect(totals.effects).toMatchObject([{ rules: [{ consulted: 4 }], reruns: { runs: 3, differed: 3, firstSeed: 1 } }]);
});

test("sealed bugs, a preset's bugs, and bugs that are turned off aren't counted", () => {
  const sealed = change('sealed', [{ layer: 'zab', set: 'epochNeedsQuorum', to: true }], true);
  const off = ['ZOOKEEPER-3701'];
  for (const settings of [
    { mutations: sealed },
    { preset: '3.8.0', mutations: ['ZOOKEEPER-4643'] },
    { mutations: off, without: off },
  ]) {
    expect(chunk(settings, 1).totals).not.toHaveProperty('effects');
  }
});
