// The commands that a report suggests must work in a folder where earlier ones have run.

import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import type { HuntJson } from '../../../src/cli/hunt/json.ts';
import { confirmLines, missAdviceLines } from '../../../src/cli/hunt/scope.ts';
import { APPLICATION_STRATEGY } from '../../../src/search/strategies/strategy.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { runNode } from '../../support/node-process.ts';

test('the suggested flags continue a saved hunt with new seeds, again and again', { tags: ['release'] }, () => {
  const cwd = newFolder();
  const argv = [resolve('src/cli/zablab.mjs'), ...'hunt --bug commit-with-minority --no-shrink --jobs 1'.split(' ')];
  const hunt = (flags: string) => runNode([...argv, ...flags.split(' ')], { cwd }).stdout;
  const more = /add `(--seeds .*)`/.exec(hunt('--out found').replaceAll('\n  ', ' '))![1];
  expect(hunt(`--out found ${more}`)).toContain('Saved to found-2');
  expect(hunt('--runs 400')).toContain('--out found-3');
});

test("a hunt of a bug's scenario doesn't suggest a sweep", async () => {
  const { out, err } = await zablab(['hunt', 'ZOOKEEPER-2845', '--runs', '1', '--jobs', '1', '--no-shrink']);
  expect(err).toContain('ignores "script"');
  expect(out + err).not.toContain('--sweep');
});

test('a resumed hunt says when it runs nothing new, and why', async () => {
  const resume = async (out: string, flags: string) =>
    (await zablab(['hunt', ...flags.split(' '), '--jobs', '1', '--no-shrink', '--out', out, '--resume'])).err;
  const [clean, buggy] = [newFolder(), newFolder()];
  expect(await resume(clean, '--runs 2')).toBe('');
  expect(await resume(clean, '--runs 2')).toMatch(/^No new seeds ran.*raise --runs/);
  expect(await resume(clean, '--runs 3')).toBe('');
  expect(await resume(buggy, '--bug commit-with-minority')).not.toContain('No new seeds');
  expect(await resume(buggy, '--bug commit-with-minority')).toMatch(/^No new seeds ran.*ended with/);
});

test('a sweep names every file that it saves, and `explain` tells why each one fails', async () => {
  const folder = newFolder();
  const stdin = 'name: a\nclients: [a]\nscript: [until: all serving, a: create /x 1, { a: get /x, expect: "1" }]\n';
  const { out } = await zablab(['hunt', '-', '--sweep', '--runs', '1', '--budget', '9min', '--out', folder], { stdin });
  expect(readdirSync(folder)).toHaveLength(2);
  for (const file of readdirSync(folder)) {
    expect(out).toContain(file);
    expect((await zablab(['explain', resolve(folder, file)])).out).toMatch(/^✗ a: get \/x.*\nWhy\? a/s);
  }
});

test.for([
  ['--preset 3.9.5', /Missed by this hunt: /],
  ['--bug read-only-serves-uncommitted', /s3 +returns a write that was never committed/],
] as const)(
  'the last command that hunt %s suggests shows what it missed',
  { tags: ['release'] },
  async ([flags, shown]) => {
    const { out } = await zablab([
      'hunt',
      ...flags.split(' '),
      '--runs',
      '1',
      '--jobs',
      '1',
      '--no-shrink',
      '--out',
      newFolder(),
    ]);
    expect((await zablab(/ zablab (.*)\n$/.exec(out)![1]!.split(' '))).out).toMatch(shown);
  },
);

test('confirm is suggested only for saved counterexamples of a release that can be run', () => {
  const suggest = (change: object, request: object = { out: 'my finds' }) =>
    confirmLines({ preset: '3.8.0', found: [{}], strategy: 'thorough', ...change } as unknown as HuntJson, request).at(
      -1,
    );

  expect(suggest({})).toMatch(/^ {2}zablab confirm ['"]my finds['"]$/);
  const others = [suggest({}, {}), suggest({ found: [] }), suggest({ preset: '3.5.5' }), suggest({ preset: 'fixed' })];
  expect(others.filter((line) => line !== undefined)).toEqual([]);
});

test('a hunt that misses its bug suggests walks', async () => {
  const { out } = await zablab('hunt --bug ZOOKEEPER-3104 --invariant I-LOSS --runs 1 --jobs 1'.split(' '));
  expect(out).toContain('zablab hunt --bug ZOOKEEPER-3104 --invariant I-LOSS --strategy walks\n');
});

test("walks aren't suggested unless they're available and could help", () => {
  const miss = { mutations: ['ZOOKEEPER-3104'], found: [], aborted: [], runs: 1, strategy: 'thorough' };
  const changes = [
    {},
    { strategy: 'walks' },
    { strategy: APPLICATION_STRATEGY },
    { script: '[]' },
    { mutations: [] },
    { found: [{}] },
  ];
  const suggesting = changes.filter(
    (change) => missAdviceLines({ ...miss, ...change } as unknown as HuntJson, {}).length > 0,
  );
  expect(suggesting).toEqual([{}]);
});

test("the flags for saving a release's bugs repeat the seeds that its budget allowed", async () => {
  const { out } = await zablab('hunt --preset 3.9.5 --budget 1ms --jobs 1 --no-shrink'.split(' '));
  expect(out).toMatch(/add `--seeds (1\.\.\d+) --strategy thorough --out found/);
});

test('a hunt that skips the script says so before its verdict', async () => {
  const { out } = await zablab(['hunt', 'failures/leader-crash', '--runs', '1', '--jobs', '1']);
  expect(out).toMatch(/^Your script wasn't tested.*\nNo violations found/);
});
