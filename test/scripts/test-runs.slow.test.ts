// Runs `test:all` and `test:related` in a tiny repository.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { newFolder } from '../support/folder.ts';

const urlOf = (path: string): string => pathToFileURL(resolve(path)).href;

const CONFIG = `import { ProgressReporter } from ${JSON.stringify(resolve('test/support/progress-reporter.ts'))};
const file = process.env.ZABLAB_PROGRESS_FILE;
export default ({ mode }) => ({
  test: { exclude: mode === 'quick' ? ['**/*.slow.*', 'node_modules'] : ['node_modules'], reporters: ['dot', ...(file ? [new ProgressReporter(file)] : [])] },
});
`;

/** Each test logs its name, and whether it's in a full run. It fails if the folder has a file NAME.log. */
const testText = (name: string): string => `import { appendFileSync, existsSync } from 'node:fs';
import { expect, test } from 'vitest';
test('${name}', () => {
  appendFileSync('ran.log', '${name}' + (process.env.ZABLAB_ALL_SEEDS ? '+ ' : ' '));
  expect(existsSync('${name}.log')).toBe(false);
});
`;

function makeRepository() {
  const cwd = newFolder();
  const write = (path: string, text = '') => writeFileSync(join(cwd, path), text);
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(ZABLAB|VITEST|GIT)/.test(name)));

  mkdirSync(join(cwd, 'test/support'), { recursive: true });
  symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'));
  write('.gitignore', 'node_modules\ntest-results\n*.log\n');
  write('vitest.config.mts', CONFIG);
  write('test/support/durations.json', '{}');
  write('test/quick.test.ts', testText('quick'));
  write('test/long.slow.test.ts', testText('long'));
  spawnSync(
    'sh',
    ['-c', 'git init -b main && git add . && git -c user.name=t -c user.email=t@example.org commit -m t'],
    { cwd, env },
  );

  const run = (script: string, ...given: string[]) => {
    write('ran.log');
    const args = [
      '--import',
      urlOf('test/support/use-typescript.mjs'),
      resolve(`scripts/test-runs/${script}.ts`),
      ...given,
    ];

    const { status, stdout } = spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' });
    const ran = readFileSync(join(cwd, 'ran.log'), 'utf8').match(/\S+/g) ?? [];
    return { status, ran: ran.toSorted(), last: stdout.trimEnd().split('\n').at(-1) };
  };

  return { cwd, write, run };
}

test('test:all repeats only what has not passed, until something changes', () => {
  const { cwd, write, run } = makeRepository();

  write('long.log');
  expect(run('all')).toEqual({
    status: 1,
    ran: ['long+', 'quick+'],
    last: expect.stringContaining('1 of 2 files have passed'),
  });

  rmSync(join(cwd, 'long.log'));
  expect(run('all')).toEqual({ status: 0, ran: ['long+'], last: expect.stringContaining('All 2 files have passed') });
  expect(run('all')).toMatchObject({ status: 0, ran: [] });

  write('new-source.ts');
  expect(run('all')).toEqual({
    status: 0,
    ran: ['long+', 'quick+'],
    last: expect.stringContaining('with your uncommitted changes'),
  });
});

test('test:all counts neither a file that lacked a tool, nor a part during which the project changed', () => {
  const { cwd, write, run } = makeRepository();
  write('test/long.slow.test.ts', `${testText('long')}\ntest.skip('not run: java (install a JDK)', () => {});`);
  write('test/quick.test.ts', `${testText('quick')}\nif (existsSync('edits.log')) appendFileSync('edited.ts', '');`);

  write('edits.log');
  expect(run('all')).toMatchObject({ status: 1, last: expect.stringContaining("results don't count") });

  for (const file of ['edits.log', 'edited.ts']) rmSync(join(cwd, file));
  expect(run('all')).toEqual({
    status: 0,
    ran: ['long+', 'quick+'],
    last: expect.stringContaining('1 of 2 files have passed'),
  });

  expect(run('all').ran).toEqual(['long+']);
});

test('test:related runs a long file only if a change concerns it, and says what it left out', () => {
  const { write, run } = makeRepository();
  expect(run('related')).toEqual({
    status: 0,
    ran: ['quick'],
    last: expect.stringContaining('Left out 1 of the 1 long files (100%'),
  });

  write('test/long.slow.test.ts', `${testText('long')}\n`);
  write('long.log');
  expect(run('related')).toEqual({
    status: 1,
    ran: ['long', 'quick'],
    last: expect.stringContaining('Left out 0 of the 1'),
  });
});

test.for([
  ['all', '--help', 0],
  ['all', 'no-such-name', 2],
  ['related', '--help', 0],
  ['related', 'no-such-branch', 2],
] as const)('test:%s %s runs nothing', ([script, argument, status]) => {
  expect(makeRepository().run(script, argument)).toMatchObject({ status, ran: [] });
});
