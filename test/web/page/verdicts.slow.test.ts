// What the page says about a branch as a whole.

import { expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../../src/base/random.ts';
import { readBuiltInScenario } from '../../../src/cli/io/scenario-input.ts';
import { labeledStepsAt } from '../../../src/explain/steps/callouts.ts';
import { replaceClicksSection } from '../../../src/scenario/click.ts';
import type { ScenarioCheckResult } from '../../../web/protocol/assist.ts';
import { currentCaption } from '../../../web/run/playback/caption.ts';
import { runStatus } from '../../../web/store/run-status.ts';
import { labeledEvent } from '../../../web/store/state.ts';
import { storyPlace, toldViolation } from '../../../web/store/story.ts';
import { handleEditorRequest } from '../../../web/worker/assist.ts';
import { generateFailure } from '../../explain/generated-failures.ts';
import { zablab } from '../../support/command-line.ts';
import { everyNth, repeats } from '../../support/sample.ts';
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

test('a demonstration that expects a violation is told by its own lines, which end with the cure', async () => {
  const page = await openPage('#s=pitfalls/wiping-a-voter&step=left');
  expect(toldViolation(page.getState())).toBeNull();

  page.goTo(page.getState().outlook.end!.event);
  await page.settle();
  expect(page.getState().explanation).not.toBeNull();
  expect(toldViolation(page.getState())).toBeNull();
});

test("a pitfall's step that waits for a minute skips to its end after a few seconds", async () => {
  const page = await openPage('#s=pitfalls/counting-on-a-majority&step=2');
  page.chooseAnswer(0);

  await page.pass(7000);
  expect(page.getState().lessonProgress!.phase).not.toBe('over');
  await page.pass(2000);
  expect(page.getState().lessonProgress!.phase).toBe('over');
});

test("a pitfall opens in its steps, and is a demonstration in the workbench or at a link's moment", async () => {
  const formOf = ({ getState }: VirtualPage) => {
    const { lessonProgress, run, cursor } = getState();
    return { step: lessonProgress?.beat, isDemonstration: run!.isDemonstration, event: cursor.event };
  };

  const page = await openPage('#s=pitfalls/no-watch-after-nonode&step=2');
  const { event } = page.getState().cursor;
  expect(formOf(page)).toEqual({ step: 1, isDemonstration: false, event });

  page.showPane('story');
  await page.settle();
  expect(formOf(page)).toEqual({ step: undefined, isDemonstration: true, event });

  const linked = await openPage(`#s=pitfalls/no-watch-after-nonode&e=${event}`);
  expect(formOf(linked)).toEqual(formOf(page));
});

test("an earlier version's link to a pitfall keeps simple timing, and so does the page's new address", async () => {
  const page = await openPage('#v=1-0.16.0&s=pitfalls/no-watch-after-nonode&e=300');

  expect(page.getState().scenario.text).toMatch(/^timing: simple$/m);
  expect(page.getState().scenario.text).not.toMatch(/^beats:/m);
  expect(page.location.hash).toMatch(/&s=pitfalls\/no-watch-after-nonode&.*&timing=simple&/);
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
] as const)(
  'at the start of script %#, the bar goes from no verdict to %s, as the command does',
  { tags: ['release'] },
  async ([status, text]) => {
    const page = startPage(linkTo(text));
    const seen = new Set<string>();
    page.subscribe(() => seen.add(statusOf(page)));
    await page.settle();

    expect([...seen]).toEqual(['pending', status]);
    expect((await zablab(['run', '-'], { stdin: text })).code).toBe(status === 'passed' ? 0 : 1);
  },
);

test("each save and each edit gives the whole script's verdict, and keeps the reader's place", async () => {
  const page = await startPaused('#file');
  page.goTo(100);
  const outcome = async () => (await page.settle(), [statusOf(page), page.getState().cursor.event]);
  expect(await outcome()).toEqual(['passed', 100]);

  await save(page, script('3'));
  expect(await outcome()).toEqual(['failed-lines', 100]);
  await save(page, script('2', '1s'));
  expect(await outcome()).toEqual(['passed', 100]);
  void page.rerunScenario({ text: script('4'), before: script('2', '1s'), cause: 'look' });
  expect(await outcome()).toEqual(['failed-lines', 100]);

  page.goToFailedLine();
  await page.settle();
  const { event } = page.getState().cursor;
  expect(page.getState().live.progress.failedLines).toMatchObject([{ line: 9, event }]);
});

test('a fault that never fires is a failed line', async () => {
  const page = await openPage(
    linkTo('name: Unfired\nscript:\n  - until: all serving\n  - hold: { type: COMMIT, to: s2 }\n', 0, true),
  );
  expect([statusOf(page), page.getState().verdict.failedLines?.count]).toEqual(['failed-lines', 1]);
});

function marginOf(text: string): ScenarioCheckResult {
  const checked = handleEditorRequest({
    kind: 'check',
    text,
    seed: null,
    overrides: {},
    continues: true,
  }) as ScenarioCheckResult;
  return checked.hasMore ? marginOf(text) : checked;
}

const CLICKS = [
  ['kill', 's1'],
  ['kill', 's3'],
  ['start', 'all'],
  ['heal', 'all'],
  ['pause', 's2'],
  ['isolate', 's3'],
  ['bob', 'set /k z'],
] as const;
const EXPECTATIONS = [
  's1 is FOLLOWING',
  's1 is down',
  'leader elected',
  'no leader',
  'same tree on all',
  '/k = z on leader',
];

test.for(Array.from({ length: repeats(80, 3) }, (_, i) => i + 1))(
  "for the user's script %i with clicks, the bar, the margin, and the command agree, also after a reload and in a link",
  async (seed) => {
    let draws = 0;
    const below = (limit: number): number => drawBelow(makeKey(String(seed)), streamOf('clicks'), draws++, limit);
    const generated = generateFailure(seed);
    const text = /^expect:/m.test(generated)
      ? generated
      : `${generated.trimEnd()}\nexpect: [${EXPECTATIONS[below(EXPECTATIONS.length)]}]\n`;

    const page = await openPage(linkTo(text, 0, true));
    for (let count = 1 + below(2); count > 0; count--) {
      const [verb, value] = CLICKS[below(CLICKS.length)]!;
      page.goToTime(page.getState().cursor.time + 500_000 + below(6000) * 1000);
      void page.performLine(verb, value);
      void page.enqueuePaused(() => {});
      await page.settle();
    }

    const saved = replaceClicksSection(text, page.getState().clicks);
    const { code } = await zablab(['run', '-'], { stdin: saved });
    const { results } = marginOf(saved);
    const status = statusOf(page);
    expect(code === 0 ? ['passed', 'past'] : ['failed-lines', 'violated', 'violation-ahead'], saved).toContain(status);
    expect(results.filter(({ problem }) => problem !== '').length, saved).toBe(
      page.getState().verdict.failedLines?.count ?? 0,
    );

    const reloaded = await openPage(page.location.hash, { session: page.leave() });
    expect([statusOf(reloaded), statusOf(await openPage(page.location.hash))], saved).toEqual([status, status]);
  },
);

test("only the user's own edit or file makes a scenario theirs", async () => {
  const text = `${script('2')}expect: [s1 is FOLLOWING]\n`;
  const kill = async (page: VirtualPage) => {
    page.goToTime(1e6);
    void page.performLine('kill', 's1');
    void page.enqueuePaused(() => {});
    await page.settle();
    return statusOf(page);
  };

  const rerun = async (page: VirtualPage, edit: (text: string) => string, cause: 'run' | 'undo') => {
    const before = replaceClicksSection(page.getState().scenario.text, page.getState().clicks);
    void page.rerunScenario({ text: edit(before), before, cause });
    await page.settle();
  };

  const resize = async (page: VirtualPage) => (
    await Promise.all([page.setEnsembleSize(5, 0), page.pass(100)]),
    kill(page)
  );

  const page = await openPage(linkTo(text));
  expect(await kill(page)).toBe('partial');
  await rerun(page, (same) => same, 'run');
  await rerun(page, () => text, 'undo');
  expect([await kill(page), await resize(page)]).toEqual(['partial', 'partial']);

  await rerun(page, (old) => `# Mine\n${old}`, 'run');
  expect([statusOf(page), await resize(page)]).toEqual(['failed-lines', 'failed-lines']);

  const followed = await startPaused('#file');
  await save(followed, text);
  expect(await kill(followed)).toBe('failed-lines');
});

test('Run stays at the end, plays what was added there, and skips the first election of a new script', async () => {
  const page = await openPage(linkTo(script('3')));
  const run = async (text: string) => {
    void page.rerunScenario({ text, before: page.getState().scenario.text, cause: 'run' });
    await page.pass(1);
    const { cursor, playback, outlook } = page.getState();
    return [cursor.scriptLine, playback.kind, cursor.event === outlook.end?.event];
  };

  expect(await run(script('1'))).toEqual([1, 'playing', false]);
  while (page.getState().playback.kind === 'playing') await page.pass(1000);
  expect(await run(`${script('1')}  - wait: 1s\n`)).toEqual([5, 'playing', false]);
  while (page.getState().playback.kind === 'playing') await page.pass(1000);
  expect(await run(`${script('2', '2s')}  - wait: 1s\n`)).toEqual([6, 'paused', true]);

  page.showPane('editor');
  await Promise.all([page.setEnsembleSize(5, 0), page.pass(100)]);
  expect(page.getState()).toMatchObject({ cursor: { scriptLine: 6 }, stage: { servers: { length: 5 } } });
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
  for (const address of [
    `${BUG}&e=0`,
    '#s=failures/leader-crash',
    linkTo(withoutExpectations('bugs/zookeeper-4643'), 800),
  ]) {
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
  expect(page.getState()).toMatchObject({
    lessonProgress: { beat: 0 },
    verdict: { violation: null },
    explanation: null,
  });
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
  const page = await openPage(
    linkTo(live.replace('begin:', '  - wait: 1s\n  - check: /alice missing on leader\nbegin:'), null),
    {
      reducesMotion: true,
    },
  );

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
