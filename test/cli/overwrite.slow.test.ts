import { appendFileSync, linkSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openHuntFolder, readSavedHunt } from '../../src/cli/hunt/output-directory.ts';
import { allCommands, memoryTerminal, zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';

const TEXT = readFileSync('test/kept/ack-before-fsync.yaml', 'utf8');
/** Every other flag that takes a file writes it, so a new one is tested without being listed. */
const NOT_REFUSED = /--(script|bug|bug-file|program|results|baseline)$/;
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

async function expectRefusal(argv: readonly string[], file: string, why = "won't replace"): Promise<void> {
  const before = readFileSync(file, 'utf8');
  expect(await zablab(argv)).toMatchObject({ code: 2, out: '', err: expect.stringContaining(why) });
  expect(readFileSync(file, 'utf8')).toBe(before);
}

/** Arguments that get a command as far as its outputs. */
function argumentsFor(line: string): string[] {
  if (line.startsWith('lab grade')) return [makeInput('vote.ts').folder];
  if (line.startsWith('serve')) return ['--port', '0'];
  if (line.startsWith('confirm')) return ['failures/leader-crash', '--real', 's1'];
  if (line.startsWith('hunt')) return [];
  if (!/--(csv|plot)$/.test(line)) return [makeInput('a.yaml').file];

  const { file } = makeInput('a.yaml');
  writeFileSync(file, 'seeds: 1..2\nscript:\n  - wait: 1s\n');
  return [file];
}

test.for(OUTPUTS)('%s refuses to replace a file of another kind, before it does anything', async (line) => {
  const file = join(newFolder(), 'notes.svg');
  writeFileSync(file, 'my notes');
  await expectRefusal([...line.split(' '), file, ...argumentsFor(line)], file);
});

test.for(['junit.xml', 'result.json', 'trace.ndjson'])("report doesn't replace the user's own %s", async (name) => {
  const { folder, file } = makeInput(name);
  await expectRefusal(['report', 'failures/leader-crash', '--out', folder], file);
});

test('a report replaces an earlier one without copies', async () => {
  const folder = newFolder();
  const argv = ['report', 'ZOOKEEPER-4643', '--no-onset', '--client', 'alice', '--out', folder];
  const { code } = await zablab(argv);
  const files = readdirSync(folder);
  expect(files).toEqual(expect.arrayContaining(['client.md', 'maintainers.md', 'scenario.yaml']));

  // An unchanged file would need no copy anyway.
  for (const name of files) if (!/\.(yaml|py|java)$/.test(name)) appendFileSync(join(folder, name), '\n');
  expect(await zablab(argv)).toMatchObject({ code, err: '' });
  expect(readdirSync(folder)).toEqual(files);
});

test('the next grading keeps a copy of only the runs that someone has edited', async () => {
  const [folder, out] = [newFolder(), newFolder()];
  writeFileSync(join(folder, 'vote.ts'), readFileSync('docs/labs/01-who-should-lead/starter.ts'));
  const exports = ['csv', 'moodle', 'junit', 'words', 'gradescope'].flatMap((flag) => [`--${flag}`, join(out, flag)]);
  const grade = async (runs: string): Promise<string[]> => {
    expect((await zablab(['lab', 'grade', folder, '--runs', runs, '--out', out, ...exports])).code).toBe(1);
    return readdirSync(out).filter((name) => name.endsWith('.orig'));
  };
  await grade('1');
  const run = readdirSync(out).find((name) => name.endsWith('.yaml')) ?? '';
  appendFileSync(join(out, run), '# mine\n');
  expect(await grade('2')).toEqual([`${run}.orig`]);
});

test.for([
  ['', 0],
  ['# mine\n', 1],
] as const)('a hunt copies a counterexample only if it was edited, even two resumes ago: %j', ([edit, copies]) => {
  const folder = newFolder();
  const open = () => openHuntFolder(folder, memoryTerminal({ out: '', err: '' }));
  const listFiles = (ending: string) => readdirSync(folder).filter((name) => name.endsWith(ending));
  const json = readSavedHunt('test/kept/hunt-0.7.0');
  open().write(json);
  appendFileSync(join(folder, listFiles('.yaml')[0]!), edit);

  open().write(readSavedHunt(folder));
  open().write({ ...json, found: [] });
  expect([listFiles('.yaml').length, listFiles('.orig').length]).toEqual([0, copies]);
});

test('a wildcard after --junit loses no scenario', async () => {
  const { file } = makeInput('a.yaml');
  await expectRefusal(['run', '--junit', file, makeInput('b.yaml').file], file);
});

test.for([
  ['lab grade --csv', 'vote.ts'],
  ['inspect --out', 'log.1'],
] as const)("%s doesn't overwrite %s in the directory that it reads", async ([line, name]) => {
  const { folder, file } = makeInput(name);
  writeFileSync(file, 'mine');
  writeFileSync(join(folder, 'ann_vote.ts'), '');
  await expectRefusal([...line.split(' '), file, folder], file);
});

test("serve doesn't save over its script, even under another name", async () => {
  const { folder, file } = makeInput('a.yaml');
  linkSync(file, join(folder, 'other'));
  const argv = ['serve', '--port', '0', '--script', file, '--save-script', join(folder, 'other')];
  await expectRefusal(argv, file, 'because this command reads it');
});

test('minimizing in place keeps the original', async () => {
  const { file } = makeInput('a.yaml');
  expect((await zablab(['shrink', file, '--out', file], { interruptAfter: 0 })).err).toContain('a.yaml.orig');
  expect(readFileSync(`${file}.orig`, 'utf8')).toBe(TEXT);
});
