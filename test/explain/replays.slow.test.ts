// Each script's harm has a known cause, and the faults that are added to it are known to be harmless.

import { expect, test } from 'vitest';
import { findPreventingChanges } from '../../src/explain/prevention.ts';
import { findViolationFaults, reportViolationFaults } from '../../src/explain/replay/violation-faults.ts';
import { earliestViolation, runToCompletion } from '../../src/explain/run-in-slices.ts';
import { loadPrograms } from '../../src/library/sandbox/load-programs.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { everyNth } from '../support/sample.ts';

await loadPrograms('program: app.ts');

function reportOf(text: string, seed: string) {
  const scenario = parseScenario(text, 'test.yaml');
  const violation = earliestViolation(runToEnd(openRun(scenario, { seed })))!;
  return reportViolationFaults(runToCompletion(findViolationFaults(scenario, { seed }, violation)), violation)!;
}

/** Each is over within a second, and waits for its own effect. */
const HARMLESS = [
  '{ kill: leader, as: old }, until: leader is not old, start: old',
  '{ stop: leader, as: old }, until: new leader, start: old, until: all serving',
  'kill: s1, until: s1 is down, start: s1, until: all serving',
  'pause: s2, until: s2 is paused, resume: s2',
];

const SEEDED = HARMLESS.map((lines, i) => [lines, String(i + 1)]);

test.each(everyNth(SEEDED, 3))('%s is cleared, and the expiry is named', (lines, seed) => {
  const text = `
name: t
clients: [{ name: worker, run: worker, timeout: 30s }]
script: [until: all serving, ${lines}, wait: 10s, expire: worker, wait: 15s]
program:
  main.mjs: |
    import { retry } from 'zablab';
    export async function worker(zk) {
      await zk.sleep(5000);
      await zk.create('/claim', '', { ephemeral: true });
      await zk.sleep(12000);
      zk.assert(await retry(zk, () => zk.exists('/claim')), 'the claim is gone');
    }`;
  const { summary, rows } = reportOf(text, seed);
  expect(summary).toBe('With this seed, 1 of the 2 faults was enough.');
  expect(rows.filter(({ isNeeded }) => isNeeded).map(({ label }) => label)).toEqual([
    expect.stringContaining('expire: worker'),
  ]);
});

test.each(['', 'until: 4s'])(
  'no delayed message saves a write once every disk is wiped (%s)',
  { tags: ['release'] },
  (end) => {
    const script = `until: all serving, a: create /a, kill: leader, until: new leader, a: sync /a, power-loss: all, wipe: all, start: all, until: all serving`;
    const found = findPreventingChanges(
      parseScenario(`name: t\n${end}\nclients: [{ name: a, timeout: 30s }]\nscript: [${script}]`, 't'),
    );
    expect(found).toMatchObject({ message: null, faults: expect.arrayContaining(['wipe: all']) });
    expect(found?.faults).not.toContain('kill: leader');
  },
);

test('a line that prevents a violation is listed once, with all its keys', () => {
  const script = `until: all serving, a: create /a, { crash: all, at: 2s }, { repeat: 2, do: { wipe: all, as: gone } }, start: all, until: all serving`;
  const found = findPreventingChanges(parseScenario(`name: t\nclients: [a]\nscript: [${script}]`, 't'));
  expect(found?.faults).toEqual(['kill: all, at: 2s', 'wipe: all, as: gone', 'start: all']);
});

test('a fault that only shifts a race is called a coincidence, with a seed that shows it', () => {
  const text = (fault: string): string => `
name: t
clients: [{ name: teller, count: 2, run: teller }]
script: [until: all serving, ${fault} wait: 30s]
program:
  main.mjs: |
    import { ignore } from 'zablab';
    export async function teller(zk) {
      await zk.sleep(20000);
      await zk.create('/balance', '0').catch(ignore('NODEEXISTS'));
      const { text } = await zk.get('/balance');
      await zk.sleep(300);
      await zk.set('/balance', String(Number(text) + 1));
      await zk.sleep(4000);
      zk.assert((await zk.get('/balance')).text === '2', 'a deposit is missing');
    }`;

  const { summary, rows } = reportOf(text('{ kill: leader, at: 0s },'), '2');
  const seed = /^It also happens without any fault, with seed (\d+)\./.exec(summary)![1]!;
  expect(rows).toMatchObject([{ isNeeded: true }]);
  expect(earliestViolation(runToEnd(openRun(parseScenario(text(''), 't'), { seed })))?.property).toBe('I-APP');
});
