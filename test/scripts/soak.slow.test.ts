// Runs the soak with the project's Vitest configuration, in a project of a few small files.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { readOptions } from '../../scripts/soak/options.ts';
import { newFolder } from '../support/folder.ts';

const RELEASE = "{ tags: ['release'] }";

function makeProject(files: Record<string, string>): string {
  const root = newFolder();
  mkdirSync(join(root, 'test'));
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'));
  symlinkSync(resolve('test/support'), join(root, 'support'));
  writeFileSync(join(root, 'package.json'), '{ "type": "module" }');
  writeFileSync(
    join(root, 'vitest.config.mjs'),
    `import config from ${JSON.stringify(resolve('vitest.config.ts'))};
export default (env) => {
  const { projects, globalSetup, ...test } = config(env).test;
  return { test: { ...test, globals: true, tags: projects[0].test.tags, testTimeout: 0 } };
};`,
  );

  for (const [name, code] of Object.entries(files)) writeFileSync(join(root, 'test', name), code);
  return root;
}

function soak(cwd: string, ...args: string[]) {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('ZABLAB')));
  const script = resolve('scripts/soak/main.ts');
  const { status, stdout, stderr } = spawnSync(process.execPath, [script, ...args], { cwd, encoding: 'utf8', env });
  return { status, output: stdout + stderr };
}

test(
  'a soak runs only files with further cases, keeps no progress, and prints a command that repeats a failure',
  { tags: ['release'] },
  () => {
    const root = makeProject({
      'example.test.ts': `test('is only an example', ${RELEASE}, () => {});`,
      'helper.ts': "export { repeats, SEED } from '../support/sample.ts';",
      'sampled.test.ts': "import { repeats } from './helper.ts'; test('counts', () => expect(repeats(9, 1)).toBe(9));",
      'unlucky.test.ts': `import { SEED } from './helper.ts'; test('draws', ${RELEASE}, () => expect(SEED).not.toBe(13));`,
    });
    const before = readdirSync(root);

    const { status, output } = soak(root, '--seed', '13');
    expect(status).toBe(1);
    expect(output).toMatch(/Ran 2 of 2 files[^]*FAILED test\/unlucky.test.ts > draws\n[^]*\n1 passed, 1 failed\n/);
    expect(output).toMatch(/ at .*unlucky.test.ts/);
    expect(output).not.toContain('node_modules');
    expect(readdirSync(root)).toEqual(before);

    const repeated = soak(root, .../npm run soak -- (.*)/.exec(output)![1]!.split(' '));
    expect(repeated).toEqual({ status: 1, output: expect.stringMatching(/not to be 13[^]*\n0 passed, 1 failed/) });
    expect(soak(root, '--seed', '14').status).toBe(0);
  },
);

test(
  'a soak that ends on time stops a test that never yields, and keeps the failures so far',
  { tags: ['release'] },
  async () => {
    const root = makeProject({
      'endless.test.ts': `import { writeFileSync } from 'node:fs';
import { SEED } from '../support/sample.ts';
test('fails', () => expect(SEED).toBe(2));
test('leaks an error', () => new Promise((done) => { setTimeout(done, 500); Promise.reject(new Error('a leak')); }));
test('blocks', () => { writeFileSync('pid', String(process.pid)); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0); });`,
    });

    const { status, output } = soak(root, '--minutes', '0.3');
    expect(status).toBe(1);
    expect(output).toMatch(/a leak[^]*Ran 0 of 1 files.*\n(FAILED .*\n){2}.*--seed \d+ test\/endless.test.ts\n/);

    const pid = readFileSync(join(root, 'pid'), 'utf8');
    await expect.poll(() => spawnSync('ps', ['-p', pid]).status).toBe(1);
  },
);

test("a file that can't load fails the soak", () => {
  const root = makeProject({ 'broken.test.ts': "throw new Error('no such thing');" });
  expect(soak(root, 'broken')).toEqual({
    status: 1,
    output: expect.stringMatching(/no such thing[^]*npm run soak -- --seed \d{8} test\/broken.test.ts/),
  });
});

test('-u updates the golden file of a soaked test', { tags: ['release'] }, () => {
  const root = makeProject({ 'a.test.ts': "test('says', () => expect('new').toMatchFileSnapshot('a.txt'));" });
  writeFileSync(join(root, 'test/a.txt'), 'old');

  expect(soak(root, 'a.test', '-u').status).toBe(0);
  expect(readFileSync(join(root, 'test/a.txt'), 'utf8')).toBe('new');
});

test.for([
  ['--minutes soon', '--minutes must be a number'],
  ['--seed june', '--seed must be a whole number'],
  ['--part 2', "Unknown option '--part'"],
  ['nowhere', `No test file's path contains "nowhere"`],
] as const)('%s is refused', ([args, message]) => {
  expect(soak(makeProject({}), ...args.split(' '))).toEqual({ status: 2, output: expect.stringContaining(message) });
});

test('the seed is the date by default, and only a soak without names has a default time', () => {
  const today = Temporal.PlainDate.from('2027-01-09');
  expect(readOptions([], today)).toMatchObject({ seed: 20270109, minutes: 30 });
  expect(readOptions(['swarm'], today)).toMatchObject({ minutes: null });
});

test("a value whose option npm has kept isn't taken for a file's name", () => {
  expect(() => readOptions(['1'], Temporal.PlainDate.from('2027-01-31'))).toThrow('npm needs "--"');
});
