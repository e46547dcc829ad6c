// Every bug scenario violates the properties that it names with its mutation, and none without. A golden file lists the
// properties that each mutation violates.

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { findMutation, MUTATIONS } from '../../src/mutations/catalog.ts';
import { presetMutations } from '../../src/mutations/presets.ts';
import { PROPERTY_IDS } from '../../src/properties/catalog.ts';
import { parseScenario, type Scenario } from '../../src/scenario/parse-scenario.ts';
import { expectedViolations } from '../../src/simulation/outcome.ts';
import { runToEnd, type RunResult } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { everyNth, sampleOf } from '../support/sample.ts';
import { HIDDEN_IN_MASTER, UNBROKEN, WITHOUT_SCENARIO } from './exceptions.ts';

const folder = 'scenarios/bugs';
const files = readdirSync(folder)
  .filter((name) => name.endsWith('.yaml'))
  .sort((a, b) => (a < b ? -1 : 1));

/**
 * Further seeds. A scenario must show its bug with each of them, not only with the first seed, whose violations are
 * pinned.
 */
const OTHER_SEEDS = sampleOf(['2', '3', '4'], 1);

function scenarioOf(name: string): Scenario {
  const file = `${folder}/${name}`;
  return parseScenario(readFileSync(file, 'utf8'), file);
}

function play(scenario: Scenario, options: RunOptions = {}): RunResult {
  return runToEnd(openRun(scenario, options));
}

/** Returns the violated properties in the order of their first violation. */
function violatedIn({ properties }: RunResult): string[] {
  return properties
    .filter(({ status }) => status === 'violated')
    .toSorted((a, b) => (a.violation?.event ?? 0) - (b.violation?.event ?? 0))
    .map(({ id }) => id);
}

/** Returns the failed expectations, except those about violations. */
function failures({ expectations }: RunResult): string[] {
  return expectations
    .filter(({ ok, text }) => !ok && !text.startsWith('violates'))
    .map(({ text, place, found }) => `${place.line}: ${text}: ${found}`);
}

/** Mutations of each scenario, with the properties that it violates. */
const rows: (readonly [mutations: string, violated: readonly string[]])[] = [];

describe('bug scenarios', () => {
  test.each(files)('%s violates its expected invariant with its mutation, and none without it', (name) => {
    const scenario = scenarioOf(name);
    const broken = play(scenario);
    expect([...failures(broken), broken.ok]).toEqual([true]);
    const own = findMutation(name.replace('.yaml', ''));
    expect(broken.mutations).toContain(own?.id);
    expect(own?.properties).toEqual(expectedViolations(scenario));
    expect(expectedViolations(scenario)).toContain(violatedIn(broken)[0]);
    rows.push([broken.mutations.join(' + '), violatedIn(broken)]);
    const whole = play(scenario, { preset: 'fixed', mutations: [] });
    expect([...failures(whole), ...violatedIn(whole)]).toEqual([]);
  });

  test.each(everyNth(files, 6))('%s has the same outcome with other seeds', (name) => {
    const scenario = scenarioOf(name);
    for (const seed of OTHER_SEEDS) {
      const broken = play(scenario, { seed });
      expect([seed, ...failures(broken), broken.ok]).toEqual([seed, true]);
      const whole = play(scenario, { seed, preset: 'fixed', mutations: [] });
      expect([seed, ...failures(whole), ...violatedIn(whole)]).toEqual([seed]);
    }
  });

  test('a scenario with several mutations needs all of them', () => {
    for (const name of files) {
      const scenario = scenarioOf(name);
      const { mutations } = scenario.document;
      if (mutations === undefined || mutations.length < 2) continue;
      for (const spared of mutations) {
        const result = play(scenario, { mutations: mutations.filter((each) => each !== spared) });
        expect([name, spared, ...violatedIn(result)]).toEqual([name, spared]);
      }
    }
  });

  test('the master preset reproduces each of its bugs, unless another bug masks it', () => {
    const master = (presetMutations('master') ?? []).map(({ id }) => id);
    for (const id of master) {
      if (id in WITHOUT_SCENARIO) continue;
      const scenario = scenarioOf(`${id.toLowerCase()}.yaml`);
      const hiders = HIDDEN_IN_MASTER[id] ?? [];
      const isSeen = (mutations: readonly string[]): boolean =>
        violatedIn(play(scenario, { preset: 'fixed', mutations })).length > 0;
      expect([id, isSeen(master.filter((each) => !hiders.includes(each)))]).toEqual([id, true]);
      if (hiders.length > 0) expect([id, isSeen(master)]).toEqual([id, false]);
    }
  });

  test('the matrix of mutations and violated invariants matches the golden file', async () => {
    const wide = Math.max(...rows.map(([mutations]) => mutations.length));
    const header = `${' '.repeat(wide)}  ${PROPERTY_IDS.join(' ')}`;
    const lines = rows
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([mutations, violated]) => {
        const cells = PROPERTY_IDS.map((id) =>
          (id === violated[0] ? '1' : violated.includes(id) ? 'x' : '.').padEnd(id.length),
        );
        return `${mutations.padEnd(wide)}  ${cells.join(' ')}`.trimEnd();
      });

    const footer = `\nwithout a scenario: ${Object.keys(WITHOUT_SCENARIO).join(', ')}`;
    await expect(`${[header, ...lines, footer].join('\n')}\n`).toMatchFileSnapshot('golden/matrix.txt');
  });

  test('every mutation has a scenario or a listed exception', () => {
    const shown = new Set(rows.flatMap(([mutations]) => mutations.split(' + ')));
    const missing = MUTATIONS.filter(({ id }) => !shown.has(id)).map(({ id }) => id);
    expect(missing.toSorted()).toEqual(Object.keys(WITHOUT_SCENARIO).toSorted());
  });

  test('every invariant is violated by a scenario or has a listed exception', () => {
    const broken = new Set(files.flatMap((name) => expectedViolations(scenarioOf(name))));
    const unbroken = PROPERTY_IDS.filter((id) => !broken.has(id));
    expect(unbroken, 'add a bug in src/mutations/bugs, or the reason in test/mutations/exceptions.ts').toEqual(
      Object.keys(UNBROKEN),
    );
  });
});
