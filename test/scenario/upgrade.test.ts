// Ensembles whose servers run different releases, and servers that are upgraded while the ensemble runs.

import { expect, test } from 'vitest';
import { forkEnsemble } from '../../src/ensemble/ensemble.ts';
import { serverContextOf } from '../../src/ensemble/views.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';

const SCRIPT = `name: upgrade
preset: 3.8.0
ensemble: { servers: [{ name: s1 }, { name: s2, preset: 3.9.5 }, { name: s3 }] }
clients: [alice]
script:
  - until: all serving
  - until: alice is connected
  - alice: create /a 1
    expect: /a
  - upgrade: { server: s1, to: 3.9.5 }
  - until: s1 serving
  - upgrade: { server: leader, to: 3.9.5 }
  - until: all serving
    within: 20s
  - upgrade: { server: s1, to: 3.4.14 }
  - until: all serving
    within: 20s
expect:
  - /a = 1 on all
  - trace: { note: node-down, how: exit, why: stopped }
    times: 3
`;

const runOf = (text: string, options: RunOptions = {}) =>
  openRun(parseScenario(text, 'upgrade.yaml'), { guard: true, ...options });

test('each server behaves like its own release at startup, after an upgrade, and after a downgrade', () => {
  const run = runOf(SCRIPT);
  const presets = (): string[] => run.ensemble.servers.map(({ preset }) => preset);
  expect(presets()).toEqual(['3.8.0', '3.9.5', '3.8.0']);
  const appliesFirst = (node: number): boolean => serverContextOf(run.ensemble, node).decide.zab.appliesSyncedBeforeAck;
  expect([0, 1, 2].map(appliesFirst)).toEqual([false, true, false]);
  const { expectations, properties } = runToEnd(run);
  expect(expectations.filter(({ ok }) => !ok)).toEqual([]);
  expect(properties.filter(({ status }) => status === 'violated')).toEqual([]);
  expect(presets()).toEqual(['3.4.14', '3.9.5', '3.9.5']);
  expect([1, 2].map(appliesFirst)).toEqual([true, true]);
});

test('a fork keeps the releases that servers had when it was made', () => {
  const run = runOf(SCRIPT);
  const simulation = openSimulation(run);
  advanceSimulation(simulation, { stops: ({ servers }) => servers[0]?.preset === '3.9.5' });
  const before = forkEnsemble(run.ensemble);
  advanceSimulation(simulation);
  expect([before, run.ensemble].map(({ servers }) => servers[0]?.preset)).toEqual(['3.9.5', '3.4.14']);
});

test("a release that is unknown or conflicts with the run's mutations is rejected with its location", () => {
  expect(() => runOf(SCRIPT.replace('to: 3.4.14', 'to: 3.12.0'))).toThrow(/"3\.12\.0"/);
  expect(() => runOf(SCRIPT.replace('s2, preset: 3.9.5', 's2, preset: 3.9'))).toThrow(/"3\.9"/);
  const run = (): unknown => runOf(SCRIPT, { preset: 'fixed', mutations: ['ZOOKEEPER-2172'] });
  expect(run).toThrow('upgrade.yaml:3:57: release 3.9.5 conflicts');
});
