// `zablab page TRACE` follows a lab 7 program through its tests.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { FOLLOWED_FILE, type FollowedTrace } from '../../src/scenario/followed-file.ts';
import { newFolder } from '../support/folder.ts';
import { serveFile } from '../support/followed-file.ts';
import { keptTrace, saveTest } from '../support/saved-traces.ts';

/** Resolves to a function that polls once, as the page does. */
async function follow(named: string) {
  const built = newFolder();
  writeFileSync(join(built, 'index.html'), '<head></head>');
  const { url } = await serveFile({ named, port: '0' }, built);
  let known = '';

  return async () => {
    const response = await fetch(new URL(`/${FOLLOWED_FILE}?known=${known}`, url));
    const file = response.status === 204 ? null : ((await response.json()) as FollowedTrace);
    known = file?.revision ?? known;
    return file;
  };
}

test('it stays with the named step while that fails, and otherwise says what passed and moves on', async () => {
  const runs = newFolder();
  saveTest(runs, { 3: 'two-leaders', 4: 'deleted-entry' });
  const poll = await follow(join(runs, 'ada-log-4.trace.json'));
  expect(await poll()).toMatchObject({ text: keptTrace('deleted-entry') });
  expect(await poll()).toBeNull();

  saveTest(runs, { 2: 'passed', 3: 'two-leaders', 4: 'applied-twice' });
  expect(await poll()).toMatchObject({ text: keptTrace('applied-twice'), passed: [] });
  saveTest(runs, { 4: 'passed' }, true);
  expect(await poll()).toMatchObject({ text: null, passed: [4] });
  saveTest(runs, { 4: 'two-leaders' }, true);
  expect(await poll()).toMatchObject({ name: 'ada-log-4-rerun.trace.json', text: keptTrace('two-leaders') });
  saveTest(runs, { 3: 'two-leaders', 4: 'not run' });
  expect(await poll()).toMatchObject({ name: 'ada-log-3.trace.json', passed: [] });
  saveTest(runs, { 3: 'passed', 4: 'passed', 5: 'deleted-entry' });
  expect(await poll()).toMatchObject({ name: 'ada-log-5.trace.json', passed: [3, 4] });
});

test('a renamed trace is recognized, and read again when it changes', async () => {
  const named = join(newFolder(), 'mine.txt');
  writeFileSync(named, keptTrace('two-leaders'));
  const poll = await follow(named);
  await poll();
  writeFileSync(named, keptTrace('deleted-entry'));
  expect(await poll()).toMatchObject({ name: 'mine.txt', text: keptTrace('deleted-entry') });
});

test("a missing trace, a damaged one, and a scenario's option are refused", async () => {
  const named = join(newFolder(), 'ada-log-4.trace.json');
  await expect(follow(named)).rejects.toThrow("there's no such trace");
  writeFileSync(named, '{');
  await expect(follow(named)).rejects.toThrow("isn't valid JSON");
  await expect(serveFile({ named, seed: '2' }, '')).rejects.toThrow('--seed: a trace is a finished run');
});
