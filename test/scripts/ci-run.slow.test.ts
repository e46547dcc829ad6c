import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { newFolder } from '../support/folder.ts';
import { tiersOfMode } from '../support/tiers.ts';

/** Runs the script with stand-ins for everything that installs or tests, and returns its calls of npm and npx. */
function runCi(tiers: string[] = [], failing = '') {
  const bin = newFolder();
  for (const tool of ['node', 'npm', 'npx', 'sudo', 'apt-get', 'micromamba']) {
    writeFileSync(join(bin, tool), `#!/bin/sh\necho ${tool} "$@"\necho "in $PWD"\nexit ${tool === failing ? 7 : 0}\n`, {
      mode: 0o755,
    });
  }

  const env = { ...process.env, PATH: `${bin}:${process.env['PATH']}` };
  const { status, stdout } = spawnSync('bash', ['.ci/run', ...tiers], { encoding: 'utf8', env });
  return { status, stdout, calls: stdout.split('\n').filter((line) => /^np[mx] /.test(line)) };
}

test('CI runs every tier, with the download limits right after the quick tests', () => {
  const { calls } = runCi();
  expect(calls.slice(0, 3)).toEqual(['npm run lint:all', 'npm test', 'npx vitest run --mode downloads']);

  const longTiers = calls.slice(2).flatMap((call) => tiersOfMode(call.split(' ').at(-1)!));
  expect(['lint', 'quick', ...longTiers]).toEqual(tiersOfMode('all'));
});

test('CI runs the quick tier in a folder with a space and a non-ASCII letter', () => {
  expect(runCi(['quick']).stdout).toMatch(/^npm test\nin .*á.* \(1\)$/m);
});

test('CI runs one tier alone, and refuses an unknown one', () => {
  expect(runCi(['browser'])).toMatchObject({ status: 0, calls: ['npx vitest run --mode browser'] });
  expect(runCi(['browsers'])).toMatchObject({ status: 2, calls: [] });
});

test('an option goes to the long tiers, the release tests, or the soak', () => {
  expect(runCi(['release', '--shard=2/2']).calls).toEqual(['npx vitest run --mode release --shard=2/2']);
  expect(runCi(['slow', '--shard=1/4']).calls).toEqual(['npx vitest run --mode slow --shard=1/4']);
  expect(runCi(['soak', '--minutes=5']).calls).toEqual(['npm run soak -- --minutes=5']);
});

test('CI prints its time, also after a failure', () => {
  for (const failing of ['', 'npx']) {
    expect(runCi(['slow'], failing).stdout).toMatch(/^CI took \d+ min \d+ s, and \d+ s of CPU time, .*\n$/m);
  }
});

test('a failed check ends CI, although tools are being installed beside it', () => {
  expect(runCi([], 'npm')).toMatchObject({ status: 7, calls: ['npm run lint:all'] });
});
