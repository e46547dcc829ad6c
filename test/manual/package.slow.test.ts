// Follows the manual from its first page to its last, as a reader would: in one project from `npm init -y` that has the
// packed package.

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { EXIT_CODE } from '../../src/cli/io/exit-code.ts';
import { skipPacking } from '../lab/skip-packing.ts';
import { newFolder } from '../support/folder.ts';
import { unpackPackage } from '../support/package.ts';
import { IS_SOAK } from '../support/sample.ts';
import { deadLinks } from '../tidy/pages.ts';
import { blocksOf, commandsOf, isAsShown, listInstalledPackages, PAGES, type Block } from './blocks.ts';

let root = '';
let project = '';

beforeAll(() => {
  root = unpackPackage(newFolder());
  project = newFolder();
  execFileSync('npm', ['init', '-y'], { cwd: project });
  installZablab();
});

function installZablab(): void {
  const modules = join(project, 'node_modules');
  mkdirSync(join(modules, '.bin'), { recursive: true });
  symlinkSync(root, join(modules, 'zablab'));
  symlinkSync(join(root, 'src/cli/zablab.mjs'), join(modules, '.bin/zablab'));

  // Beside the other test files, an example can exceed Vitest's default limit of 5 s.
  const vitest = `#!/bin/sh\nexec '${join(modules, 'vitest/vitest.mjs')}' "$@" --testTimeout=120000\n`;
  writeFileSync(join(modules, '.bin/vitest'), vitest, { mode: 0o755 });

  // The real npx would look for a missing command in the registry.
  const npx = '#!/bin/sh\nexport npm_lifecycle_event=npx npm_lifecycle_script="$1"\nexec "$(dirname "$0")/$@"\n';
  writeFileSync(join(modules, '.bin/npx'), npx, { mode: 0o755 });
}

/** Links a package from this checkout, so that the test needs no registry. */
function install(name: string): void {
  const link = join(project, 'node_modules', name);
  if (!existsSync(link)) symlinkSync(resolve('node_modules', name), link);
}

test('every link in the package leads to a file and a heading in the package', () => {
  const pages = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.md'));
  expect(pages).toEqual(expect.arrayContaining([...PAGES, 'CHANGELOG.md']));
  expect(pages.flatMap((path) => deadLinks(join(root, path), readFileSync(join(root, path), 'utf8')))).toEqual([]);
});

test("a site that an instructor publishes has Zablab's license and notice", () => {
  const site = join(newFolder(), 'site');
  execFileSync(process.execPath, [join(root, 'src/cli/zablab.mjs'), 'page', '--out', site]);
  for (const name of ['LICENSE', 'NOTICE']) {
    expect(readFileSync(join(site, name), 'utf8')).toBe(readFileSync(name, 'utf8'));
  }
});

test('a suggested command starts with npx exactly if the real npx ran Zablab', () => {
  const run = (command: string, ...args: string[]) =>
    execFileSync(command, [...args, 'run', 'basics/watch'], { cwd: project, encoding: 'utf8' });
  expect(run('npx', '--offline', 'zablab')).toContain('To rerun: npx zablab run ');
  expect(run(join(project, 'node_modules/.bin/zablab'))).toContain('To rerun: zablab run ');
});

const GUIDES = readFileSync('README.md', 'utf8').split('\n## Manual\n')[1]!;
const CONTENTS = GUIDES + readFileSync('docs/reference.md', 'utf8').replaceAll('](', '](docs/');
const IN_READING_ORDER = PAGES.toSorted((a, b) => CONTENTS.indexOf(`(${a})`) - CONTENTS.indexOf(`(${b})`));

const PAGES_WITH_COMMANDS = IN_READING_ORDER.filter((page) =>
  blocksOf(page).some(({ language }) => language === 'console'),
);

/** Each command starts a process, so CI follows only the pages that a new user reads first. */
const FIRST_PAGES = ['README.md', 'docs/installation.md', 'docs/tutorial.md'];
const LATER_PAGES = PAGES_WITH_COMMANDS.filter((page) => !FIRST_PAGES.includes(page));

function saveFile({ code, file }: Block): void {
  if (file === null) return;
  mkdirSync(dirname(join(project, file)), { recursive: true });
  writeFileSync(join(project, file), code);
}

function followPage(page: string): void {
  // No later command uses the copy of Zablab that `lab start` packs, and reduced-copy.slow.test.ts tests it in CI.
  if (!IS_SOAK) skipPacking();

  // The earlier pages' tests may have been skipped, but their files could get in this page's way.
  const earlier = IN_READING_ORDER.slice(0, IN_READING_ORDER.indexOf(page));
  earlier.flatMap(blocksOf).forEach(saveFile);
  [...earlier, page].flatMap(listInstalledPackages).forEach(install);

  const cwd = project;
  const env = { PATH: join(cwd, 'node_modules', '.bin') + delimiter + process.env['PATH'], HOME: cwd, NO_COLOR: '1' };
  for (const block of blocksOf(page)) {
    const { language, code } = block;
    saveFile(block);
    for (const { command, shown } of language === 'console' ? commandsOf(code) : []) {
      const { stdout, status } = spawnSync('bash', ['-c', `exec 2>&1\n${command}`], {
        cwd,
        env,
        encoding: 'utf8',
        timeout: 240_000,
      });

      expect.soft(status, `${command} had an internal error:\n${stdout}`).not.toBe(EXIT_CODE.bug);
      if (!shown.includes('Warning')) expect.soft(stdout, command).not.toMatch(/^Warning: /m);

      // A command that's shown without output has to succeed.
      const isRight = shown === '' ? status === 0 : isAsShown(shown, stdout);
      expect
        .soft(isRight, `$ ${command}\nThe page shows:\n${shown}\nBut it exited with ${status} and printed:\n${stdout}`)
        .toBe(true);
    }
  }
}

test.for(FIRST_PAGES)('the commands in %s print what the page shows', followPage);
test.for(LATER_PAGES)('the commands in the further page %s print what it shows', { tags: ['release'] }, followPage);
