import { chmodSync, lstatSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { OUTPUT_FORMATS } from '../../src/cli/io/output-formats.ts';
import { openOutput, removeOutput, writeOutput } from '../../src/cli/io/output.ts';
import { memoryTerminal } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';

const terminal = memoryTerminal({ out: '', err: '' });
const OWN_JUNIT = '<?xml version="1.0"?>\n<testsuites name="zablab"';
const junit = (path: string) => ({ flag: '--junit', path, format: OUTPUT_FORMATS.junit });
const scenario = (path: string, ...ownTexts: string[]) => ({
  flag: '--out',
  path,
  format: OUTPUT_FORMATS.scenario,
  ownTexts,
});

function folderWith(content: string | Uint8Array) {
  const folder = newFolder();
  writeFileSync(join(folder, 'a'), content);
  const files = (): Record<string, string> =>
    Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
  return { folder, path: join(folder, 'a'), files };
}

test.for(['', '\n', OWN_JUNIT, Buffer.from(`\uFEFF${OWN_JUNIT}`, 'utf16le')])(
  'an output replaces an empty file, or one with its own header: %#',
  (earlier) => {
    const { path, files } = folderWith(earlier);
    writeOutput(junit(path), 'new', terminal);
    expect(files()).toEqual({ a: 'new' });
  },
);

test('a file of another kind is neither replaced nor removed', () => {
  const text = '<?xml version="1.0"?>\n<project/>';
  const { path, files } = folderWith(text);
  expect(() => writeOutput(junit(path), 'new', terminal)).toThrow("isn't JUnit XML");
  expect(() => writeOutput(scenario(path), 'new', terminal)).toThrow("isn't a scenario");
  removeOutput(junit(path), terminal);
  removeOutput(scenario(path), terminal);
  expect(files()).toEqual({ a: text });
});

test("a scenario is copied first, unless it's unchanged or the command's own", () => {
  const { path, files } = folderWith('script: 1');
  writeOutput(scenario(path), 'script: 1', terminal);
  writeOutput(scenario(path), 'script: 2', terminal);
  writeOutput(scenario(path, 'script: 2'), 'script: 3', terminal);
  removeOutput(scenario(path, 'script: 2'), terminal);
  expect(files()).toEqual({ 'a.orig': 'script: 1', 'a.2.orig': 'script: 3' });
});

test.for([
  ['junit', '<testsuites name="pytest"/>', OWN_JUNIT],
  ['experimentCsv', 'student,lab,points,of\n', 'seed,passed,problems,trace hash\n'],
  ['gradesCsv', 'seed,passed,problems,trace hash\n', 'student,lab,points,of\n'],
  ['plot', '<svg width="1"/>', '<svg width="1" data-zablab="plot"></svg>'],
  ['plot', '<svg width="1" data-zablab="onset"></svg>', '<svg width="1" data-zablab="plot"></svg>'],
  ['grade', '{ "name": "ann" }', '{ "lab": "vote", "student": "ann" }'],
] as const)('%s keeps one copy of %j, however often it is written', ([format, theirs, ours]) => {
  const { path, files } = folderWith(theirs);
  const printed = { out: '', err: '' };
  for (const text of [ours, `${ours}\n`]) {
    writeOutput({ flag: '--out', path, format: OUTPUT_FORMATS[format] }, text, memoryTerminal(printed));
  }
  expect(files()).toEqual({ a: expect.stringMatching(/\n$/), 'a.orig': theirs });
  expect(printed.err).toBe(`zablab: kept the original as ${path}.orig\n`);
});

test('the earlier file stays until the new one is whole', () => {
  const { path, files } = folderWith('# Written answers');
  const stream = openOutput({ flag: '--words', path, format: OUTPUT_FORMATS.writtenAnswers });
  stream.write('new');
  expect(files()['a']).toBe('# Written answers');
  stream.close();
  expect(files()).toEqual({ a: 'new' });
});

test('the error for a link into a missing directory names that directory', () => {
  const link = join(newFolder(), 'link');
  symlinkSync(join('missing', 'a'), link);
  expect(() => writeOutput(junit(link), 'new', terminal)).toThrow(/missing\/\.'\)/);
});

test('symbolic links, permissions, and devices survive', () => {
  const { folder, path, files } = folderWith('');
  chmodSync(path, 0o660);
  for (const target of ['a', 'b', '/dev/null']) {
    const link = join(newFolder(), 'link');
    symlinkSync(target.startsWith('/') ? target : join(folder, target), link);
    writeOutput(junit(link), 'new', terminal);
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
  }
  expect(files()).toEqual({ a: 'new', b: 'new' });
  expect(statSync(path).mode & 0o777).toBe(0o660);
});
