// What the project's Vitest configuration prints, in a project of two small files.

import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { newFolder } from './folder.ts';

const PASSING = `test('adds', () => console.log('chatter'));
describe.skip('not run: java (install a JDK)', () => test('runs', () => {}));`;
const FAILING = `test('subtracts', () => { console.log('a clue'); expect(2 - 1).toBe(3); });
test('divides', () => {});`;

function outputOf(mode: string, files: Record<string, string>): string {
  const root = newFolder();
  mkdirSync(join(root, 'test'));
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'));
  writeFileSync(join(root, 'package.json'), '{ "type": "module" }');
  writeFileSync(
    join(root, 'vitest.config.mjs'),
    `import config from ${JSON.stringify(resolve('vitest.config.ts'))};
export default (env) => {
  const { projects, reporters, tagsFilter } = config(env).test;
  return { test: { globals: true, tags: projects[0].test.tags, reporters, tagsFilter } };
};`,
  );

  for (const [name, code] of Object.entries(files)) writeFileSync(join(root, 'test', name), code);

  const words = [resolve('node_modules/vitest/vitest.mjs'), 'run', '--mode', mode];
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('ZABLAB'));
  const env = { ...Object.fromEntries(inherited), NO_COLOR: '1' };
  const { stdout, stderr } = spawnSync(process.execPath, words, { cwd: root, encoding: 'utf8', env });
  return stdout + stderr;
}

test('the quick tier shows a failure with its logs, what was skipped, and nothing of a passing test', () => {
  const output = outputOf('quick', { 'good.test.js': PASSING, 'bad.test.js': FAILING });
  for (const shown of [
    'bad.test.js > subtracts',
    'a clue',
    'expected 1 to be 3',
    'not run: java',
    'Left out of this run',
  ]) {
    expect(output).toContain(shown);
  }
  expect(output).not.toMatch(/good\.test|chatter|✓/);
});

const TAGGED = {
  'good.test.js': "test('adds', () => {}); test.for([1, 2])('multiplies by %i', { tags: ['release'] }, () => {});",
};

test('the tiers skip and count the tests with the tag "release"', () => {
  const output = outputOf('slow', TAGGED);
  expect(output).toContain('Skipped for their tag "release": 2 ');
  expect(output).toContain('1 passed, 0 failed, 2 skipped\n');
});

test('the mode "release" runs only the tests with that tag', () => {
  const output = outputOf('release', TAGGED);
  expect(output).not.toContain('Skipped');
  expect(output).toContain('\n2 passed, 0 failed\n');
});

test('a run names its ten slowest tests, slowest first', { tags: ['release'] }, () => {
  const waits =
    "test.for([...Array(11).fill(0), 2100])('waits %i ms', (ms) => new Promise((done) => setTimeout(done, ms)));";
  const output = outputOf('slow', { 'waits.test.js': waits });
  expect(output).toMatch(
    /Slowest tests:\n +\d+\.\d s {2}test\/waits.test.js > waits 2100 ms\n(.* waits 0 ms\n){9}Left out/,
  );
});

test('the long tiers name each file as it ends', () => {
  expect(outputOf('slow,browser,real', { 'good.test.js': PASSING })).toContain('✓ test/good.test.js');
});
