// Follows each page of the manual from top to bottom, as a reader would: in a project from `npm init -y` that has the packed package.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { newFolder } from '../support/folder.ts';
import { deadLinks } from '../tidy/pages.ts';
import { blocksOf, commandsOf, isAsShown, listInstalledPackages, PAGES } from './blocks.ts';
import { unpackPackage } from '../support/package.ts';

let root = '';
let manifest = '';

beforeAll(() => {
  root = unpackPackage(newFolder());
  const empty = newFolder();
  execFileSync('npm', ['init', '-y'], { cwd: empty });
  manifest = readFileSync(join(empty, 'package.json'), 'utf8');
});

/** Makes a project with Zablab and the given packages, which are linked from this checkout so that the test needs no registry. */
function createProject(packages: readonly string[]): string {
  const project = newFolder();
  const modules = join(project, 'node_modules');
  mkdirSync(join(modules, '.bin'), { recursive: true });
  writeFileSync(join(project, 'package.json'), manifest);
  symlinkSync(root, join(modules, 'zablab'));
  symlinkSync(join(root, 'src/cli/zablab.mjs'), join(modules, '.bin/zablab'));
  for (const name of packages) symlinkSync(resolve('node_modules', name), join(modules, name));
  // Beside the other test files, an example can exceed Vitest's default limit of 5 s.
  const vitest = `#!/bin/sh\nexec '${join(modules, 'vitest/vitest.mjs')}' "$@" --testTimeout=120000\n`;
  writeFileSync(join(modules, '.bin/vitest'), vitest, { mode: 0o755 });
  // The real npx would look for a missing command in the registry.
  writeFileSync(join(modules, '.bin/npx'), '#!/bin/sh\nexec "$(dirname "$0")/$@"\n', { mode: 0o755 });
  return project;
}

test('every link in the package leads to a file and a heading in the package', () => {
  const pages = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.md'));
  expect(pages).toEqual(expect.arrayContaining([...PAGES, 'CHANGELOG.md']));
  expect(pages.flatMap((path) => deadLinks(join(root, path), readFileSync(join(root, path), 'utf8')))).toEqual([]);
});

const WITH_COMMANDS = PAGES.filter((page) => blocksOf(page).some(({ language }) => language === 'console'));

test.for(WITH_COMMANDS)('the commands in %s print what the page shows', (page) => {
  const cwd = createProject(listInstalledPackages(page));
  const env = { PATH: join(cwd, 'node_modules', '.bin') + delimiter + process.env['PATH'], HOME: cwd, NO_COLOR: '1' };
  for (const { language, code, file } of blocksOf(page)) {
    if (file !== null) {
      mkdirSync(dirname(join(cwd, file)), { recursive: true });
      writeFileSync(join(cwd, file), code);
    }
    for (const { command, shown } of language === 'console' ? commandsOf(code) : []) {
      const { stdout, status } = spawnSync('bash', ['-c', `exec 2>&1\n${command}`], { cwd, env, encoding: 'utf8', timeout: 240_000 });
      if (!shown.includes('Warning')) expect.soft(stdout, command).not.toMatch(/^Warning: /m);
      // A command that's shown without output has to succeed.
      const isRight = shown === '' ? status === 0 : isAsShown(shown, stdout);
      expect.soft(isRight, `$ ${command}\nThe page shows:\n${shown}\nBut it exited with ${status} and printed:\n${stdout}`).toBe(true);
    }
  }
});
