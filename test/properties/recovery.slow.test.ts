// What I-APP demands and excuses after the verb `recover`.

import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { runProgram, runText } from '../programs/run-program.ts';

const RECOVER: readonly object[] = [{ wait: '2s' }, { recover: 'all' }];

function run(work: string, { sleepMs = 500, script = RECOVER } = {}) {
  const source = `export async function app(zk) {
    for (;;) {
      await zk.measure('work', async () => { ${work} }).catch(() => {});
      await zk.sleep(${sleepMs});
    }
  }`;
  return runProgram(source, { script });
}

test('requests may fail until the timeouts have expired, but not in the final window', () => {
  expect(run("if (zk.now < 15000) await zk.get('/none');").violation).toBeNull();
  expect(run("if (zk.now < 20000) await zk.get('/none');").violation).toMatch(
    /"work" still failed with NONODE at app.ts:3/,
  );
});

test('a live process must complete a request, but a spare that stays down need not', () => {
  const hang = 'await zk.sessionEnd();';
  expect(run(hang).violation).toMatch(/^app was completing no requests in measure\(\) and waiting at app.ts:3/);
  expect(run(hang, { script: [{ wait: '2s' }, { kill: 'app' }, { recover: 'all except app' }] }).violation).toBeNull();
  expect(run(hang, { script: [{ wait: '2s' }, { kill: 'app' }, { recover: 'all' }] }).violation).not.toBeNull();
});

test.for([7000, 45_000, 200_000])('a program that works every %i ms gets the time that it needs', (sleepMs) => {
  expect(run('', { sleepMs }).violation).toBeNull();
});

test('a standby is excused only while it has no request pending and another process does its work', () => {
  const violationOf = (standby: string, workload: string, script = RECOVER) =>
    runProgram(
      `export async function standby(zk) { if (zk.now < 2000) await zk.measure('work', async () => { ${standby} }); }
      export async function holder(zk) { for (;;) await zk.measure('${workload}', () => zk.sleep(500)); }`,
      { script },
    ).violation;

  expect(violationOf('', 'work')).toBeNull();
  expect(violationOf('', 'other')).toMatch(/^standby was completing no/);
  expect(violationOf('await zk.sessionEnd();', 'work')).toMatch(/^standby was completing no/);
  expect(violationOf('await zk.sessionEnd();', 'work', RECOVER.toSpliced(1, 0, { kill: 'standby' }))).toBeNull();
});

test('a later fault ends the recovery phase', () => {
  expect(run('', { script: [...RECOVER, { pause: 'app' }, { wait: '1min' }] }).violation).toBeNull();
});

test('a client may still be named recover', () => {
  expect(
    runText('{ name: old, clients: [recover], script: [until: all serving, { recover: create /a, expect: ok }] }')
      .result.ok,
  ).toBe(true);
});

test.for([
  ['kill: [s1, s2], wait: 5s', 'not excused'],
  ['kill: [s1, s2]', 'excused'],
  ['power-loss: [s1, s2], wait: 5s', 'excused'],
  ['isolate: [s1, s2], kill: [s1, s2], wait: 5s', 'excused'],
] as const)('after %s, a reconfiguration to those servers is %s', ([loss, status]) => {
  const text = `
mutations: reconfig-unasked
ensemble: { servers: 5, reconfigEnabled: true, skipACL: true }
clients: [{ name: alice, servers: s5 }]
script: [until: alice is connected, ${loss}, { alice: 'reconfig -remove 3,4', async: true }, wait: 1s, remove: [s1, s2], calm: all, wait: 400s]`;
  const { properties } = runToEnd(openRun(parseScenario(text, 'reconfig.yaml')));
  expect(properties.find(({ id }) => id === 'I-LIVE')?.status === 'violated').toBe(status === 'not excused');
});
