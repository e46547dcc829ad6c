// Minimizing on threads, which only the built command has.

import { execFile, spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { HuntJson } from '../../../src/cli/hunt/json.ts';
import { newFolder } from '../../support/folder.ts';

function hunt(flags: readonly string[], interruptAt?: string): Promise<{ out: string; err: string }> {
  return new Promise((resolve) => {
    const child = execFile(process.execPath, ['src/cli/zablab.mjs', 'hunt', ...flags], (_, out, err) => resolve({ out, err }));
    child.stderr?.on('data', (text: string) => {
      if (interruptAt !== undefined && text.includes(interruptAt)) child.kill('SIGINT');
    });
  });
}

test('two threads minimize to the same counterexamples as one', async () => {
  const flags = '--bug commit-with-minority --bug ZOOKEEPER-2845 --keep-going --strategy mixed --seeds 1..18 --json'.split(' ');
  const searched = newFolder();
  await hunt([...flags, '--jobs', '1', '--no-shrink', '--out', searched]);
  const minimize = async (jobs: string) => {
    const folder = newFolder();
    cpSync(searched, folder, { recursive: true });
    return (JSON.parse((await hunt([...flags, '--jobs', jobs, '--resume', '--out', folder])).out) as HuntJson).found;
  };
  const [one, two] = await Promise.all([minimize('1'), minimize('2')]);
  expect(two.map(({ shrunk }) => shrunk)).toEqual([true, true]);
  expect(two).toEqual(one);
});

test("a release's hunt gives a command before it minimizes, and Ctrl-C then keeps every bug", async () => {
  const { out, err } = await hunt(['--preset', '3.6.2', '--runs', '3', '--jobs', '2', '--level', 'detail'], 'Minimizing');
  expect(err).toMatch(/\n {2}zablab explain \S+\nMinimizing \d failing runs/);
  expect(out).toContain(/Found \d of/.exec(err)![0]);
  expect(out).toContain("isn't minimized");
});

/** Returns the heading that each bug is listed under. */
function harmsIn(text: string): Record<string, string> {
  const groups = [...text.matchAll(/^(A .*):\n((?: {2}.*\n)+)/gm)];
  return Object.fromEntries(
    groups.flatMap(([, harm, bugs]) =>
      bugs!
        .replaceAll(/: .*|\([^)\n]*\)?|[\w ]*\)/g, '')
        .match(/[\w-]+/g)!
        .map((bug) => [bug, harm!]),
    ),
  );
}

test("a release's bugs are listed once, and their harm is the same whether or not their runs are minimized", async () => {
  const flags = '--preset 3.9.5 --runs 11 --strategy quorums --jobs 1'.split(' ');
  const { stdout } = spawnSync('sh', ['-c', '"$@" 2>&1', 'sh', process.execPath, 'src/cli/zablab.mjs', 'hunt', ...flags], {
    encoding: 'utf8',
  });
  expect(stdout.match(/^Found /gm)).toHaveLength(1);
  expect(stdout).toMatch(/Checking whether \d broken rule[^]*More runs showed worse harm[^]*\n {2}zablab explain \S+\n/);
  const saved = await hunt([...flags, '--out', newFolder()]);
  expect(saved.err).toContain('Minimizing');
  expect(Object.keys(harmsIn(saved.out)).length).toBeGreaterThan(1);
  expect(harmsIn(stdout.slice(stdout.indexOf('final ranking')))).toEqual(harmsIn(saved.out));
});
