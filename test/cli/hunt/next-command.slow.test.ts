// The commands that a report suggests must work in a folder where earlier ones have run.

import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';

test('the suggested flags continue a saved hunt with new seeds, again and again', () => {
  const cwd = newFolder();
  const argv = [resolve('src/cli/zablab.mjs'), ...'hunt --bug commit-with-minority --no-shrink --jobs 1'.split(' ')];
  const hunt = (flags: string) => spawnSync(process.execPath, [...argv, ...flags.split(' ')], { cwd, encoding: 'utf8' }).stdout;
  const more = /add `(--seeds .*)`/.exec(hunt('--out found').replaceAll('\n  ', ' '))![1];
  expect(hunt(`--out found ${more}`)).toContain('Saved to found-2');
  expect(hunt('--runs 400')).toContain('--out found-3');
});

test("a hunt of a bug's scenario doesn't suggest a sweep", async () => {
  const { out, err } = await zablab(['hunt', 'ZOOKEEPER-2845', '--runs', '1', '--jobs', '1', '--no-shrink']);
  expect(err).toContain('ignores "script"');
  expect(out + err).not.toContain('--sweep');
});
