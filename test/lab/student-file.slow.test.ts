// A scenario that names a student's file runs that file as it is now, and calls the code by its functions' names.

import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { modificationFingerprint } from '../../src/cli/io/file-changes.ts';
import { readScenarioOrExperiment } from '../../src/cli/io/scenario-input.ts';
import { embedStudentCode } from '../../src/lab/embed-code.ts';
import { readProgramFiles } from '../../src/scenario/programs/embed.ts';
import { memoryTerminal, zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { skipPacking } from './skip-packing.ts';
import { solutionOf } from './solutions.ts';

const CORRECT = solutionOf('vote');
const NO_QUORUM = solutionOf('vote', [['> voters.length / 2', '> voters.length']]);
const SCRIPT = 'studentFile: ../vote.ts\nscript: [{ until: all serving, within: 1s }]\n';

/** Returns the paths of a scenario in `runs`, and of the file that it names. */
function makeLabFolder(
  text: string,
  source: string | Uint8Array | null,
  name = 'vote.ts',
): { scenario: string; file: string } {
  const folder = newFolder();
  const [scenario, file] = [join(folder, 'runs', 'a.yaml'), join(folder, name)];
  mkdirSync(join(folder, 'runs'));
  writeFileSync(scenario, text);
  if (source !== null) writeFileSync(file, source);
  return { scenario, file };
}

const readText = async (scenario: string): Promise<string> =>
  (await readScenarioOrExperiment(scenario, memoryTerminal({ out: '', err: '' }))).text;

test("lab 4's starter fails its first public scenario", async () => {
  skipPacking();
  const folder = newFolder();
  await zablab(['lab', 'start', 'lock', folder]);

  const { code, out, err } = await zablab(['run', join(folder, 'public-1-one-at-a-time.yaml'), '--quiet']);
  expect([code, err]).toEqual([1, `Running your ${join(folder, 'lock.ts')} as it is now.\n`]);
  expect(out).toContain('bob acquired the lock');
  expect(out).not.toContain('saved in the scenario');
});

test('a saved run uses the named file, and its own code once that file is gone', async () => {
  const { scenario, file } = makeLabFolder(embedStudentCode(SCRIPT, 'a.yaml', { id: 'vote' }, NO_QUORUM), CORRECT);
  const edited = await zablab(['run', scenario]);
  expect([edited.code, edited.out]).toEqual([
    0,
    expect.stringContaining('preset fixed, your voteBeats and containsQuorum'),
  ]);

  expect(edited.out).not.toMatch(/vote@|--bug/);

  rmSync(file);
  const shared = await zablab(['run', scenario, '--quiet']);
  expect([shared.code, shared.err]).toEqual([
    1,
    expect.stringMatching(/^Running the code that is saved .*\(\.\.\/vote\.ts\)/),
  ]);
});

test("the output says when ZooKeeper's code runs instead, and doesn't name a file that a flag overrides", async () => {
  expect((await zablab(['run', makeLabFolder(SCRIPT, null).scenario])).err).toContain("Running ZooKeeper's own code");
  expect(await zablab(['run', makeLabFolder(SCRIPT, NO_QUORUM).scenario, '--bug', 'none'])).toMatchObject({
    code: 0,
    err: '',
  });
});

test.for([
  ['as JSON', '{ "name": "a", "studentFile": "../vote.ts", "script": [{ "until": "all serving", "within": "1s" }] }'],
  ['with ./ in its path', SCRIPT.replace('../', './../')],
])("a scenario that's written %s runs the named file", async ([, text]) => {
  const { code, err } = await zablab(['run', makeLabFolder(text!, NO_QUORUM).scenario]);
  expect([code, err]).toEqual([1, expect.stringMatching(/^Running your .*vote\.ts as it is now\.\n$/)]);
});

test("a run says that the scenario's own bug is off", async () => {
  const { scenario } = makeLabFolder(`mutations: ephemerals-not-deleted\n${SCRIPT}`, CORRECT);
  expect((await zablab(['run', scenario])).err).toContain('own bugs are off: ephemerals-not-deleted.');
});

test('the same file gives the same scenario in any encoding, and that scenario names no file', async () => {
  const windows = `\ufeff${CORRECT.replaceAll('\n', '\r\n')}`;
  const expected = await readText(makeLabFolder(SCRIPT, CORRECT).scenario);
  expect(expected).not.toContain('studentFile');

  for (const source of [windows, Buffer.from(windows, 'utf16le')]) {
    expect(await readText(makeLabFolder(SCRIPT, source).scenario)).toBe(expected);
  }
});

test.for<[problem: string, text: string, source: string | Uint8Array, message: RegExp]>([
  ['a syntax error', SCRIPT, '\n\nconst x = ;', /vote\.ts:3:\d+: syntax error/],
  ['a missing export', SCRIPT, 'export {};', /vote\.ts: this file must export/],
  ['a binary file', SCRIPT, Uint8Array.of(0xc3, 0x28, 0), /vote\.ts: this file isn't valid UTF-8/],
  ['a path into another directory', SCRIPT.replace('../', '../other/'), CORRECT, /a\.yaml:1:\d+: .*such as lock\.ts/],
])('%s is reported where it is', async ([, text, source, message]) => {
  const { code, err } = await zablab(['run', makeLabFolder(text, source).scenario]);
  expect([code, err]).toEqual([2, expect.stringMatching(message)]);
});

test("an instructor's lab runs the student's rule too", async () => {
  const text = 'studentFile: ../commit.ts\nclients: [alice]\nscript: [until: all serving]\n';
  const { scenario } = makeLabFolder(text, 'export const commits = () => true;', 'commit.ts');
  expect((await zablab(['run', scenario])).out).toContain('preset fixed, your commits,');
});

test("an application gets the student's file with its new imports, and keeps the lab's other files", async () => {
  const program = { 'user.ts': "export * from './queue.ts';\n", 'queue.ts': 'export function run() {}\n' };
  const text = `studentFile: ../queue.ts\nclients: [{ name: app, run: run }]\nprogram: ${JSON.stringify(program)}\n`;
  const edited = "export { run } from './extra.ts';\n";
  const { scenario, file } = makeLabFolder(text, edited, 'queue.ts');
  for (const name of ['user.ts', 'extra.ts']) writeFileSync(join(file, '..', name), program['queue.ts']);

  expect(readProgramFiles(await readText(scenario))).toEqual({
    ...program,
    'queue.ts': edited,
    'extra.ts': program['queue.ts'],
  });
});

test("saving the student's file counts as a change of a followed scenario", () => {
  const { scenario, file } = makeLabFolder(SCRIPT, CORRECT);
  const before = modificationFingerprint([scenario]);
  writeFileSync(file, NO_QUORUM);
  expect(modificationFingerprint([scenario])).not.toBe(before);
});

test("an explanation names the student's function, and no bug", async () => {
  const text = `studentFile: ../order.ts\n${readFileSync('docs/labs/02-in-which-order/public-1-new-epoch-old-log.yaml', 'utf8')}`;
  const { scenario } = makeLabFolder(text, readFileSync('docs/labs/02-in-which-order/starter.ts'), 'order.ts');

  const { out } = await zablab(['explain', scenario, '--level', 'detail']);
  expect(out).toMatch(/acts on your newLeaderPlan[^]*Your newLeaderPlan: [^]*ZooKeeper's: /);
  expect(out).not.toMatch(/\b(bug|fix)\b|order@/i);
});

test('--language is ignored with a warning, except by the "log" lab', async () => {
  const { code, err } = await zablab(['lab', 'start', 'vote', join(newFolder(), 'mine'), '--language', 'go']);
  expect([code, err]).toEqual([0, expect.stringContaining('only the "log" lab takes it. Your file is vote.ts.')]);
});
