import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isFaultVerb } from '../../../src/actions/catalog.ts';
import { actionToScriptLine } from '../../../src/actions/line.ts';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { parseScenarioDocument } from '../../../src/scenario/parse-scenario.ts';
import { addRunToTotals, makeHuntTotals, runSeedRange, type HuntSettings } from '../../../src/search/hunt/campaign.ts';
import { runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { DRAWN_FAULTS, verbOfAction } from '../../../src/search/strategies/drawn-faults.ts';
import { makeFixedEnsemble } from '../../../src/search/strategies/plan.ts';
import { listHuntPlans, makeHuntPlan, type StrategyName } from '../../../src/search/strategies/strategy.ts';
import { scenarioServers } from '../../../src/simulation/ensemble-spec.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { repeats, sampleWhere } from '../../support/sample.ts';

const FIXED: HuntSettings = {
  preset: 'fixed',
  mutations: [],
  without: [],
  strategy: 'thorough',
  properties: [],
  ensemble: null,
};

const seedsUpTo = (last: number) => Array.from({ length: last }, (_, i) => i + 1);
const hunt = (line: string, ...more: string[]) => zablab(['hunt', '--jobs', '1', ...line.split(' '), ...more]);

function totalsOf(strategy: StrategyName, first: number, last: number) {
  const totals = makeHuntTotals();
  for (const ran of runSeedRange({ ...FIXED, strategy }, first, last)) addRunToTotals(totals, ran);
  return totals;
}

test('the default adds a lasting run to every fourth seed from 33, and `varied` to none', () => {
  const withTwo = (strategy: StrategyName) =>
    seedsUpTo(50).filter((seed) => listHuntPlans(strategy, seed).length === 2);
  expect(withTwo('thorough')).toEqual([33, 37, 41, 45, 49]);
  expect(withTwo('varied')).toEqual([]);
});

const SEEDS_WITH_MORE_RUNS = [
  { seed: 33, added: ['lasting', 'walks'] },
  { seed: 37, added: ['lasting'] },
] as const;

test.for(sampleWhere(SEEDS_WITH_MORE_RUNS, ({ seed }) => seed === 37))(
  'seed $seed keeps its varied run, and the totals count seeds',
  { tags: ['release'] },
  ({ seed, added }) => {
    const [thorough, varied] = [totalsOf('thorough', seed - 1, seed + 1), totalsOf('varied', seed - 1, seed + 1)];
    const addedEvents = added.reduce((sum, strategy) => sum + totalsOf(strategy, seed, seed).events, 0);
    expect(thorough.events).toBe(varied.events + addedEvents);
    expect(thorough.runs).toBe(3);
    expect(Math.max(...thorough.exercised.values())).toBe(3);
    expect(thorough.exercised.get('I-STUCK')).toBeGreaterThanOrEqual(varied.exercised.get('I-STUCK')!);
  },
);

test('lasting runs hold faults for seconds, draw dns and workloads, and violate nothing', { tags: ['release'] }, () => {
  const verbs = new Set<string | null>();
  const violated: number[] = [];
  let longestUs = 0;
  for (const seed of seedsUpTo(repeats(30, 10))) {
    const { acts, names, violations } = runHuntPlan(makeHuntPlan('lasting', String(seed)), BUG_FREE_DECISIONS, {
      stops: true,
    });
    if (violations.length > 0) violated.push(seed);
    for (const { action } of acts) verbs.add(verbOfAction(action, names));

    // A counterexample has to contain every action.
    expect(acts.filter(({ action }) => actionToScriptLine(action, names) === null)).toEqual([]);

    const [pause, resume] = ['pause', 'resume'].map((type) => acts.find(({ action }) => action.type === type));
    if (pause !== undefined && resume !== undefined) longestUs = Math.max(longestUs, resume.at - pause.at);
  }

  expect(violated).toEqual([]);
  expect(longestUs).toBeGreaterThan(5_000_000);
  expect([...verbs]).toEqual(expect.arrayContaining(['dns', 'workload', 'cut', 'partition']));
  const faults = [...verbs].filter((verb) => verb !== null && isFaultVerb(verb as never));
  expect(DRAWN_FAULTS).toEqual(expect.arrayContaining(faults));
});

test("some servers get an ID above 127, but a user's ensemble stays as it is", () => {
  const heads = seedsUpTo(200).map((seed) => makeHuntPlan('lasting', String(seed)).head);
  const sids = heads.flatMap((head) =>
    scenarioServers(parseScenarioDocument({ name: 'drawn', ...head })).map(({ sid }) => sid),
  );
  expect(Math.max(...sids)).toBeGreaterThan(200);
  expect(Math.max(...sids)).toBeLessThan(255);

  const own = makeFixedEnsemble(3);
  for (const seed of seedsUpTo(20)) expect(makeHuntPlan('lasting', String(seed), own).head).toMatchObject(own.head);
});

test.for([1, 2, 5])("lasting runs of a user's %i voters violate nothing", (voters) => {
  const runs = [
    ...runSeedRange({ ...FIXED, strategy: 'lasting', ensemble: makeFixedEnsemble(voters) }, 1, repeats(8, 2)),
  ];
  expect(runs.flatMap(({ find }) => find ?? [])).toEqual([]);
});

/** This seed's lasting run closes an oversized session, and is shorter than the others that do. */
const OVERSIZED_CLOSE = '--bug ZOOKEEPER-4306 --seed 41';

test(
  "the default hunt finds a session's oversized close in a lasting run, which `varied` misses",
  { tags: ['release'] },
  async () => {
    const { strategy, found } = JSON.parse((await hunt(`${OVERSIZED_CLOSE} --no-shrink --json`)).out);
    expect(strategy).toBe('thorough');
    expect(found).toMatchObject([{ strategy: 'lasting', mutations: ['ZOOKEEPER-4306'] }]);

    expect((await hunt(`${OVERSIZED_CLOSE} --no-shrink --strategy varied`)).code).toBe(0);
  },
);

test('the story of an oversized close names the session that it ends', async () => {
  expect((await zablab(['explain', 'bugs/zookeeper-4306'])).out).toMatch(/, the end of \w+'s session/);
});

test(
  "a lasting run's oversized close is saved as a short scenario that `explain` can tell",
  { tags: ['release'] },
  async () => {
    const out = newFolder();
    const [found] = JSON.parse((await hunt(`${OVERSIZED_CLOSE} --json --out`, out)).out).found;
    expect(found).toMatchObject({ strategy: 'lasting', mutations: ['ZOOKEEPER-4306'], shrunk: true });
    expect(found.deviations).toBeLessThan(10);

    const file = readdirSync(out).find((name) => name.endsWith('.yaml'))!;
    expect((await zablab(['explain', join(out, file)])).out).toMatch(/, the end of c\d's session/);
  },
);

test('the report counts the lasting runs beside the seeds', { tags: ['release'] }, async () => {
  expect((await hunt('--seeds 33..37')).out).toContain(
    '5 runs (and 2 more with lasting faults, plus walks for 1 seed), ',
  );
  expect((await hunt('--seeds 33..34 --strategy varied')).out).toContain('2 runs, ');
});

test("a hunt from a script keeps `full`'s faults", async () => {
  const { out } = await hunt('failures/leader-crash --from-script --seeds 33..33 --json');
  expect(JSON.parse(out)).toMatchObject({ strategy: 'full', runs: 1 });
});
