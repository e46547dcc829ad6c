import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

// syncLimit and the session timeout are both 10 s.
test.for<readonly [condition: string, script: string, holds: boolean, head?: string]>([
  ['leader elected', 'pause: all, wait: 5min', false],
  ['leader elected', 'pause: all', false],
  ['leader elected', 'pause: all', false, 'until: 5min'],
  ['leader elected', 'pause: all', true, 'until: 5s'],
  ['leader elected', '{ pause: all, for: 1min }', false],
  ['leader elected', 'pause: all, wait: 3s, resume: all, wait: 30s', true],
  ['leader elected', '{ pause: leader, for: 3s }, wait: 20s, { pause: leader, for: 3s }', true],
  ['leader elected', 'pause: follower, wait: 1min', true],
  ['at most 1 of all are LEADING', 'pause: all, wait: 1min', true],
  ['at most 1 of all are LEADING', 'pause: leader, wait: 1min', false],
  ['a is connected', 'until: a is connected, pause: a, wait: 1min', false, 'clients: [a]'],
  ['a is connected', 'until: a is connected, pause: a', false, 'clients: [a]'],
  ['a is connected', 'until: a is connected, { pause: a, for: 2s }, wait: 30s', true, 'clients: [a]'],
])('always "%s" after %s holds: %s', ([condition, script, holds, head = '']) => {
  for (const servers of [3, 5]) {
    const text = `${head}\nensemble: { servers: ${servers} }\nalways: [${condition}]\nscript: [until: all serving, ${script}]`;
    const { unexpected } = runToEnd(openRun(parseScenario(text, 'pause.yaml'), { seed: String(servers) }));
    expect(unexpected.map(({ id }) => id)).toEqual(holds ? [] : ['I-APP']);
  }
});
