import { expect, test } from 'vitest';
import { BUG_FREE_DECISIONS, type Decisions } from '../../../src/ensemble/spec.ts';
import { addCustomMutation } from '../../../src/mutations/custom-mutations.ts';
import type { PropertyId } from '../../../src/properties/catalog.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import {
  addRunToTotals,
  checkedProperties,
  makeHuntTotals,
  runSeedRange,
  type HuntSettings,
} from '../../../src/search/hunt/campaign.ts';
import { runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { ACCEPTED, RARE_STATE_NAMES } from '../../../src/search/hunt/rare-states.ts';
import { startCounterexampleShrinker } from '../../../src/search/hunt/shrink-counterexample.ts';
import { currentShrinkResult } from '../../../src/search/shrink/shrink.ts';
import { makeFixedEnsemble } from '../../../src/search/strategies/plan.ts';
import { HUNT_STRATEGIES, makeHuntPlan } from '../../../src/search/strategies/strategy.ts';
import { runToEnd } from '../../../src/simulation/result.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { acquireLock } from '../../../src/zookeeper/client/lock-recipe.ts';
import { IS_SOAK, repeats } from '../../support/sample.ts';

const FIXED: HuntSettings = {
  preset: 'fixed',
  mutations: [],
  without: [],
  strategy: 'full',
  properties: [],
  ensemble: null,
};

function firstFind(settings: Partial<HuntSettings>, seeds: number) {
  for (const { find } of runSeedRange({ ...FIXED, ...settings }, 1, seeds)) if (find !== null) return find;
  throw new Error(`nothing found in ${seeds} runs`);
}

test('the strategy `full` reaches every rare state, and its runs end with a working ensemble', () => {
  const totals = makeHuntTotals();
  const unfinished: number[] = [];
  for (const run of runSeedRange(FIXED, 1, repeats(300, 10))) {
    expect(run.find, `seed ${run.seed}`).toBeNull();
    addRunToTotals(totals, run);
    // A leader that runs out of zxids steps down by design, which ends the phase.
    if (
      !run.result.rareStates.has(ACCEPTED) &&
      !('maxCounter' in makeHuntPlan('full', String(run.seed)).head.ensemble)
    ) {
      unfinished.push(run.seed);
    }
    if (run.seed >= 20 && totals.rareStates.size === RARE_STATE_NAMES.length) break;
  }

  expect(unfinished).toEqual([]);
  expect(totals.rareStates.size).toBeGreaterThan(1);
  if (IS_SOAK) expect(RARE_STATE_NAMES.filter((name) => !totals.rareStates.has(name))).toEqual([]);
  expect(totals.exercised.get('I-WORK')).toBeGreaterThan(0.8 * totals.runs);
});

test('only `full` and the later strategies have an acceptance phase and check I-WORK, and only the later ones check I-STUCK', () => {
  const later = ['thorough', 'varied', 'lasting', 'syncs'];
  const checking = (id: PropertyId) =>
    HUNT_STRATEGIES.filter((strategy) => checkedProperties({ ...FIXED, strategy }).includes(id));
  expect(checking('I-WORK')).toEqual([...later, 'walks', 'full']);
  expect(checking('I-STUCK')).toEqual([...later, 'walks']);
  expect(
    HUNT_STRATEGIES.filter(
      (strategy) => strategy !== 'walks' && makeHuntPlan(strategy, '1').recoveryCheck !== undefined,
    ),
  ).toEqual([...later, 'full']);
});

test('packet loss ends with the other faults', () => {
  const plans = Array.from({ length: 300 }, (_, seed) => makeHuntPlan('full', String(seed)));
  const generated = plans.filter(({ strategy }) => strategy === 'generated');
  expect(generated.filter(({ head }) => 'loss' in head.network)).toEqual([]);
  expect(generated.some((plan) => runHuntPlan(plan, BUG_FREE_DECISIONS).faults.has('packet-loss'))).toBe(true);
});

const hangs: Decisions['client']['acquires'] = function* (path, tag, decide) {
  const outcome = yield* acquireLock(path, tag, decide);
  yield { op: 'await', path: '/never', before: '/never' };
  return outcome;
};

test('a lock that hangs is a counterexample that replays and shrinks', { tags: ['release'] }, () => {
  const { id } = addCustomMutation(
    { id: 'lock-hangs', edits: [{ layer: 'client', set: 'acquires', to: hangs }] },
    '',
    BUG_FREE_DECISIONS,
  );

  const ensemble = IS_SOAK ? null : makeFixedEnsemble(1);
  const find = firstFind({ mutations: [id], ensemble }, 20);
  expect(find).toMatchObject({ property: 'I-WORK', kind: 'recipe-hangs', mutations: [id] });
  expect(runToEnd(openRun(parseScenario(find.repro ?? '', 'found.yaml')))).toMatchObject({
    ok: true,
    violation: { id: 'I-WORK' },
  });

  const shrinker = startCounterexampleShrinker(find, { ...FIXED, ensemble });
  if (shrinker === null) throw new Error('the counterexample violates nothing');

  while (shrinker.passes.next().done !== true);
  expect(currentShrinkResult(shrinker.smallest.open).deviations).toBeLessThanOrEqual(6);
});

test.for([
  ['ZOOKEEPER-3145', 'races', 'I-REC'],
  ['close-without-a-word', 'races', 'I-WLOST'],
  ['ZOOKEEPER-4643', 'quorums', 'I-LOSS'],
  ['ZOOKEEPER-4646', 'quorums', 'I-LOSS'],
] as const)('%s takes few runs of the strategy %s to violate %s', ([bug, strategy, property]) => {
  const find = firstFind({ mutations: [bug], strategy, properties: [property] }, 60);
  expect(find).toMatchObject({ mutations: [bug], repro: expect.any(String) });
});
