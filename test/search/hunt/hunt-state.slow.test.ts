// Distribution of seeds in a hunt, and counting of results. Chunks return in any order, from threads or other machines.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { presetMutations } from '../../../src/mutations/presets.ts';
import { makeHuntTotals, type Counterexample } from '../../../src/search/hunt/campaign.ts';
import type { ChunkReport, ChunkTask } from '../../../src/search/hunt/chunk.ts';
import {
  addChunkFailure,
  addChunkReport,
  areAllSeedsScheduled,
  countWaitingReports,
  makeHunt,
  nextChunkTask,
  type Hunt,
} from '../../../src/search/hunt/hunt-state.ts';

const bugs = presetMutations('3.6.2')!.map(({ id }) => id);

/** Fakes the report of a chunk. Every seventh seed finds a bug of the preset, unless that bug is excluded. */
function reportOf({ settings, first, last }: ChunkTask): ChunkReport {
  const totals = makeHuntTotals();
  for (let seed = first; seed <= last; seed++) {
    totals.runs += 1;
    // The coverage of a run depends on its active bugs.
    totals.coverage.add(seed * 1000 + settings.without.length);
    const id = bugs[seed % 5] ?? '';
    if (seed % 7 !== 0 || settings.without.includes(id)) continue;

    const find: Counterexample = {
      property: 'I-LOG',
      mutations: [id],
      kind: '',
      strategy: 'random',
      seed,
      eventsInRun: 1,
      deviations: 1,
      repro: `seed ${seed}`,
    };

    return { settings, first, last: seed, wallMs: 0, totals, find, aborted: [] };
  }
  return { settings, first, last, wallMs: 0, totals, find: null, aborted: [] };
}

/** Runs a hunt. `pick` chooses which running chunk returns next. */
function huntWith(jobs: number, pick: (under: number) => number, inSeedOrder = true): Hunt {
  const settings = {
    preset: '3.6.2',
    mutations: [],
    without: [],
    strategy: 'random',
    properties: [],
    ensemble: null,
  } as const;
  const hunt = makeHunt({ settings, first: 1, last: 300, shard: { index: 1, of: 1 }, goesOn: true, inSeedOrder });
  const busy: ChunkTask[] = [];
  for (;;) {
    for (let task = nextChunkTask(hunt); task !== null; task = busy.length < jobs ? nextChunkTask(hunt) : null) {
      busy.push(task);
    }
    const [task] = busy.splice(pick(busy.length), 1);
    if (task === undefined) return hunt;
    addChunkReport(hunt, reportOf(task), task, 0);
  }
}

test('a hunt in seed order has the same result regardless of worker count and finishing order', async () => {
  const alone = huntWith(1, () => 0);
  expect(alone.found.map(({ seed }) => seed)).toEqual([7, 14, 21, 28, 35]);
  expect(alone.totals.runs).toBe(300);
  expect(areAllSeedsScheduled(alone)).toBe(true);
  const result = ({ chunks, totals, found, without }: Hunt): object => ({ chunks, totals, found, without });
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 30 }), fc.iterator(fc.nat(), { minLength: Infinity }), (jobs, draws) => {
      expect(result(huntWith(jobs, (n) => (n === 0 ? 0 : draws.next().value! % n)))).toEqual(result(alone));
    }),
    { numRuns: 50 },
  );
});

test('an unordered hunt counts chunks as they arrive and counts each seed once', () => {
  const last = huntWith(8, (n) => n - 1, false);
  expect(last.totals.runs).toBe(300);
  expect(last.chunks[0]?.first).toBeGreaterThan(1);
});

test('the first counterexample lists 20 more seeds that fail without a mutation', () => {
  const settings = {
    preset: '3.6.2',
    mutations: [],
    without: [],
    strategy: 'random',
    properties: [],
    ensemble: null,
  } as const;
  const hunt = makeHunt({ settings, first: 1, last: 300, shard: { index: 1, of: 1 }, goesOn: true, inSeedOrder: true });
  for (let task = nextChunkTask(hunt); task !== null; task = nextChunkTask(hunt)) {
    const { find, ...report } = reportOf(task);
    addChunkReport(hunt, { ...report, find: find === null ? null : { ...find, mutations: [] } }, task, 0);
  }
  expect(hunt.found).toMatchObject([{ seed: 7, moreSeeds: Array.from({ length: 20 }, (_, i) => 14 + 7 * i) }]);
});

test("a failed chunk doesn't block later ones, and the hunt is marked incomplete", () => {
  const settings = {
    preset: 'fixed',
    mutations: [],
    without: [],
    strategy: 'random',
    properties: [],
    ensemble: null,
  } as const;

  const hunt = makeHunt({ settings, first: 1, last: 32, shard: { index: 1, of: 1 }, goesOn: false, inSeedOrder: true });
  const [one, two] = [nextChunkTask(hunt)!, nextChunkTask(hunt)!];
  addChunkReport(hunt, { ...reportOf(two), find: null, last: two.last }, two, 0);
  expect(hunt.chunks).toEqual([]);
  addChunkFailure(hunt, one, 'no memory', 0);
  expect(hunt.chunks.map(({ first }) => first)).toEqual([17]);
  expect(hunt.notRun).toEqual([{ first: 1, last: 16, why: 'no memory' }]);
  expect(areAllSeedsScheduled(hunt)).toBe(false);
});

test("a violation without a scenario is reported, and doesn't turn its bug off", () => {
  const settings = {
    preset: '3.6.2',
    mutations: [],
    without: [],
    strategy: 'random',
    properties: [],
    ensemble: null,
  } as const;

  const hunt = makeHunt({ settings, first: 1, last: 7, shard: { index: 1, of: 1 }, goesOn: true, inSeedOrder: true });
  const task = nextChunkTask(hunt)!;
  const report = reportOf(task);
  addChunkReport(hunt, { ...report, find: { ...report.find!, repro: null } }, task, 0);
  expect(hunt).toMatchObject({
    without: [],
    aborted: [{ seeds: [7], message: expect.stringContaining('I-LOG was violated') }],
  });
});

test("a hunt that ends early counts the chunks behind one that was stopped, and knows that it's incomplete", () => {
  const settings = {
    preset: 'fixed',
    mutations: [],
    without: bugs,
    strategy: 'random',
    properties: [],
    ensemble: null,
  } as const;
  const hunt = makeHunt({ settings, first: 1, last: 32, shard: { index: 1, of: 1 }, goesOn: false, inSeedOrder: true });
  const [stopped, whole] = [nextChunkTask(hunt)!, nextChunkTask(hunt)!];
  addChunkReport(hunt, reportOf({ ...stopped, last: 3 }), stopped, 0);
  addChunkReport(hunt, reportOf(whole), whole, 0);
  expect(hunt.totals.runs).toBe(3);

  countWaitingReports(hunt);
  expect(hunt.totals.runs).toBe(19);
  expect(areAllSeedsScheduled(hunt)).toBe(false);
});
