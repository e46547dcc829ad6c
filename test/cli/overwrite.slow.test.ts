import { linkSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { allCommands, zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';

const TEXT = readFileSync('test/kept/ack-before-fsync.yaml', 'utf8');
/** Every other flag that takes a file writes it, so a new one is tested without being listed. */
const NOT_REFUSED = /--(script|bug|bug-file|mutate|program|results)$|^(shrink|explore) --out$/;
const OUTPUTS = allCommands()
  .flatMap(({ name, command }) =>
    command.options.flatMap(({ flags, long }) => (flags.endsWith('<file>') ? `${name} ${long}` : [])),
  )
  .filter((line) => !NOT_REFUSED.test(line));

function makeInput(name: string) {
  const folder = newFolder();
  writeFileSync(join(folder, name), TEXT);
  return { folder, file: join(folder, name) };
}

async function expectRefusal(argv: readonly string[], file: string): Promise<void> {
  expect(await zablab(argv)).toMatchObject({ code: 2, err: expect.stringContaining('because this command reads it') });
  expect(readFileSync(file, 'utf8')).toBe(TEXT);
}

test.for(OUTPUTS)("%s doesn't overwrite the input, even under another name", async (line) => {
  const { folder, file } = makeInput('a.yaml');
  linkSync(file, join(folder, 'other'));
  const required = line.startsWith('confirm') ? ['--real', 's1'] : [];
  await expectRefusal([...line.split(' '), join(folder, 'other'), file, ...required], file);
});

test.for([
  ['run --junit', 'a.yaml'],
  ['lab grade --csv', 'vote.ts'],
  ['inspect --out', 'log.1'],
] as const)("%s doesn't overwrite %s in the directory that it reads", async ([line, name]) => {
  const { folder, file } = makeInput(name);
  await expectRefusal([...line.split(' '), file, folder], file);
});

test("serve doesn't save over its script", async () => {
  const { file } = makeInput('a.yaml');
  await expectRefusal(['serve', '--port', '0', '--script', file, '--save-script', file], file);
});

test('minimizing in place keeps the original', async () => {
  const { file } = makeInput('a.yaml');
  expect((await zablab(['shrink', file, '--out', file], { interruptAfter: 0 })).err).toContain('a.yaml.orig');
  expect(readFileSync(`${file}.orig`, 'utf8')).toBe(TEXT);
});

test("a trace doesn't overwrite the file of --program", async () => {
  const { file } = makeInput('app.mjs');
  await expectRefusal(['run', 'apps/lock', '--program', file, '--trace', file], file);
});
