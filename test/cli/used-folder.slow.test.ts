import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';

const hunt = (folder: string, words: string[]) =>
  zablab(['hunt', '--runs', '1', '--jobs', '1', '--out', folder, ...words]);
let saved = '';

beforeAll(async () => {
  saved = newFolder();
  await hunt(saved, ['--strategy', 'full']);
});

function copySavedHunt(): string {
  const folder = newFolder();
  cpSync(saved, folder, { recursive: true });
  return folder;
}

test.for([
  { words: [], works: true },
  { words: ['--strategy', 'full'], works: true },
  { words: ['--strategy', 'varied'], works: false },
  { words: ['--bug', 'ZOOKEEPER-4643'], works: false },
  { words: ['--preset', '3.8.0'], works: false },
  { words: ['--invariant', 'I-LOSS'], works: false },
  { words: ['--from-script', 'failures/leader-crash'], works: false },
])('the error for a used folder suggests --resume only if it works with $words', async ({ words, works }) => {
  const folder = copySavedHunt();
  const refused = await hunt(folder, words);
  expect(refused.err).toContain('already contains a hunt');
  expect(refused.err.includes('--resume')).toBe(works);
  expect((await hunt(folder, [...words, '--resume'])).code).toBe(works ? 0 : 2);
});

test('neither a merge nor a damaged folder gets that suggestion', async () => {
  const damaged = copySavedHunt();
  writeFileSync(join(damaged, 'hunt.json'), '{');
  for (const { err } of [await hunt(damaged, []), await zablab(['hunt', '--merge', saved, '--out', copySavedHunt()])]) {
    expect(err).toContain('already contains a hunt');
    expect(err).not.toContain('--resume');
  }
});

test('a folder after --resume gets the advice to use --out', async () => {
  expect(await zablab(['hunt', '--resume', 'test/kept/hunt-0.10.0'])).toMatchObject({
    code: 2,
    err: expect.stringContaining('needs --out'),
  });
});
