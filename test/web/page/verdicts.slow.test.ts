// What the page says about a branch as a whole.

import { expect, test } from 'vitest';
import { readBuiltInScenario } from '../../../src/cli/io/scenario-input.ts';
import { currentCaption } from '../../../web/run/playback/caption.ts';
import { runStatus } from '../../../web/store/run-status.ts';
import { labeledStepsAt } from '../../../src/explain/steps/callouts.ts';
import { labeledEvent } from '../../../web/store/state.ts';
import { storyPlace } from '../../../web/store/story.ts';
import { zablab } from '../../support/command-line.ts';
import { everyNth } from '../../support/sample.ts';
import { fileWith, linkTo, save, script, startPaused } from './commands.ts';
import { panesOf } from './properties.ts';
import { openPage, startPage, type VirtualPage } from './virtual-page.ts';

const BUG = '#s=bugs/zookeeper-4643';
const statusOf = (page: VirtualPage) => runStatus(page.getState());
const withoutExpectations = (id: string): string => readBuiltInScenario(id).replace(/^expect:\n( .*\n)+/m, '');

test('a bug opens at its first step without showing its end, and Next counts even while it loads', async () => {
  const page = startPage(BUG, { delayMs: 50 });
  const seen = new Set<string>();
  page.subscribe(() => seen.add(statusOf(page)));
  page.stepNarration(1);
  await page.settle();

  expect(storyPlace(page.getState())).toEqual({ step: 2, of: 5 });
  expect([...seen]).toEqual(['pending', 'partial', 'violation-ahead']);
});

test("at each of a bug's steps, the fix has the same time, and both the way back and a bare link have the same panes", async () => {
  const page = await openPage(BUG);
  for (const { event, at } of everyNth(page.getState().explanation!.steps, 5, 2)) {
    page.goTo(event);
    await page.settle();
    const panes = panesOf(page);
    expect(panesOf(await openPage(`${BUG}&e=${event}`))).toEqual(panes);

    page.setBugsEnabled(false);
    await page.settle();
    expect([statusOf(page), page.getState().cursor.time]).toEqual(['whole', at]);

    page.setBugsEnabled(true);
    await page.settle();
    expect(panesOf(page)).toEqual(panes);
  }
  expect(page.getState().branches.branches).toHaveLength(2);
});

test("an earlier run's fix isn't mistaken for this run's", async () => {
  const page = await openPage(BUG);
  page.setBugsEnabled(false);
  await page.settle();

  page.openFromLibrary('bugs/zookeeper-4643');
  void page.performLine('pause', 's2');
  page.undo();
  page.setBugsEnabled(false);
  await page.settle();
  expect(page.getState().run?.mutations).toEqual([]);
});

test.for([
  ['passed', script('2')],
  ['failed-lines', script('3')],
  ['failed-lines', `${script('2')}expect: [{ state: /a = 3 on leader, before: 1s }]\n`],
  [
    'failed-lines',
    `${script('2')}  - workload: { clients: [alice], do: set /a $n, rate: 1/s }\n  - wait: 2s\n  - check: /a missing on leader\n`,
  ],
  [
    'failed-lines',
    `${script('2')}  - workload: { clients: [alice], do: set /a $n, rate: 200/s, for: 3s }\n  - wait: 4s\n  - check: /a missing on leader\n`,
  ],
  ['violation-missing', `${script('2')}expect: [violates: I-LOSS]\n`],
  ['violation-ahead', withoutExpectations('bugs/zookeeper-2845')],
  ['violation-ahead', withoutExpectations('bugs/close-without-a-word')],
] as const)('at the start of script %#, the bar goes from no verdict to %s, as the command does', async ([status, text]) => {
  const page = startPage(linkTo(text));
  const seen = new Set<string>();
  page.subscribe(() => seen.add(statusOf(page)));
  await page.settle();

  expect([...seen]).toEqual(['pending', status]);
  expect((await zablab(['run', '-'], { stdin: text })).code).toBe(status === 'passed' ? 0 : 1);
});

test("each save and each edit gives the whole script's verdict, and keeps the reader's place", async () => {
  const page = await startPaused('#file');
  page.goTo(100);
  const outcome = async () => (await page.settle(), [statusOf(page), page.getState().cursor.event]);
  expect(await outcome()).toEqual(['passed', 100]);

  await save(page, script('3'));
  expect(await outcome()).toEqual(['failed-lines', 100]);
  await save(page, script('2', '1s'));
  expect(await outcome()).toEqual(['passed', 100]);
  void page.rerunScenario({ text: script('4'), before: script('2', '1s'), keepsPlace: true });
  expect(await outcome()).toEqual(['failed-lines', 100]);

  page.goToFailedLine();
  await page.settle();
  const { event } = page.getState().cursor;
  expect(page.getState().live.progress.failedLines).toMatchObject([{ line: 9, event }]);
});

test('an endless run speaks only of its past, and its link keeps the steps to a violation there', async () => {
  const page = await openPage('#s=basics/live-ensemble&e=800');
  expect(statusOf(page)).toBe('past');
  for (const verb of ['kill', 'wipe', 'start']) void page.performLine(verb, 'all');
  void page.performLine('start', 'carol');
  await page.settle();
  expect(statusOf(page)).toBe('past');

  page.goToTime(6e6);
  await page.settle();
  expect(statusOf(page)).toBe('violated');
  page.goTo(800);
  await page.settle();
  expect(statusOf(page)).toBe('violation-ahead');
  expect(panesOf(await openPage(page.location.hash))).toEqual(panesOf(page));
});

test('a lecture keeps its answer at its question, and Present shows no step before the violation', async () => {
  for (const address of [`${BUG}&e=0`, '#s=failures/leader-crash', linkTo(withoutExpectations('bugs/zookeeper-4643'), 850)]) {
    const atQuestion = await openPage(address);
    expect([statusOf(atQuestion), atQuestion.getState().explanation]).toEqual(['partial', null]);
  }

  const page = await openPage(BUG);
  const { title } = page.getState().explanation!.steps[0]!;
  const shown = () => [
    labeledStepsAt(page.getState().explanation!.steps, labeledEvent(page.getState())).length,
    currentCaption(page.getState()).startsWith(title),
  ];
  expect(shown()).toEqual([1, true]);
  page.togglePresentation();
  expect(shown()).toEqual([0, false]);
});

test("a lesson isn't looked into", async () => {
  const page = await openPage(linkTo(`${readBuiltInScenario('bugs/zookeeper-2845')}beats: [say: Watch.]\n`, null));
  expect(page.getState()).toMatchObject({ lessonProgress: { beat: 0 }, verdict: { violation: null }, explanation: null });
});

test('a save while another page is open counts once the reader is back', async () => {
  const page = await startPaused('#file');
  page.showPage('docs');
  page.options.server!.file = fileWith(script('3'), '2');
  await page.pass(1000);
  expect(page.getState().route.page).toBe('docs');

  page.openWorkbench();
  await page.pass(1000);
  expect(statusOf(page)).toBe('failed-lines');
});

test.each([3, 17])("an endless run of %i servers gets no tick before its script's last check", async (servers) => {
  const live = readBuiltInScenario('basics/live-ensemble').replace('servers: 3', `servers: ${servers}`);
  const page = await openPage(linkTo(live.replace('begin:', '  - wait: 1s\n  - check: /alice missing on leader\nbegin:'), null), {
    reducesMotion: true,
  });
  expect(statusOf(page)).toBe('failed-lines');

  page.pause();
  void page.performLine('alice', 'get /alice');
  await page.settle();
  expect(statusOf(page)).toBe('partial');
});

test('the way back from the fix finds its event among several of the same time', async () => {
  const page = await openPage(BUG);
  for (const server of ['s2', 's3']) void page.performLine('pause', server);
  page.step(-1);
  await page.settle();
  const { event, at, nextAt } = page.getState().cursor;
  expect(nextAt).toBe(at);

  page.setBugsEnabled(false);
  page.setBugsEnabled(true);
  await page.settle();
  expect(page.getState().cursor.event).toBe(event);
});

test("a verdict that arrives late leaves the reader's tab in front", async () => {
  const page = startPage(`${BUG}&e=694`, { delayMs: 50 });
  await page.pass(60);
  page.showPane('inspect');
  await page.settle();
  expect([statusOf(page), page.getState().recentPanes[0]]).toEqual(['violation-ahead', 'inspect']);
});
