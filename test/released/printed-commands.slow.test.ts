// A command that a release printed for repeating a run keeps its meaning.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { VERSION } from '../../src/base/version.ts';
import { HUNT_STRATEGIES } from '../../src/search/strategies/strategy.ts';
import { memoryTerminal, zablab, runInTerminal } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { summarizeSeed } from './strategy-seeds.ts';

const PINNED: ReturnType<typeof summarizeSeed>[] = ['0.8.0', '0.10.0', '0.11.0'].flatMap((version) =>
  JSON.parse(readFileSync(`test/kept/strategy-seeds-${version}.json`, 'utf8')),
);

/** A correction changed these seeds' runs, so they're checked with the model of the version that pinned them. */
const CORRECTED: Readonly<Record<string, string>> = { 'lasting 7': '0.10.0', 'members 1001': '0.8.0' };

const hunt = (line: string, ...more: string[]) =>
  zablab(['hunt', '--no-shrink', '--jobs', '1', ...line.split(' '), ...more]);
const savedIn = (folder: string) => JSON.parse(readFileSync(join(folder, 'hunt.json'), 'utf8'));

test.for(HUNT_STRATEGIES)('%s gives its pinned seeds the same runs', (name) => {
  const pinned = PINNED.filter(({ strategy }) => strategy === name);
  expect(pinned).not.toEqual([]);
  expect(pinned.map(({ seed }) => summarizeSeed(name, seed, CORRECTED[`${name} ${seed}`]))).toEqual(pinned);
});

test("a command from 0.7.0 still finds and saves its bug, unless it's given another strategy", async () => {
  const out = newFolder();
  expect(await hunt('--bug ZOOKEEPER-4537 --seed 46 --out', out)).toMatchObject({
    code: 1,
    err: expect.stringContaining('--strategy full'),
  });

  expect(savedIn(out)).toMatchObject({ strategy: 'full', found: [{ seed: 46 }] });
  expect(readdirSync(out)).toContain(savedIn(out).found[0].repro);

  expect(await hunt('--bug ZOOKEEPER-4537 --seed 46 --strategy varied')).toMatchObject({ code: 0 });
});

test('a seed that passes with both strategies is reported and saved as one run of the default', async () => {
  const out = newFolder();
  expect(await hunt('--seed 46 --out', out)).toMatchObject({ code: 0, err: '' });
  expect(savedIn(out)).toMatchObject({ strategy: 'thorough', runs: 1 });
});

test("Ctrl-C during a seed's second strategy isn't a pass", async () => {
  const out = newFolder();
  // The first strategy's hunt is saved as complete when it ends.
  const breathe = async () => readdirSync(out).includes('hunt.json') && savedIn(out).complete;
  const terminal = { ...memoryTerminal({ out: '', err: '' }), breathe };
  expect(await runInTerminal(['hunt', '--seed', '46', '--jobs', '1', '--out', out], terminal)).toBe(130);
});

test('the command that repeats a finding names the default strategy too', async () => {
  expect((await hunt('--bug ack-before-fsync --runs 6')).out).toContain('--strategy thorough --seed 1 ');
});

test("a default hunt that can't be merged with one of 0.7.0 gets both versions, and a fix that works", async () => {
  const [usual, full] = [newFolder(), newFolder()];
  await hunt('--bug ack-before-fsync --runs 2 --out', usual);
  const { err } = await zablab(['hunt', '--merge', 'test/kept/hunt-0.7.0', usual]);
  for (const part of ['version 0.7.0', `version ${VERSION}`, `${usual} with --strategy full`]) {
    expect(err).toContain(part);
  }

  await hunt('--bug ack-before-fsync --runs 2 --strategy full --out', full);
  expect(await zablab(['hunt', '--merge', 'test/kept/hunt-0.7.0', full])).toMatchObject({ code: 1, err: '' });
});
