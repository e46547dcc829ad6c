import { expect, test } from 'vitest';
import { runExperiment } from '../../src/index.ts';
import { zablab } from '../support/command-line.ts';

const LIMIT = 'up below 1ms';
const scenario = (expected: string): string =>
  `name: a\nscript: [{ until: all serving, measure: up }]\nexpect: [${expected}]\n`;
const run = (expected: string) => zablab(['run', '-'], { stdin: scenario(expected) });

test('a run reports a limit under may-miss, which excuses nothing else', async () => {
  const { code, out } = await run(`may-miss: ${LIMIT}`);
  expect(code).toBe(0);
  expect(out).toContain(`Missed, which the scenario allows: ${LIMIT}`);
  expect(out).not.toContain('every expectation was met');
  expect((await run('may-miss: all serving')).out).not.toContain('Missed');
  expect((await run(`may-miss: ${LIMIT}, s1 is down`)).code).toBe(1);
  expect((await run('may-miss: down below 1ms')).code).toBe(2);
});

test('an experiment lists the miss and passes, unless it also expects the limit', async () => {
  expect(await runExperiment(scenario(`may-miss: ${LIMIT}`))).toMatchObject({
    ok: true,
    runs: [{ ok: true, unmet: [LIMIT] }],
  });
  expect((await runExperiment(scenario(`may-miss: ${LIMIT}, ${LIMIT}`))).ok).toBe(false);
});
