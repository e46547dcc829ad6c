// Realistic timing, and other places where a scenario must act like a real release.

import { describe, expect, test } from 'vitest';
import { parseExperiment } from '../../src/experiment/experiment.ts';
import { describeRealism } from '../../src/experiment/realism.ts';
import { NEWEST_RELEASE } from '../../src/mutations/releases.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { EXPERIMENT_TEMPLATE } from '../../web/text/what-if.ts';
import { runText } from '../support/run-text.ts';
import { SHIPPED_EXPERIMENTS } from '../support/shipped-scenarios.ts';

const SEEDS = Array.from({ length: 12 }, (_, i) => String(i + 1));

const run = (header: string, script: string, seed = '1') =>
  runToEnd(
    openRun(
      parseScenario(`{ name: x, ${header}, script: [until: all serving, until: app is connected, ${script}] }`, 'x'),
      { seed },
    ),
  );

describe.for(['simple', 'realistic'])('with %s timing', (timing) => {
  const isRealistic = timing === 'realistic';
  const measureMs = (header: string, script: string, seed?: string): number =>
    run(`timing: ${timing}, ${header}`, script, seed).measurements.find(({ name }) => name === 'took')!.value! / 1000;

  test('only a realistic client pauses before it reconnects', () => {
    const ms = measureMs(
      'clients: [{ name: app, connectDelay: 0ms }]',
      'close: app, until: app is connecting, { until: app is connected, measure: took }',
    );
    expect(Math.floor(ms / 100)).toBe(isRealistic ? 1 : 0);
  });

  test('only realistic seeds spread an expiry over a tick', () => {
    const script = 'app: create -e /a, { app: get /a, at: 5s }, kill: app, { until: /a missing on all, measure: took }';
    const times = SEEDS.map((seed) => measureMs('clients: [{ name: app, servers: s3, timeout: 6s }]', script, seed));
    expect(times.filter((ms) => ms < 5990 || ms > 8020)).toEqual([]);
    expect(Math.max(...times) - Math.min(...times) > 1200).toBe(isRealistic);
  });

  test.for([25, 35])('an unsynced write that is %s s old survives only after a write-back', (age) => {
    const script = `app: create /old, wait: ${age}s, app: create /new, power-loss: all, start: all, until: all serving`;
    const header = `timing: ${timing}, ensemble: { forceSync: false }, clients: [app], expect: [/old exists on all, /new exists on all]`;
    expect(
      run(header, script)
        .expectations.slice(-2)
        .map(({ ok }) => ok),
    ).toEqual([isRealistic && age > 30, false]);
  });

  test('only a realistic multi pays for each part', () => {
    const took = (parts: number): number =>
      measureMs(
        'hardware: { txn: 50ms }, clients: [app]',
        `{ app: "multi { create /a${'; set /a x'.repeat(parts - 1)} }", async: true }, { until: /a exists on all, measure: took }`,
      );
    expect(Math.round(took(4) / took(1))).toBe(isRealistic ? 4 : 1);
  });
});

test('the built-in experiments keep the release that their links showed, and others say what they lack', () => {
  const realismOf = (text: string): string => describeRealism(parseExperiment(text, 'x'));
  for (const [file, text] of SHIPPED_EXPERIMENTS) {
    if (!file.includes('/earlier/')) expect(text, file).toContain('preset: 3.9.5\ntiming: realistic\n');
  }

  expect(realismOf(EXPERIMENT_TEMPLATE)).toBe(`Preset ${NEWEST_RELEASE} with realistic timing.`);
  expect(realismOf(EXPERIMENT_TEMPLATE.replace(/preset: .*/, ''))).toMatch(/^Preset fixed .* use "preset: [\d.]+"\.$/);
  expect(realismOf(`${EXPERIMENT_TEMPLATE}timing: simple\n`)).toBe(`Preset ${NEWEST_RELEASE} with simple timing.`);
});

test.for([
  ['preset: 3.9.4', 'CONNECTIONLOSS'],
  ['preset: 3.5.10', 'ok'],
  ['ensemble: { jute.maxbuffer: 2MB }', 'ok'],
])('with %s, a reply of 1.2 MB gives %s', { tags: ['release'] }, ([header, result]) => {
  const script = `{ repeat: 60, do: { app: create -s /${'x'.repeat(20_000)} } }, { app: ls /, expect: ${result} }`;
  expect(run(`${header}, check: [I-CAUSE, I-RULE], clients: [app]`, script).ok).toBe(true);
});

test('only a release before ZOOKEEPER-4728 can lead after its name stops resolving', () => {
  const script = 'wait: 1s, dns: { server: s2, resolves: false }, kill: s3, { until: new leader, within: 10s }';
  const leading = ['3.8.0', '3.8.4', '3.9.1', '3.9.2'].filter(
    (preset) => run(`preset: ${preset}, clients: [app]`, script).ok,
  );
  expect(leading).toEqual(['3.8.0', '3.9.1']);
});

test('a cut-off server in read-only mode reveals uncommitted writes only with the bug', () => {
  const header =
    'ensemble: { tickTime: 500ms, readOnlyModeEnabled: true }, clients: [{ name: app, servers: s3 }, { name: reader, servers: s3, canBeReadOnly: true, start: none }]';
  const scripts = ['app: set /k new', 'app: delete /k', 'app: create /k', 'app: close', 'wait: 1ms'].flatMap((write) =>
    ['wait: 1ms', 'restart: s3', 'power-loss: s3, start: s3'].map(
      (fault) =>
        `app: create /k old, partition: [[s3, app, reader]], ${write}, ${fault}, wait: 6s, start: reader, until: reader is read-only, reader: get -w /k, heal: all, wait: 20s, reader: get /k`,
    ),
  );

  const violations = (bugs: string) =>
    scripts.flatMap((script, i) =>
      run(`${header}, ${bugs}`, script, String(i)).unexpected.map(({ id }) => `${id}: ${script}`),
    );

  expect(violations('preset: fixed')).toEqual([]);
  expect(violations('mutations: read-only-serves-uncommitted').filter((text) => text.startsWith('I-UNC'))).toHaveLength(
    6,
  );
});

test("a server doesn't close a silent connection before its session expires", () => {
  // The session's tick is also one of the connections' ticks, which come every 10 s.
  const head = 'ensemble: { servers: 1 }\nclients: [{ name: app, timeout: 8s }]';
  const early = SEEDS.filter((seed) => {
    const { notes } = runText(head, ['until: all serving', 'app: create -e /a', 'pause: app', 'wait: 25s'], { seed });
    const timeOf = (type: string): number => notes.findLast((note) => note.type === type)!.atUs;
    return timeOf('connection-closed') < timeOf('session-expired') - 1000;
  });
  expect(early).toEqual([]);
});
