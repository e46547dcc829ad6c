// Minimizing on threads, which only the built command has.

import { once } from 'node:events';
import { cpSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { HuntJson } from '../../../src/cli/hunt/json.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { startNode } from '../../support/node-process.ts';
import { IS_SOAK, repeats, sampleOf } from '../../support/sample.ts';

async function hunt(flags: readonly string[], interruptAt?: string): Promise<{ out: string; err: string }> {
  const child = startNode(['src/cli/zablab.mjs', 'hunt', ...flags]);
  const printed = { out: '', err: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => (printed.out += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    printed.err += text;
    if (interruptAt !== undefined && text.includes(interruptAt)) child.kill('SIGINT');
  });

  await once(child, 'close');
  return printed;
}

const HUNTS_OF_TWO_BUGS = [
  '--bug commit-with-minority --bug ephemerals-not-deleted --seeds 1..8',
  '--bug commit-with-minority --bug ZOOKEEPER-2845 --strategy mixed --seeds 1..18',
];

test.for(sampleOf(HUNTS_OF_TWO_BUGS, 1))(
  'two threads minimize to the same counterexamples as one: %s',
  { tags: ['release'] },
  async (line) => {
    const flags = `${line} --keep-going --json`.split(' ');
    const searched = newFolder();
    await zablab(['hunt', ...flags, '--jobs', '1', '--no-shrink', '--out', searched]);
    const resumeCopy = (jobs: string): string[] => {
      const folder = newFolder();
      cpSync(searched, folder, { recursive: true });
      return [...flags, '--jobs', jobs, '--resume', '--out', folder];
    };

    const foundIn = ({ out }: { out: string }) => (JSON.parse(out) as HuntJson).found;

    const one = foundIn(await zablab(['hunt', ...resumeCopy('1')]));
    const two = foundIn(await hunt(resumeCopy('2')));
    expect(two.map(({ shrunk }) => shrunk)).toEqual([true, true]);
    expect(two).toEqual(one);
  },
);

test("Ctrl-C while a release's runs are minimized keeps every bug", { tags: ['release'] }, async () => {
  const { out, err } = await hunt(
    ['--preset', '3.6.2', '--runs', '3', '--jobs', '2', '--level', 'detail'],
    'Minimizing',
  );
  expect(out.match(/^ {2}Cause: /gm)).toHaveLength(Number(/^Minimizing (\d) failing runs/.exec(err)![1]));
  expect(out).toContain("isn't minimized");
});

/** Returns the headings of the harms, each with its bugs. */
const harmsIn = (text: string): string[] => [...text.matchAll(/^A .*:\n(?: {2}.*\n)+/gm)].map(([group]) => group);

test(
  "a release's bugs are listed once, and their harm is the same whether or not their runs are minimized",
  { tags: ['release'] },
  async () => {
    const flags = `--preset 3.9.5 --runs ${repeats(11, 2)} --strategy quorums --jobs 1`.split(' ');
    const { out, err } = await zablab(['hunt', ...flags]);
    expect(err).toMatch(/^(Checking whether .*\n\n)?$/);
    expect(out).toMatch(/^Found [^]*\n {2}zablab explain \S+\n/);
    expect(harmsIn(out).length).toBeGreaterThan(0);
    if (IS_SOAK) expect(harmsIn((await zablab(['hunt', ...flags, '--out', newFolder()])).out)).toEqual(harmsIn(out));
  },
);
