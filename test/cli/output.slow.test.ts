import { chmodSync, lstatSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { EDITABLE_FORMATS, RESULT_FORMATS } from '../../src/cli/io/output-formats.ts';
import {
  openOutput,
  removeEditableOutput,
  removeOutput,
  writeEditableOutput,
  writeOutput,
} from '../../src/cli/io/output.ts';
import { memoryTerminal } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';

const terminal = memoryTerminal({ out: '', err: '' });
const junit = (path: string) => ({ flag: '--junit', path, format: RESULT_FORMATS.junit });
const scenario = (path: string, ...ownTexts: string[]) => ({
  flag: '--out',
  path,
  format: EDITABLE_FORMATS.scenario,
  ownTexts,
});

function folderWith(content: string | Uint8Array) {
  const folder = newFolder();
  writeFileSync(join(folder, 'a'), content);
  const files = (): Record<string, string> =>
    Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
  return { folder, path: join(folder, 'a'), files };
}

test.for(['', '\n', '<?xml version="1.0"?>\n<testsuites', Buffer.from('\uFEFF<testsuite/>', 'utf16le')])(
  'an output replaces an empty file, or one in its format: %#',
  (earlier) => {
    const { path, files } = folderWith(earlier);
    writeOutput(junit(path), 'new');
    expect(files()).toEqual({ a: 'new' });
  },
);

test('a file of another kind is neither replaced nor removed', () => {
  const text = '<?xml version="1.0"?>\n<project/>';
  const { path, files } = folderWith(text);
  expect(() => writeOutput(junit(path), 'new')).toThrow("isn't JUnit XML");
  expect(() => writeEditableOutput(scenario(path), 'new', terminal)).toThrow("isn't a scenario");
  removeOutput(junit(path));
  removeEditableOutput(scenario(path), terminal);
  expect(files()).toEqual({ a: text });
});

test("a scenario is copied first, unless it's unchanged or the command's own", () => {
  const { path, files } = folderWith('script: 1');
  writeEditableOutput(scenario(path), 'script: 1', terminal);
  writeEditableOutput(scenario(path), 'script: 2', terminal);
  writeEditableOutput(scenario(path, 'script: 2'), 'script: 3', terminal);
  removeEditableOutput(scenario(path, 'script: 2'), terminal);
  expect(files()).toEqual({ 'a.orig': 'script: 1', 'a.2.orig': 'script: 3' });
});

test('the earlier file stays until the new one is whole', () => {
  const { path, files } = folderWith('<testsuites/>');
  const stream = openOutput(junit(path));
  stream.write('new');
  expect(files()['a']).toBe('<testsuites/>');
  stream.close();
  expect(files()).toEqual({ a: 'new' });
});

test('the error for a link into a missing directory names that directory', () => {
  const link = join(newFolder(), 'link');
  symlinkSync(join('missing', 'a'), link);
  expect(() => writeOutput(junit(link), 'new')).toThrow(/missing\/\.'\)/);
});

test('symbolic links, permissions, and devices survive', () => {
  const { folder, path, files } = folderWith('');
  chmodSync(path, 0o660);
  for (const target of ['a', 'b', '/dev/null']) {
    const link = join(newFolder(), 'link');
    symlinkSync(target.startsWith('/') ? target : join(folder, target), link);
    writeOutput(junit(link), 'new');
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
  }
  expect(files()).toEqual({ a: 'new', b: 'new' });
  expect(statSync(path).mode & 0o777).toBe(0o660);
});
