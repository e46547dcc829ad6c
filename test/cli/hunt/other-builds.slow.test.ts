// A hunt vouches only for the build that ran it.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runningBuildId } from '../../../src/cli/hunt/other-builds.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';

const hunt = (out: string, flags: string) =>
  zablab(['hunt', ...flags.split(' '), '--jobs', '1', '--no-shrink', '--out', out]);
const merge = async (...words: string[]) => (await zablab(['hunt', '--merge', ...words])).out.replaceAll(/\s+/g, ' ');

function editedCopy(folder: string, from = runningBuildId(), to = 'before-the-edit'): string {
  const copy = newFolder();
  cpSync(folder, copy, { recursive: true });
  writeFileSync(join(copy, 'hunt.json'), readFileSync(join(folder, 'hunt.json'), 'utf8').replaceAll(from, to));
  return copy;
}

test("merging names another build's seeds, and resuming runs them again", async () => {
  const own = newFolder();
  await hunt(own, '--runs 1');
  const other = editedCopy(own);

  expect((await hunt(own, '--runs 1')).err).toContain('--resume');
  expect((await hunt(other, '--runs 1')).err).toContain('Choose another directory');
  expect(await merge(other)).toMatch(/^(?!.*Tested).*Seed 1 ran on another build/);
  expect(await merge(other, own)).not.toContain('another build');

  const junit = join(newFolder(), 'hunt.xml');
  expect((await zablab(['hunt', '--merge', other, '--junit', junit])).code).toBe(0);
  expect(readFileSync(junit, 'utf8')).toContain('Seed 1 ran on another build');

  const resumed = await hunt(other, '--runs 2 --resume');
  expect(resumed).toMatchObject({ code: 0, err: expect.stringContaining('Another build made 1 saved run') });
  expect(resumed.out).toMatch(/this build's servers\. 2 runs found nothing/);
  expect(await merge(other)).not.toContain('another build');
  expect(await merge(editedCopy(other))).toContain('Seeds 1..2 ran on another build');
});

test("another build's counterexample isn't blamed on the current edit", async () => {
  const saved = newFolder();
  await hunt(saved, '--bug commit-with-minority');
  const compared = editedCopy(saved, '"shrunk"', '"violatedThere": false, "shrunk"');
  expect(await merge(compared)).toContain('your change makes the difference');

  const { code, out } = await hunt(editedCopy(compared), '--bug commit-with-minority --resume');
  expect([code, out]).toEqual([1, expect.stringContaining('Another build found it')]);
  expect(out).not.toContain('your change makes');
});

test("a counterexample that this build doesn't reproduce isn't replaced", async () => {
  const saved = newFolder();
  await hunt(saved, '--bug commit-with-minority');
  const stale = editedCopy(editedCopy(saved), '"property": "', '"property": "I-MUTEX", "sentence": "');
  const before = readFileSync(join(stale, 'hunt.json'), 'utf8');

  const { code, err } = await hunt(stale, '--bug commit-with-minority --resume');
  expect([code, err]).toEqual([2, expect.stringContaining("can't confirm")]);
  expect(readFileSync(join(stale, 'hunt.json'), 'utf8')).toBe(before);
});

test("an earlier release's seeds ran on another build, even once this one has saved them again", async () => {
  const folder = editedCopy('test/kept/hunt-0.8.0');
  await hunt(folder, '--bug ack-before-fsync --runs 6 --resume');
  expect(await merge(folder)).toMatch(/Another build found it.*Seed 1 ran on another build/);
});
