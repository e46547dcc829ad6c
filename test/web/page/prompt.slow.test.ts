// Commands at the prompt: their order, and how long a user waits for the answers.

import { expect, test } from 'vitest';
import { listStoryRows } from '../../../src/view/live/story-rows.ts';
import { summarizeRequest } from '../../../web/text/story.ts';
import { panesOf } from './properties.ts';
import { openPage, type VirtualPage } from './virtual-page.ts';

const LIVE = '#s=basics/live-ensemble';

/** Each command with zkCli's answer. */
const TUTORIAL = [
  ['ls /', '[alice, bob, zookeeper]'],
  ['create /zk_test my_data', 'created /zk_test'],
  ['get -w /zk_test', '"my_data" (version 0)'],
  ['set /zk_test junk', 'ok (version 1)'],
  ['get /zk_test', '"junk" (version 1)'],
  ['create /zk_test/a', 'created /zk_test/a'],
  ['delete /zk_test', 'NOTEMPTY'],
  ['deleteall /zk_test', 'ok'],
  ['get /zk_test', 'NONODE'],
  ['create /zk_test', 'created /zk_test'],
] as const;
const COMMANDS = TUTORIAL.map(([command]) => command);
const ANSWERS = TUTORIAL.map(([, answer]) => answer);

/** The results of the user's requests in Story. One that's still on its way is null. */
function resultsOf(page: VirtualPage): (string | null)[] {
  const rows = listStoryRows(page.getState().live.progress.rows).filter(({ isSetup }) => !isSetup);
  return rows.flatMap((row) => summarizeRequest(row) ?? []).map(({ result }) => result);
}

async function outputOf(page: VirtualPage): Promise<string | undefined> {
  const output = page.sendQuery('typedOutput', page.promptStore.get().typed);
  await page.pass(0);
  return (await output)?.text;
}

async function type(page: VirtualPage, client: string, text: string, waitMs = 0): Promise<void> {
  page.writeCommand('');
  void page.sendCommands(client, text);
  await page.pass(waitMs);
}

test("two clients' commands answer in order and at once, except for the first write, and a link replays them", async () => {
  const page = await openPage(LIVE);
  for (const [i, command] of COMMANDS.entries()) {
    await type(page, i % 2 === 0 ? 'bob' : 'alice', command);
    expect(resultsOf(page)).toEqual([...ANSWERS.slice(0, i), i === 1 ? null : ANSWERS[i]]);
    expect(page.getState().live.progress.current === null, 'the chart is closed').toBe(i !== 1);

    const { time } = page.getState().cursor;
    await page.pass(i === 1 ? 2000 : 300);
    expect(page.getState().cursor.time - time > 100_000, 'the clock runs').toBe(i !== 1);
  }

  page.pause();
  await page.settle();
  expect(panesOf(await openPage(page.location.hash))).toEqual(panesOf(page));
});

test.each(['playing', 'paused'])('pasted commands answer in order while the run is %s', async (kind) => {
  const page = await openPage(LIVE);
  if (kind === 'paused') page.pause();
  await type(page, 'alice', COMMANDS.join('\n'));
  expect(resultsOf(page)).toEqual(kind === 'paused' ? [...ANSWERS.slice(0, -1), null] : ANSWERS);
});

test('an invalid line stays in the prompt with those after it', async () => {
  const page = await openPage(LIVE);
  await type(page, 'alice', 'create /a\nruok\ncrate /b\ncreate /c');
  expect(resultsOf(page)).toEqual(['created /a']);
  expect(page.promptStore.get().text).toBe('crate /b\ncreate /c');
  expect(await outputOf(page)).toMatch(/^> create \/a\nCreated \/a\n> ruok\n.*\nimok$/);
  expect(page.promptStore.get().error).toContain('Did you mean create');
});

test('each output appears below the command as it was typed', async () => {
  const page = await openPage(LIVE);
  await type(page, 'alice', 'create /a', 3000);
  expect(await outputOf(page), "Story's row says it all").toBe('');

  await type(page, 'alice', 'ls -R /a\nhistory\ndeleteall /nope -b 5\ndelete /a');
  expect((await outputOf(page))?.split('\n')).toEqual([
    '> ls -R /a',
    '/a',
    '> history',
    expect.stringContaining('Press Up'),
    '> deleteall /nope -b 5',
    'Node does not exist: /nope',
    '> delete /a',
  ]);
});

test("a create prints zkCli's answer", async () => {
  const page = await openPage(LIVE);
  await type(page, 'alice', 'create /a', 15_000);
  expect(await outputOf(page)).toBe('> create /a\nCreated /a');
});

test('move keeps the session, connect replaces it, and Story says what that deleted', async () => {
  const page = await openPage(LIVE);
  await type(page, 'alice', 'create -e /mine\nmove s3', 8000);
  await type(page, 'alice', 'stat /mine\nconnect s2:2181\nstat /mine');
  expect(resultsOf(page)).toEqual(['created /mine', 'exists (version 0)', 'ok', 'NONODE']);

  const summaries = listStoryRows(page.getState().live.progress.rows).map(summarizeRequest);
  expect(summaries).toContainEqual(
    expect.objectContaining({
      command: 'connect s2',
      remark: 'That ends the session and deletes its ephemeral znode /mine.',
    }),
  );

  page.pause();
  await page.settle();
  expect(panesOf(await openPage(page.location.hash))).toEqual(panesOf(page));
});

test('while the run is paused, a command starts at the cursor and races the previous one', async () => {
  const page = await openPage(LIVE);
  await type(page, 'alice', 'create /first');
  await type(page, 'alice', 'get /first');
  for (const [client, command] of Object.entries({ alice: 'create /a', bob: 'get /a' })) {
    page.pause();
    await type(page, client, command, 100);
  }

  expect(resultsOf(page).slice(2)).toEqual([null, null]);

  page.goToTime(page.getState().cursor.time + 100_000);
  await page.settle();
  expect(resultsOf(page).slice(2)).toEqual(['created /a', 'NONODE']);
});

test('without a quorum, commands neither skip time nor hold the clock', async () => {
  const page = await openPage(LIVE);
  void page.performLine('kill', ['s2', 's3']);
  await page.pass(8000);

  const { time } = page.getState().cursor;
  await type(page, 'alice', COMMANDS.join('\n'));
  await type(page, 'bob', 'create /b');
  expect(resultsOf(page)).toHaveLength(11);
  expect(page.getState().cursor.time - time).toBeLessThan(200_000);

  await page.pass(4000);
  expect(resultsOf(page)).toEqual(Array(11).fill('CONNECTIONLOSS'));
});

test("a command that waits for a lock doesn't hold up the next", async () => {
  const page = await openPage(LIVE);
  await type(page, 'alice', 'create /lock\nlock /lock');
  await type(page, 'bob', 'lock /lock');
  const { time } = page.getState().cursor;
  await type(page, 'alice', 'get /nothing');
  expect(resultsOf(page).slice(2)).toEqual([null, 'NONODE']);
  expect(page.getState().cursor.time - time).toBeLessThan(200_000);
});
