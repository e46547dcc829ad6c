import { expect, test } from 'vitest';
import { isFaultVerb } from '../../../src/actions/catalog.ts';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { formatScenarioYaml } from '../../../src/scenario/format.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { actionsToScriptLines } from '../../../src/search/hunt/counterexample.ts';
import { huntedProperties, runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { fixedEnsembleOf } from '../../../src/search/strategies/base-scenario.ts';
import { DRAWN_FAULTS, verbOfAction } from '../../../src/search/strategies/drawn-faults.ts';
import type { FixedEnsemble } from '../../../src/search/strategies/plan.ts';
import { runWalkBatch } from '../../../src/search/walk/batch.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { sampleWhere } from '../../support/sample.ts';

const properties = huntedProperties('all sessions');
const runBatch = (seed: number, ensemble: FixedEnsemble | null = null) =>
  runWalkBatch(seed, BUG_FREE_DECISIONS, { kind: 'interrupting', ensemble, properties });

// Only the second seed reconfigures.
const batches = [runBatch(23), runBatch(27)];
const walks = batches.flatMap((batch) => batch.walks);

test("a seed's batch doesn't depend on the batches before it", { tags: ['release'] }, () => {
  expect(runBatch(23).walks.map(({ acts }) => acts)).toEqual(batches[0]!.walks.map(({ acts }) => acts));
});

test('forks and rehearsals leave no trace, so a plain run repeats a walk event by event', () => {
  for (const { plan, acts } of walks.filter((_, i) => i % 8 === 0)) {
    expect(runHuntPlan(plan, BUG_FREE_DECISIONS, { properties: [] }).acts).toEqual(acts);
  }
  for (const { last } of batches) expect(last.repeat(BUG_FREE_DECISIONS).acts).toEqual(last.result.acts);
});

test('walks freeze, crash, and partition servers, and violate nothing', () => {
  const verbs = new Set(
    walks.flatMap(({ acts, names }) => acts.flatMap(({ action }) => verbOfAction(action, names) ?? [])),
  );
  expect([...verbs]).toEqual(expect.arrayContaining(['stall', 'unstall', 'kill', 'power-loss', 'partition', 'move']));
  expect(DRAWN_FAULTS).toEqual(expect.arrayContaining([...verbs].filter(isFaultVerb)));
  expect(batches[0]!.summary.faults.get('stall')).toBeGreaterThan(0);
  expect(walks.flatMap(({ violations }) => violations)).toEqual([]);
});

test('every action of every walk can be written as a script line', { tags: ['release'] }, () => {
  // This seed would freeze a booting server's main thread, which has no name.
  for (const walk of runBatch(7).walks) {
    const script = actionsToScriptLines(walk);
    expect(script).toHaveLength(walk.acts.length);
    expect(() =>
      openRun(parseScenario(formatScenarioYaml({ name: 'walk', ...walk.plan.head, script }), 'walk.yaml')),
    ).not.toThrow();
  }
});

test('some walks continue from earlier ones, and others start over', () => {
  const openings = new Set(walks.map(({ acts }) => JSON.stringify(acts.slice(0, 7))));
  expect(openings.size).toBeLessThan(0.8 * walks.length);
  expect(openings.size).toBeGreaterThan(0.1 * walks.length);
});

const ENSEMBLES = [
  'ensemble: { servers: 1 }\nclients: [alice]',
  'ensemble: { servers: 2, readOnlyModeEnabled: true }\nclients: [{ name: alice, canBeReadOnly: true }]',
  'ensemble: { servers: 5, observers: 1 }\nclients: [{ name: alice, servers: s1 }, bob, carol]',
  'network: { latency: 40ms }',
];

test.for(sampleWhere(ENSEMBLES, (text) => text.includes('observers')))(
  "walks keep a user's ensemble, and violate nothing: %j",
  (text) => {
    const ensemble = fixedEnsembleOf(parseScenario(`name: mine\n${text}`, 'mine.yaml'));
    const { plan, violations } = runBatch(1, ensemble).last.result;
    expect(plan.head).toMatchObject(ensemble.head);
    expect(violations).toEqual([]);
  },
);
