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

test("resuming and merging name another build's seeds, and don't count them as a test of this one", async () => {
  const own = newFolder();
  await hunt(own, '--runs 1');
  const other = editedCopy(own);

  expect((await hunt(own, '--runs 1')).err).toContain('--resume');
  expect((await hunt(other, '--runs 1')).err).toContain('Choose another directory');
  expect(await merge(other)).toMatch(/^(?!.*Tested).*Seed 1 ran on another build/);
  expect(await merge(other, own)).not.toContain('another build');

  const mixed = /this build's servers\. 1 run found nothing[^]*Seed 1 ran on another build/;
  expect(await hunt(other, '--runs 2 --resume')).toMatchObject({ code: 0, out: expect.stringMatching(mixed) });

  const junit = join(newFolder(), 'hunt.xml');
  expect(await merge(other, '--junit', junit)).toMatch(mixed);
  expect(readFileSync(junit, 'utf8')).toContain('Seed 1 ran on another build');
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

test("an earlier release's seeds ran on another build, even once this one has saved them again", async () => {
  const folder = editedCopy('test/kept/hunt-0.8.0');
  await hunt(folder, '--bug ack-before-fsync --runs 6 --resume');
  expect(await merge(folder)).toMatch(/Another build found it.*Seed 1 ran on another build/);
});
