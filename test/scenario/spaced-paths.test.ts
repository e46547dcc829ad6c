// A watch event's path may end in a word that looks like a count.

import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

const withWorkload = (condition: string): string => `
name: Spaced paths
ensemble: { servers: 3 }
clients: [alice, bob]
script:
  - workload: { clients: alice, do: ['create "/start time" x'] }
  - until: ${condition}
`;

test.for(['/start time', '/run once', '/all times'])(
  'a script whose paths are unknown can wait for an event on %s',
  (path) => {
    expect(() => openRun(parseScenario(withWorkload(`bob received NodeCreated ${path}`), 'a.yaml'))).not.toThrow();
  },
);

test('a denial is refused if a misread path would make it hold', () => {
  expect(() => openRun(parseScenario(withWorkload('not bob received NodeCreated /k once'), 'a.yaml'))).toThrow(
    /\/k once/,
  );
});
