// `confirm` without --real, and with a directory. A stand-in gives the real server's verdicts, so no Java is needed.

import { writeFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readBuiltInScenario } from '../../src/cli/io/scenario-input.ts';
import { chooseRealServer } from '../../src/cli/serve/choose-server.ts';
import { confirmFiles, outcomeOfFile, type TrialRunner } from '../../src/cli/serve/confirm-files.ts';
import { formatConfirmTable } from '../../src/cli/serve/confirm-table.ts';
import { keptBugDirectory, keptDirectory } from '../../src/cli/serve/kept-directories.ts';
import { retryIfPortTaken } from '../../src/real-server/ports.ts';
import { buildLockstepSchedule } from '../../src/real-server/schedule.ts';
import { simulateBaseline } from '../../src/real-server/simulated-run.ts';
import type { VerdictReason } from '../../src/real-server/verdict.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { memoryTerminal, zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';

/** Counterexamples from hunts. */
const FILES: Record<string, string> = {
  'leftover.yaml': `mutations: ZOOKEEPER-4712
mode: coarse
ensemble: { tickTime: 200ms }
clients: [c1]
script: [until: all serving, kill: s3, wait: 6s, { open: c1, async: true }]
expect: [violates: I-WORK]`,
  'reconfig.yaml': `seed: 2
mutations: ZOOKEEPER-3598
mode: fine
ensemble: { servers: 5, reconfigEnabled: true, skipACL: true }
clients: [{ name: c1, connectDelay: 100ms }]
script: [until: all serving, { c1: 'reconfig -add "server.1=s1:2888:3888;2181" -remove 5', async: true }]`,
  'lost.yaml': `seed: quorums 2
mutations: ZOOKEEPER-4643
mode: fine
ensemble: { tickTime: 200ms }
clients: [c1]
script: [wait: 1s, { c1: create /a, async: true }, wait: 100ms, wait: 442.2ms, kill: "s2, s3", start: s2, until: leader elected,
  { move: { client: c1, to: s2 }, async: true }, { c1: delete /a, async: true }, wait: 7ms, kill: s1, start: s3, wait: 502.5ms, kill: s3,
  start: "s1, s3"]`,
  'healthy.yaml': 'script: [until: all serving]',
  'invalid.yaml': 'script: [jump: s1]',
};

const scenarioOf = (name: string) => parseScenario(FILES[name] ?? readBuiltInScenario(name), name);

/** `reasons` has the real server's verdict for each scenario that may reach one. */
async function confirm(files: string[], reasons: Record<string, VerdictReason>, runsMax = Infinity) {
  const started: string[] = [];
  const runner: TrialRunner = {
    preset: '3.8.0',
    real: undefined,
    read: async (name) => ({ scenario: scenarioOf(name), options: {}, link: null, text: '', session: null }),
    run: async (name, { scenario }, real) => {
      started.push(`${name} ${real}`);
      const model = simulateBaseline(scenario, {}, real, () => undefined);
      const forecast = { result: model.result, lacking: [] };
      return {
        reason: reasons[name],
        release: { version: '3.8.0' },
        model,
        real: model,
        forecast,
        otherBugs: [],
        difference: null,
      } as never;
    },
    isInterrupted: async () => started.length > runsMax,
  };

  const results = [];
  for await (const result of confirmFiles(files, runner)) results.push(result);
  const all = { named: '.', release: '3.8.0', results, fileCount: files.length, wallMs: 0 };
  return {
    started,
    outcomes: results.map(outcomeOfFile),
    ...formatConfirmTable(all, memoryTerminal({ out: '', err: '' }, { columns: 999 })),
  };
}

test.for([
  ['bugs/zookeeper-2623', '3.8.0', { real: 's3' }],
  ['healthy.yaml', '3.8.0', { real: 's1' }],
  // Only a real run can show that a release has fixed the bug.
  ['bugs/zookeeper-4643', '3.9.5', { real: 's1' }],
  ['bugs/zookeeper-1653', '3.8.0', { refusal: expect.stringContaining('the other bugs of 3.8.0 prevent') }],
  ['leftover.yaml', '3.8.0', { refusal: expect.stringContaining("can't be seen from outside") }],
  // For some servers, the refusal only names another server.
  ['reconfig.yaml', '3.8.0', { refusal: expect.stringContaining('reconfigEnabled') }],
] as const)('the choice of a real server for %s on %s', ([name, preset, choice]) => {
  expect(chooseRealServer(scenarioOf(name), {}, preset)).toEqual(choice);
});

test.for([
  ['like-model', 'like-model', 'confirmed'],
  ['off-schedule', 'like-model', 'bug-confirmed'],
  ['like-preset', 'like-model', 'bug-confirmed'],
  ['like-preset', 'like-preset', 'untested'],
  ['off-schedule', 'like-preset', 'inconclusive'],
  ['missing-violation', 'like-model', 'different'],
  ['fixed', 'like-model', 'fixed'],
] as const)("a file that's %s, and whose bug's scenario is %s, is %s", async ([own, fallback, outcome]) => {
  const { outcomes, answer } = await confirm(['lost.yaml'], { 'lost.yaml': own, 'bugs/zookeeper-4643': fallback });
  expect(outcomes).toEqual([outcome]);
  expect(answer).toContain(`confirmed ${outcome === 'confirmed' ? 1 : 0} of 1 file`);
});

test("a refusal is a row and starts no server, and a bug's scenario runs once", async () => {
  const files = ['invalid.yaml', 'leftover.yaml', 'leftover.yaml', 'healthy.yaml'];
  const { started, outcomes, rest } = await confirm(files, {
    'bugs/zookeeper-4712': 'like-model',
    'healthy.yaml': 'like-model',
  });

  expect(started).toEqual(['bugs/zookeeper-4712 s1', 'healthy.yaml s1']);
  expect(outcomes).toEqual(['refused', 'bug-confirmed', 'bug-confirmed', 'same']);
  expect(rest).toMatch(/REFUSED +invalid\.yaml\n +line 1: .*jump[^]*SAME +healthy\.yaml +real s1\n/);
});

test('Ctrl-C keeps the finished rows, and makes none of the run that it ended', async () => {
  const { outcomes, answer } = await confirm(
    ['healthy.yaml', 'lost.yaml'],
    { 'healthy.yaml': 'like-model', 'lost.yaml': 'unfinished' },
    1,
  );
  expect(outcomes).toEqual(['same']);
  expect(answer).toContain('Interrupted, with 1 file left.');
});

test("no run's directory is or contains another's", () => {
  const files = ['race.yaml', 'race/small.yaml', 'a.yaml', 'A.yml', 'b.yaml', 'b.yaml.yaml', 'racer.yaml', 'bugs.yaml'];
  expect(files.map((file) => keptDirectory(file, files))).toEqual([
    'race.yaml',
    'race/small',
    'a.yaml',
    'A.yml',
    'b',
    'b.yaml.yaml',
    'racer',
    'bugs',
  ]);
  expect([keptBugDirectory('bugs/x', files), keptBugDirectory('bugs/x', ['bugs/y.yaml'])]).toEqual([
    '_bugs/x',
    'bugs/x',
  ]);
});

/** Returns a directory with a refused scenario and a healthy one. Java is only in JAVA_HOME, and only has a version. */
function prepareDirectory(version: string): string {
  const folder = newFolder();
  mkdirSync(join(folder, 'bin'));
  writeFileSync(join(folder, 'bin', 'java'), `#!/bin/sh\necho ${version}\n`, { mode: 0o755 });
  writeFileSync(join(folder, 'zookeeper.jar'), '');
  writeFileSync(join(folder, 'a.yaml'), FILES['invalid.yaml']!);
  writeFileSync(join(folder, 'b.yaml'), FILES['healthy.yaml']!);

  vi.stubEnv('PATH', folder);
  vi.stubEnv('JAVA_HOME', folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  return folder;
}

test('an unusable temporary directory ends the command after the finished rows, with one line', async () => {
  const folder = prepareDirectory('3.11.0');
  vi.stubEnv('TMPDIR', join(folder, 'missing'));
  const { code, out, err } = await zablab(['confirm', folder, '--jar', folder]);
  expect(out).toMatch(/^ZooKeeper 3\.11\.0 .*\nInterrupted, with 1 file left[^]*REFUSED +a\.yaml/);
  expect(err).toMatch(/assumes the bugs of master[^]*\nzablab: couldn't write the real server's files \(ENOENT.*\n$/);
  expect(code).toBe(2);
});

test.for([
  ['', false],
  ['bin', true],
] as const)('JAVA_HOME at "%s" in a Java’s directory gets a warning: %s', async ([below, isIgnored]) => {
  const folder = prepareDirectory('3.8.0');
  vi.stubEnv('PATH', join(folder, 'bin'));
  vi.stubEnv('JAVA_HOME', join(folder, below));
  vi.stubEnv('TMPDIR', join(folder, 'missing'));
  const { err } = await zablab(['confirm', folder, '--jar', folder]);
  expect(/warning: JAVA_HOME is ignored because .*java doesn't exist/.test(err)).toBe(isIgnored);
});

test('a missing Java blames no flag', async () => {
  const folder = prepareDirectory('3.8.0');
  vi.stubEnv('JAVA_HOME', join(folder, 'missing'));
  const { code, err } = await zablab(['confirm', folder, '--jar', folder]);
  expect([code, err]).toEqual([2, expect.stringMatching(/JAVA_HOME is ignored.*\nzablab: couldn't run Java /)]);
});

test('the real server saves an epoch whose file was in place when the simulated one was killed', () => {
  const model = simulateBaseline(scenarioOf('lost.yaml'), {}, 's3', () => undefined);
  const { steps } = buildLockstepSchedule(model, 's3', ['ZOOKEEPER-4643'])!;
  const epochs = steps.flatMap((step) => (step.type === 'pass' && step.gate === 'current-epoch' ? step.value : []));
  expect(epochs).toEqual([1, 3, 4]);
});

test('a run that loses a port starts again, and the last try carries on', async () => {
  let tries = 0;
  const losing = (taken: Error | null) =>
    ++tries > 0 && taken !== null ? Promise.reject(taken) : Promise.resolve(tries);
  expect(await retryIfPortTaken(losing)).toBe(3);
  await expect(retryIfPortTaken(() => Promise.reject(new Error(`try ${++tries}`)))).rejects.toThrow('try 4');
});
