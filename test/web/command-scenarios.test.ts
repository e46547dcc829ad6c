// The manual's buttons open a command's scenario only if that gives the command's run.

import { expect, test } from 'vitest';
import { listCommandScenarios } from '../../web/pages/docs/command-scenarios.ts';

test('a scenario is listed once, whatever is printed about it', () => {
  const code = '$ npx zablab run basics/watch --quiet\n1 passed\n$ npx zablab explain basics/watch';
  expect(listCommandScenarios(code)).toEqual(['basics/watch']);
});

test.for(['--seed 2', '--preset 3.8.0', '--bug ZOOKEEPER-4394'])('a command with %s is left out', (flag) => {
  expect(listCommandScenarios(`npx zablab run basics/watch ${flag}`)).toEqual([]);
});
