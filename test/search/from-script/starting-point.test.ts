import { expect, test } from 'vitest';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { continueAtRandom } from '../../../src/search/from-script/random-continuation.ts';
import { playScript } from '../../../src/search/from-script/starting-point.ts';
import { timeOf } from '../../../src/search/shrink/inline-clicks.ts';

test.for([
  ['script', 'script: [until: all serving, wait: 30s, kill: s1]'],
  ['clicks', 'clicks: [{ at: 30s, kill: s1 }]'],
])('a hunt acts only after the end of the %s', ([, lines]) => {
  const start = playScript(parseScenario(`name: x\nclients: [alice]\n${lines}`, 'x'), {});
  const { clicks } = continueAtRandom(start, 1, { strategy: 'random', properties: [] });
  expect(timeOf(clicks[0]!)).toBeGreaterThan(30_000_000);
});
