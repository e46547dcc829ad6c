// Checks every `zablab` command in the manual, including those that no test can run.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLink } from '../../src/cli/io/link.ts';
import { zablab } from '../support/command-line.ts';
import { SHIPPED, SHIPPED_EXPERIMENTS } from '../support/shipped-scenarios.ts';
import { commandsOf, isAsShown, PAGES } from './blocks.ts';

const COMMANDS = PAGES.flatMap((page) =>
  [...readFileSync(page, 'utf8').matchAll(/(?:npx |`)zablab ((?:lab )?[a-z]+)((?:\\\n|'[^'\n]*'|[^\n`|&;#'])*)/g)].map(
    ([, name = '', rest = '']) => ({ page, name, words: rest.match(/'[^']*'|[^\s']+/g) ?? [] }),
  ),
);

test('every command and option in the manual exists', async () => {
  expect(COMMANDS.length).toBeGreaterThan(50);
  const unknown: string[] = [];
  for (const name of new Set(COMMANDS.map((each) => each.name))) {
    const { out } = await zablab([...name.split(' '), '--help']);
    if (!out.includes(`Usage: zablab ${name}`)) unknown.push(name);
    const known: readonly string[] = out.match(/--[\w-]+/g) ?? [];
    for (const { page, words } of COMMANDS.filter((each) => each.name === name)) {
      unknown.push(
        ...words
          .filter((word) => word.startsWith('--') && !known.includes(word))
          .map((word) => `${page}: ${name} ${word}`),
      );
    }
  }
  expect(unknown).toEqual([]);
});

test('every built-in scenario that a command names exists', () => {
  const shipped = [...SHIPPED, ...SHIPPED_EXPERIMENTS].map(([path]) => path.replace(/^scenarios\/|\.yaml$/g, ''));
  const folders = new Set(shipped.map((name) => name.split('/')[0]));
  const named = COMMANDS.flatMap(({ words }) => words.map((word) => word.replace(/^scenarios\/|\.yaml$/g, ''))).filter(
    (word) => /^[\w-]+\/[\w-]+$/.test(word) && folders.has(word.split('/')[0]),
  );
  expect(named.length).toBeGreaterThan(5);
  expect(named.filter((name) => !shipped.includes(name))).toEqual([]);
});

test('every link to a run is intact', async () => {
  const links = COMMANDS.flatMap(({ words }) => words.filter((word) => /^'http.*#/.test(word)));
  expect(links.length).toBeGreaterThan(0);
  for (const link of links) expect(await readLink(link.slice(1, -1)), link).toMatchObject({ isChanged: false });
});

test('shown output has to match line by line, except where it has an ellipsis', () => {
  const [{ command, shown } = { command: '', shown: '' }] = commandsOf(
    '$ run \\\n  it\nfirst (1)\n…\ntook … s\n$ next\n',
  );
  expect(command).toBe('run \\\n  it');
  expect(['first (1)\ntook 2 s', 'first (1)\na\nb\ntook 0.5 s\n'].map((output) => isAsShown(shown, output))).toEqual([
    true,
    true,
  ]);

  const wrong = ['first 1\ntook 2 s', 'zero\nfirst (1)\ntook 2 s', 'first (1)\ntook 2 s\nmore', 'first (1)'];
  expect(wrong.filter((output) => isAsShown(shown, output))).toEqual([]);
});
