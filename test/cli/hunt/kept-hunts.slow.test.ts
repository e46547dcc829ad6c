// Every hunt that a release saved opens whole, and resumes with today's checks.

import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { huntJson, savedHuntJson } from '../../../src/cli/hunt/json.ts';
import { isFromThisBuild } from '../../../src/cli/hunt/other-builds.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';

const FOLDERS = readdirSync('test/kept').filter((name) => /^hunt(-|$)/.test(name));

/** hunt.json doesn't name its scenario. */
const SCENARIOS: Readonly<Record<string, string>> = {
  'hunt-application-0.5.0': 'test/search/from-script/first-start.yaml',
  'hunt-application-0.17.0': 'apps/lock',
  'hunt-configuration-0.10.0': 'apps/configuration',
};

const readHunt = (folder: string) => JSON.parse(readFileSync(join(folder, 'hunt.json'), 'utf8'));
const hunt = (line: string, ...more: string[]) =>
  zablab(['hunt', '--no-shrink', '--jobs', '1', ...line.split(' '), ...more]);

function copyOf(name: string): string {
  const folder = newFolder();
  cpSync(join('test/kept', name), folder, { recursive: true });
  return folder;
}

describe.for(FOLDERS)('%s', (name) => {
  const folder = join('test/kept', name);
  const counterexamples = readdirSync(folder)
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => readFileSync(join(folder, file), 'utf8'));

  test('merges', async () => {
    const { code, out } = await zablab(['hunt', '--merge', folder, '--json']);
    expect(code).toBe(counterexamples.length > 0 ? 1 : 0);
    expect(huntJson.parse(JSON.parse(out)).found.map(({ repro }) => repro)).toEqual(counterexamples);
  });

  test('resumes, keeps its counterexamples, and otherwise runs its seeds again', async () => {
    const saved = savedHuntJson.parse(readHunt(folder));
    const { first } = saved.seeds ?? expect.unreachable(name);
    const words = [
      ...[SCENARIOS[name] ?? []].flat(),
      ...saved.mutations.flatMap((id) => ['--bug', id]),
      ...saved.properties.flatMap((id) => ['--invariant', id]),
    ];
    const { code, out, err } = await hunt(`--seeds ${first}..${first} --resume --json --out`, copyOf(name), ...words);
    expect([0, 1], err).toContain(code);

    const { chunks, found, runs, strategy } = huntJson.parse(JSON.parse(out));
    if (saved.found.length > 0) expect(chunks).toMatchObject(saved.chunks);
    else expect(chunks.every(isFromThisBuild)).toBe(true);
    expect(found.slice(0, saved.found.length).map(({ repro }) => repro)).toEqual(counterexamples);
    expect(runs).toBe(saved.found.length === 0 ? 1 : saved.runs);

    const isUnknown = saved.strategy === 'all';
    expect(strategy).toBe(isUnknown ? 'thorough' : saved.strategy);
    expect(err.includes('new seeds use thorough')).toBe(isUnknown);
  });
});

test("all seeds get the checks that the saved hunt's version lacked", async () => {
  const { out } = await hunt('--bug ZOOKEEPER-2845 --runs 1 --resume --json --out', copyOf('hunt-0.3.0'));
  expect(JSON.parse(out).chunks.map(({ exercised }: { exercised: object }) => 'I-SPEC' in exercised)).toEqual([true]);
});

test("a changed run that an old checkout couldn't replay doesn't keep a hunt from opening", () => {
  const saved = { ...readHunt('test/kept/hunt-effects-0.9.0'), changedRunFailure: 'old checkout' };
  expect(savedHuntJson.parse(saved)).not.toHaveProperty('changedRunFailure');
});

test("a default hunt that can't be merged with one of 0.7.0 gets a fix that works", async () => {
  const [usual, full] = [newFolder(), newFolder()];
  expect((await hunt('--bug ack-before-fsync --runs 2 --out', usual)).code).toBe(1);
  expect((await zablab(['hunt', '--merge', 'test/kept/hunt-0.7.0', usual])).err).toContain(
    `${usual} with --strategy full`,
  );

  await hunt('--bug ack-before-fsync --runs 2 --strategy full --out', full);
  expect(await zablab(['hunt', '--merge', 'test/kept/hunt-0.7.0', full])).toMatchObject({ code: 1, err: '' });
});
