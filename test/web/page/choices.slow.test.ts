// What the page does with a link, another seed or size, and a skip ahead.

import { expect, test } from 'vitest';
import { runStatus } from '../../../web/store/run-status.ts';
import { actionsLeftOutNotice, SCENARIO_REPLACED_NOTICE } from '../../../web/text/notices.ts';
import { linkTo } from './commands.ts';
import { openPage, type VirtualPage } from './virtual-page.ts';

const STEPS = '#s=basics/first-steps&seed=1';

const noticesOf = (page: VirtualPage): string[] => page.getState().notices.map(({ title }) => title);
const serversOf = (page: VirtualPage) => page.getState().stage.servers;

async function resize(page: VirtualPage, voters: number): Promise<void> {
  await Promise.all([page.setEnsembleSize(voters, 0), page.pass(100)]);
  await page.settle();
}

test('a truncated link opens with a warning', async () => {
  const whole = await openPage(`${STEPS}&e=300`);
  const page = await openPage(whole.location.hash.replace(/(?<=&e=3)00.*/, ''));
  expect([page.getState().cursor.event, noticesOf(page)]).toEqual([3, ['This link may be damaged']]);
});

test('with reduced motion, the page starts paused and plays on demand', async () => {
  const page = await openPage(STEPS, { reducesMotion: true });
  expect(page.getState()).toMatchObject({ cursor: { event: 0 }, playback: { kind: 'stopped' } });

  page.togglePlay();
  await page.pass(3000);
  expect(page.getState().cursor.event).toBeGreaterThan(5);
});

test('changing the seed keeps the earlier actions', async () => {
  const page = await openPage(`${STEPS}&e=600`);
  void page.performLine('kill', 's1');
  page.changeSeed('7');
  await page.settle();
  expect(page.location.hash).toMatch(/&seed=7&.*do=/);
});

test("another seed opens after the scenario's setup, as the first one does", async () => {
  const page = await openPage('#s=basics/live-group&seed=1&e=900');
  page.changeSeed('4');
  await page.pass(1);
  expect(page.getState().run?.seed).toBe('4');
  expect(page.getState().cursor.event).toBeGreaterThan(500);
});

test("a new size keeps the expectations of the user's own scenario, or says that it doesn't fit", async () => {
  const text = 'name: Mine\nclients: [alice]\nscript:\n  - alice: create /a 1\nexpect:\n  - /a = 2 on s2\n';
  const page = await openPage(linkTo(text, 0, true));
  await resize(page, 5);
  expect([serversOf(page).length, runStatus(page.getState()), noticesOf(page)]).toEqual([5, 'failed-lines', []]);

  const { hash } = page.location;
  await resize(page, 1);
  expect(noticesOf(page)).toEqual([SCENARIO_REPLACED_NOTICE.title]);

  page.location.hash = hash;
  void page.openFromAddress();
  await page.settle();
  expect([page.getState().run?.name, noticesOf(page)]).toEqual(['Mine', []]);
});

test("a new size says that it leaves out a file's saved actions, and Undo brings them back", async () => {
  const text = 'name: Mine\nscript:\n  - wait: 5s\nexpect:\n  - s1 is down\nclicks:\n  - { at: 1ms, kill: s1 }\n';
  const page = await openPage(linkTo(text, 100, true));
  await resize(page, 5);
  expect(page.getState().notices).toMatchObject([actionsLeftOutNotice(true)]);

  page.undo();
  await page.settle();
  expect([serversOf(page).length, serversOf(page)[0]?.role, noticesOf(page)]).toEqual([3, 'down', []]);

  await resize(page, 5);
  expect(noticesOf(page)).toHaveLength(1);
  void page.performLine('kill', 's2');
  await page.settle();
  expect(noticesOf(page)).toEqual([]);
});

test('"Run until" searches forward, backward, and for the next commit', async () => {
  const page = await openPage('#s=failures/leader-crash&seed=1&e=100');
  const search = async (text: string, direction: 1 | -1): Promise<number> => {
    const isFound = page.runUntilCondition(text, direction);
    await page.settle();
    expect(await isFound).toBe(true);
    return page.getState().cursor.event;
  };

  const elected = await search('s2 is LEADING', 1);
  const accepted = await search('s3.acceptedEpoch changed', -1);
  expect(accepted).toBeLessThan(elected);
  expect(await search('Next commit', 1)).toBeGreaterThan(accepted);
});

test('Skip to the result shows it, and the run plays on', async () => {
  const page = await openPage('#s=basics/live-ensemble&seed=1&e=1500', { reducesMotion: true });
  page.play();
  void page.performLine('kill', 'leader');
  void page.skipToResult();
  await page.pass(1);
  expect(page.getState().playback.kind).toBe('playing');
  expect(page.getState().live.results).toHaveLength(1);
});

test("the prompt's error gives an example in zkCli syntax", async () => {
  const page = await openPage(`${STEPS}&e=600`);
  void page.sendCommands('alice', 'crate /a x');
  await page.settle();
  expect(page.promptStore.get().error).toContain('For example: create /a x');
});
