// A hunt of a built-in scenario resumes with the script that it ran.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withSimpleTiming } from '../../../src/scenario/timing.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder, savedAs } from '../../support/folder.ts';

const readHunt = (folder: string) => JSON.parse(readFileSync(join(folder, 'hunt.json'), 'utf8'));
const hunt = (folder: string, named: string, flags: string) =>
  zablab(['hunt', named, ...flags.split(' '), '--jobs', '1', '--out', folder]);

/** Copies 0.10.0's `hunt apps/configuration --seeds 1..6`, with its script edited. */
function copyOldHunt(edit = (script: string) => script): string {
  const folder = newFolder();
  cpSync('test/kept/hunt-configuration-0.10.0', folder, { recursive: true });
  const json = readHunt(folder);
  writeFileSync(join(folder, 'hunt.json'), JSON.stringify({ ...json, script: edit(json.script) }));
  return folder;
}

test('a hunt of a rewritten scenario resumes with its original command, and again with more seeds', async () => {
  const folder = copyOldHunt();
  const script = withSimpleTiming(readHunt(folder).script);

  for (const runs of [1, 2]) {
    const { code, out, err } = await hunt(folder, 'apps/configuration', `--seeds 1..${runs} --resume`);
    expect(code, err).toBe(0);
    expect(err).toContain('apps/configuration differs from what this hunt began with');
    expect((out + err).includes('Another build made 6 saved runs')).toBe(runs === 1);
    expect(readHunt(folder)).toMatchObject({ script, runs });
  }
});

test.for([
  ['a title', 'name: Live configuration', 'name: A former title'],
  ['a program', 'A database publishes', 'The database announces'],
])('it keeps %s that no version of the scenario has any longer', { tags: ['release'] }, async ([, from, to]) => {
  const folder = copyOldHunt((script) => script.replace(from!, to!));
  expect(await hunt(folder, 'apps/configuration', '--seeds 1..1 --resume')).toMatchObject({ code: 0 });
  expect(readHunt(folder)).toMatchObject({ script: expect.stringContaining(to!), runs: 1 });
});

test('a hunt that took only the ensemble of a rewritten scenario resumes with that ensemble', async () => {
  const folder = newFolder();
  await hunt(folder, 'earlier/live-ensemble-simple-timing', '--seeds 1..1');
  const saved = readHunt(folder);
  const resume = () => hunt(folder, 'basics/live-ensemble', '--seeds 1..2 --resume');

  // Within one build, the scenario can't have been rewritten.
  expect(await resume()).toMatchObject({ code: 2, err: expect.stringContaining("can't resume") });

  writeFileSync(
    join(folder, 'hunt.json'),
    JSON.stringify({ ...saved, chunks: [{ ...saved.chunks[0], build: '0.8.0' }] }),
  );
  expect(await hunt(folder, 'failures/leader-crash', '--seeds 1..2 --resume')).toMatchObject({ code: 2 });
  expect(await resume()).toMatchObject({ code: 0, err: expect.stringContaining('its saved ensemble') });
  expect(readHunt(folder)).toMatchObject({ given: saved.given, runs: 2 });
});

test.for([
  ['apps/lock', '--resume'],
  ['basics/live-ensemble', '--resume'],
  ['apps/configuration', '--resume --set compareZxids=false'],
  ['apps/configuration', '--resume --preset 3.9.5'],
])('it refuses to continue as %s %s', async ([named, flags]) => {
  const ran = await hunt(copyOldHunt(), named!, `--seeds 1..6 ${flags}`);
  expect(ran).toMatchObject({ code: 2, err: expect.stringContaining("can't resume") });
});

test("it refuses another value of an experiment's variable", async () => {
  const folder = newFolder();
  const flags = '--seeds 1..1 --set watchers=1 --set backoff=';
  await hunt(folder, 'experiments/watch-storm', `${flags}0`);
  const saved = readHunt(folder);
  writeFileSync(
    join(folder, 'hunt.json'),
    JSON.stringify({ ...saved, chunks: [{ ...saved.chunks[0], build: `${saved.version}-other` }] }),
  );

  const ran = await hunt(folder, 'experiments/watch-storm', `${flags}500 --resume`);
  expect(ran).toMatchObject({ code: 2, err: expect.stringContaining("can't resume") });
});

test("it refuses a user's own file once that has changed", async () => {
  const folder = copyOldHunt();
  const { script } = readHunt(folder);
  const resume = (text: string) => hunt(folder, savedAs('mine.yaml', text), '--seeds 1..1 --resume');

  expect(await resume(script.replace('count: 3', 'count: 2'))).toMatchObject({
    code: 2,
    err: expect.stringContaining("can't resume"),
  });

  expect(await resume(script)).toMatchObject({ code: 0 });
});
