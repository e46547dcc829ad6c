// A run with a real server ends on time even if no simulated event is left. A script that refuses its data takes the
// place of Java.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { runWithRealServer } from '../../src/real-server/run.ts';
import { firstViolationOf } from '../../src/real-server/verdict.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { newFolder } from '../support/folder.ts';

const REFUSING_JAVA = '#!/bin/sh\necho "java.io.IOException: No snapshot found, but there are log entries."\nexit 1\n';
const NO_STEPS = { steps: [], endsAt: 0, isLiveness: false, needsInitLimit: false, snapCount: null };

test.for([
  ['in real time, after its script', '', null],
  ['in lockstep, at its `until`', 'until: 100ms\n', NO_STEPS],
] as const)('a run whose only server has exited ends by itself: %s', async ([, until, schedule]) => {
  const folder = newFolder();
  writeFileSync(join(folder, 'java'), REFUSING_JAVA, { mode: 0o755 });
  vi.stubEnv('JAVA_HOME', '');
  vi.stubEnv('PATH', `${folder}:${process.env['PATH']}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  const text = `name: x\nensemble: { servers: 1, standaloneEnabled: false }\n${until}script: [wait: 10ms]\n`;
  const { result, isComplete } = await runWithRealServer({
    scenario: parseScenario(text, 'x.yaml'),
    real: 's1',
    classPath: folder,
    seed: '1',
    schedule,
    keepsFirstSnapshot: false,
    keepIn: null,
    wallMsMax: 30_000,
    log: () => undefined,
    signal: new AbortController().signal,
  });

  expect([firstViolationOf(result)?.property, isComplete]).toEqual(['I-BOOT', true]);
});

test("a log that can't be written fails the run, and not the process", async () => {
  const folder = newFolder();
  const keepIn = join(folder, 'kept');
  mkdirSync(join(folder, 'bin'));
  const java = `#!/bin/sh\nrm -r "${keepIn}"\necho started\nexec sleep 60\n`;
  writeFileSync(join(folder, 'bin', 'java'), java, { mode: 0o755 });
  vi.stubEnv('JAVA_HOME', folder);
  onTestFinished(() => void vi.unstubAllEnvs());

  const run = runWithRealServer({
    scenario: parseScenario('script: [wait: 10ms]', 'x.yaml'),
    real: 's1',
    classPath: folder,
    seed: '1',
    schedule: null,
    keepsFirstSnapshot: false,
    keepIn,
    wallMsMax: 30_000,
    log: () => undefined,
    signal: new AbortController().signal,
  });
  await expect(run).rejects.toThrow("couldn't write the real server's files");
});
