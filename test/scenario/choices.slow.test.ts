// A text with choices written into it runs as the original does with those options.

import { expect, test } from 'vitest';
import { listBuiltInScenarios, readBuiltInScenario } from '../../src/cli/io/scenario-input.ts';
import { repeatChoices, withChoices } from '../../src/scenario/choices.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { writeSweptText } from '../../src/search/sweep/swept-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { sampleOf } from '../support/sample.ts';

const FIXED = { seed: '7', preset: '3.8.4', mutations: [] };

function settingsOf(text: string, options: RunOptions) {
  const { seed, preset, mutations, scenario } = openRun(parseScenario(text, 'a.yaml'), options);
  return { seed, preset, bugs: mutations.map(({ id }) => id), lines: scenario.lines.map(({ place }) => place) };
}

test.for(sampleOf(listBuiltInScenarios(), 12))('%s keeps its lines in place, and gets the choices', (id) => {
  const text = readBuiltInScenario(id);
  expect(settingsOf(withChoices(text, FIXED), {})).toEqual(settingsOf(text, FIXED));
});

test('a change of choices is repeated in an edited text, whose other settings stay', () => {
  const before = 'seed: 2\nmutations: ZOOKEEPER-4643\nscript: []\n';
  const after = withChoices(before, { preset: '3.4.14', mutations: [] });
  const edited = repeatChoices(before.replace('seed: 2', 'seed: 3'), before, after);
  expect(edited).toBe('seed: 3\nmutations: []\nscript: []\npreset: 3.4.14\n');
  expect(repeatChoices(edited, after, before)).toMatch(/^seed: 3\n[^]*^mutations: ZOOKEEPER-4643$/m);
});

test('a counterexample with the fix passes, so it can be swept', () => {
  const own = parseScenario(readBuiltInScenario('bugs/zookeeper-4643'), 'a.yaml');
  const fixed = openRun(parseScenario(writeSweptText(own, { mutations: [] }, []), 'a.yaml'));
  expect([fixed.mutations, runToEnd(fixed).ok]).toEqual([[], true]);
});
