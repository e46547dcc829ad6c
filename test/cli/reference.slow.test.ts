// The generated reference pages describe everything, with examples that work.

import { expect, test } from 'vitest';
import { VERB_NAMES } from '../../src/actions/catalog.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { scenarioSettings } from '../generated/reference.ts';
import { examplesOf, verbsText } from '../generated/verb-reference.ts';

test('the reference describes the effect of every setting', () => {
  expect(scenarioSettings().filter(([, effect]) => effect === '')).toEqual([]);
});

test('the reference describes every key of every verb', () => {
  expect(
    verbsText()
      .split('\n')
      .filter((row) => row.endsWith('|  |')),
  ).toEqual([]);
});

test.for(VERB_NAMES)("the reference's examples of %s parse", (verb) => {
  const lines = examplesOf(verb).map((line) => `name: x\nclients: [alice]\nscript:\n${line}\n`);
  expect(lines.map((text) => parseScenario(text, 'reference.md').document.script?.length)).toEqual(lines.map(() => 1));
});
