import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { startLineTrial } from '../../src/simulation/line-results.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { lineResultText } from '../../web/text/editor.ts';

test('a violation that the fix prevents gets no check mark in the editor', () => {
  const text =
    'name: A\nmutations: [ack-before-fsync]\nscript: [{ until: all serving }]\nexpect:\n  - violates: I-LOSS\n';
  const run = openRun(parseScenario(text, 'a.yaml'), { mutations: [] });
  const result = startLineTrial(run)(100_000).results.find(({ line }) => line === 5)!;

  expect([lineResultText(result)[0], result.warning]).toEqual(['△', expect.stringContaining('not violated')]);
});
