// The queue of operations, with a slow worker.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { repeats } from '../../support/sample.ts';
import { linkTo, script } from './commands.ts';
import { panesOf } from './properties.ts';
import { openPage, startPage, type VirtualPage } from './virtual-page.ts';

const SLOW = { delayMs: 200 };
const LIVE = '#s=basics/live-ensemble';
const SCRIPT = linkTo(script('2'), 420);

test('a playing run loses no action and no Undo, and ends up playing only if that was asked for last', async () => {
  const command = fc.constantFrom('s1', 's2', 's3', 'undo', 'play', 'pause', 'next');
  const commands = fc.array(fc.tuple(command, fc.constantFrom(0, 50, 400)), { minLength: 4, maxLength: 10 });

  const property = fc.property(commands, async (sequence) => {
    const page = await openPage(LIVE, SLOW);
    const expected = { lines: [] as string[], kind: 'playing' };
    for (const [name, gapMs] of sequence) {
      if (name === 'undo' && expected.lines.pop() === undefined) continue;

      const control = { undo: page.undo, play: page.play, pause: page.pause, next: () => page.stepNarration(1) }[
        name as string
      ];
      if (control === undefined) {
        void page.performLine('isolate', name);
        expected.lines.push(`{"isolate":"${name}"}`);
      } else {
        control();
        expected.kind = name === 'play' ? 'playing' : 'paused';
      }
      await page.pass(gapMs);
    }

    await page.settle();
    const { clicks, playback } = page.getState();
    expect({ lines: clicks.map(({ line }) => line), kind: playback.kind }).toEqual(expected);
  });
  await fc.assert(property, { numRuns: repeats(100, 5) });
});

test("undoing a second fault doesn't bring back the one that was undone before it", async () => {
  const page = await openPage(LIVE, SLOW);
  for (const server of ['s1', 's2']) {
    void page.performLine('isolate', server);
    page.undo();
    await page.settle();
    expect(page.getState().clicks).toEqual([]);
  }
});

test('Pause takes effect at once, and a quick second press of Space pauses again', async () => {
  const page = await openPage(LIVE, SLOW);
  void page.performLine('kill', 's1');
  page.togglePlay();
  expect(page.getState().playback.kind).toBe('paused');

  page.togglePlay();
  page.togglePlay();
  await page.settle();
  expect(page.getState()).toMatchObject({ playback: { kind: 'paused' }, clicks: [{ line: '{"kill":"s1"}' }] });
});

test('an exchange that was clicked in a chart outlives a jump, but not its run', async () => {
  const page = await openPage(SCRIPT, SLOW);
  const clicked = { begun: 10, first: 10, seen: 420, events: [10] };
  page.update((draft) => void (draft.pinnedExchange = clicked));
  page.goTo(20);
  await page.settle();
  expect(page.getState().pinnedExchange).toEqual(clicked);

  page.openFromLibrary('failures/leader-crash');
  await page.settle();
  expect(page.getState()).toMatchObject({ scenario: { id: 'failures/leader-crash' }, pinnedExchange: null });
});

test('drags replace each other, and a held key has a limit', async () => {
  const page = await openPage(SCRIPT, SLOW);
  const before = page.worker.requests;
  for (let event = 1; event <= 100; event++) page.moveCursor({ event }, 'drag');
  await page.settle();
  expect([page.getState().cursor.event, page.worker.requests - before]).toEqual([100, 2]);

  for (let press = 0; press < 200; press++) page.step(1);
  await page.settle();
  expect(page.getState().cursor.event).toBe(131);
});

test("another run doesn't wait for the queue, and gets none of its operations", async () => {
  const page = await openPage(SCRIPT, SLOW);
  for (let press = 0; press < 20; press++) page.step(1);
  void page.performLine('kill', 's1');
  page.openFromLibrary('failures/leader-crash');

  await page.pass(2 * SLOW.delayMs);
  expect(page.getState().scenario.id).toBe('failures/leader-crash');
  await page.settle();
  expect(page.getState().clicks).toEqual([]);
});

test('a run that is refused after overtaking another leaves the shown one working', async () => {
  const page = await openPage(SCRIPT, SLOW);
  page.openFromLibrary('failures/leader-crash');
  await page.pass(10);
  void page.replaceOpenRun({ id: 'broken', text: 'script: 7', seed: null, event: null, clicks: [], plays: false });
  page.step(1);

  await page.settle();
  expect(page.getState()).toMatchObject({
    run: { name: 'Mine' },
    cursor: { event: 421 },
    notices: [{ id: 'scenario' }],
  });
});

test(
  'a link into a long run draws its first frame after one request, and an action ends the journey',
  { tags: ['release'] },
  async () => {
    const page = startPage('#s=basics/first-steps&e=1000000', SLOW);
    await page.pass(SLOW.delayMs);
    expect(page.getState()).toMatchObject({ phase: 'ready', playback: { kind: 'catching-up', to: 1_000_000 } });

    void page.performLine('kill', 's1');
    await page.settle();
    expect(page.getState().clicks).toMatchObject([{ after: 25_000 }]);
  },
);

test('a rerun returns to an event that takes several requests', { tags: ['release'] }, async () => {
  const page = await openPage(`${LIVE}&e=25000`);
  const { scenario, cursor } = page.getState();
  const summary = page.rerunScenario({ text: `${scenario.text}# A comment\n`, before: scenario.text, cause: 'look' });
  await page.settle();

  expect(await summary).not.toContain('diverge');
  expect(page.getState().cursor).toMatchObject({ event: 25_000, hash: cursor.hash });
});

test("a double click on a lesson's button counts once", async () => {
  const page = await openPage('#s=lessons/a-moment-that-never-was', SLOW);
  page.pressInBeat(page.nextBeat);
  page.pressInBeat(page.nextBeat);
  await page.settle();
  expect(page.getState().lessonProgress?.beat).toBe(1);
});

test("a new branch knows nothing of its parent's later sessions", async () => {
  const page = await openPage(`${LIVE}&e=700`);
  void page.addClient();
  page.goToTime(3e6);
  page.undo();
  page.goToTime(3e6);
  await page.settle();
  expect(panesOf(page)).toEqual(panesOf(await openPage(page.location.hash)));
});

test('a kept link opens with its time, its author, and the violation that its run had reached', async () => {
  const page = await openPage(readFileSync('test/kept/moment-0.11.0.fragment', 'utf8').trim());
  const { cursor, verdict, live, linkDivergence } = page.getState();
  expect([cursor.time, linkDivergence]).toEqual([2_050_000, null]);
  expect(JSON.stringify(live.progress.rows)).toContain('"isByUser":true');
  expect(verdict.violation?.event).toBeGreaterThan(cursor.event);
});

test('a command waits for a long jump, and Pause ends one', async () => {
  const page = await openPage(SCRIPT, SLOW);
  page.goTo(21_000);
  page.step(1);
  await page.settle();
  expect(page.getState().cursor.event).toBe(21_001);

  page.goTo(1_000_000);
  page.pause();
  await page.settle();
  expect(page.getState()).toMatchObject({ cursor: { event: 41_001 }, playback: { kind: 'paused' } });
});

test('a lesson continues from its step after the reader has looked back', async () => {
  const page = await openPage('#s=lessons/a-moment-that-never-was');
  const { event } = page.getState().cursor;
  page.goTo(10);
  page.pressInBeat(page.nextBeat);
  await page.settle();
  expect(page.getState().lessonProgress?.begun[1]?.event).toBeGreaterThanOrEqual(event);
});

test("a click keeps its place after one with another run's event number", async () => {
  const page = await openPage(linkTo(`${script('2')}clicks:\n  - { at: 700ms, after: 9000, kill: s1 }\n`));
  page.goToTime(700_000);
  void page.performLine('start', 's1');
  await page.settle();
  expect(panesOf(await openPage(page.location.hash))).toEqual(panesOf(page));
});

test('a repeated press of "Show me a solution" doesn\'t start it over', async () => {
  const page = await openPage('#s=lessons/03-did-it-happen&step=8');
  page.pressInBeat(page.showSolution);
  page.pressInBeat((turn) => page.stepLesson(turn, 1));
  page.pressInBeat(page.showSolution);

  let phase: unknown;
  page.pressInBeat(() => void (phase = page.getState().lessonProgress?.phase));
  await page.settle();
  expect(phase).toBe('over');
});

const lessonStateOf = (page: VirtualPage) => {
  const { lessonProgress, cursor, run, timeline, lesson } = page.getState();
  const { beat, phase, answer, right, verdict } = lessonProgress!;
  const { hash, time, head } = cursor;
  return { beat, phase, answer, right, verdict, hash, time, head, timeline, lesson, bugs: run!.mutations };
};

async function finishStep(page: VirtualPage): Promise<void> {
  const { lessonProgress, run } = page.getState();
  const { isStill, ask } = run!.beats[lessonProgress!.beat]!;
  if (!isStill) void page.enqueue((turn) => page.beginBeat(turn, ask === null ? -1 : 0));
  void page.enqueue(page.endBeat);
  await page.settle();
}

test.for(['pitfalls/sequence-number-as-token', 'lessons/03-did-it-happen', 'lessons/12-the-day-they-forgot'])(
  'Back shows each step of %s as the reader left it, and Next goes on',
  { tags: ['release'] },
  async (id) => {
    const page = await openPage(`#s=${id}`);
    const left = [];
    for (let beat = 1; beat < page.getState().run!.beats.length; beat++) {
      await finishStep(page);
      const replay = page.replayableRange(page.getState());
      left.push({ ...lessonStateOf(page), replay: replay && { ...replay, to: page.getState().cursor.event } });
      void page.enqueue(page.nextBeat);
      await page.settle();
    }

    for (const expected of left.toReversed()) {
      void page.enqueue(page.previousBeat);
      await page.settle();
      expect({ ...lessonStateOf(page), replay: page.replayableRange(page.getState()) }).toEqual(expected);
    }

    for (const expected of left.slice(1)) {
      void page.enqueue((turn) => page.stepLesson(turn, 1));
      await page.settle();
      expect({ ...lessonStateOf(page), replay: page.replayableRange(page.getState()) }).toEqual(expected);
    }
  },
);

test.for(['pitfalls/sequence-number-as-token', 'lessons/05-two-crowns', 'lessons/12-the-day-they-forgot'])(
  'after a reload, Back and Next show each step of %s as the reader left it',
  { tags: ['release'] },
  async (id) => {
    const before = await openPage(`#s=${id}`);
    await finishStep(before);
    const left = [lessonStateOf(before)];
    while (left.length < before.getState().run!.beats.length) {
      void before.enqueue(before.nextBeat);
      await before.settle();
      await finishStep(before);
      left.push(lessonStateOf(before));
    }

    const page = await openPage(before.location.hash, { entry: before.history.state });
    for (const expected of left.toReversed().slice(1)) {
      void page.enqueue(page.previousBeat);
      await page.settle();
      expect(lessonStateOf(page)).toEqual(expected);
    }

    for (const expected of left.slice(1)) {
      void page.enqueue(page.nextBeat);
      await page.settle();
      expect(lessonStateOf(page)).toEqual(expected);
    }
  },
);

test('after Back and a reload, Next shows the later step as it was left, unless the reader acts first', async () => {
  const before = await openPage('#s=lessons/05-two-crowns&step=3');
  await finishStep(before);
  void before.enqueue(before.nextBeat);
  await before.settle();
  await finishStep(before);
  const left = lessonStateOf(before);
  void before.enqueue(before.previousBeat);
  await before.settle();

  const reloadAndGoOn = async (victim?: string) => {
    const page = await openPage(before.location.hash, { entry: before.history.state });
    if (victim !== undefined) void page.performLine('power-loss', victim);
    await page.settle();
    void page.enqueue(page.nextBeat);
    await page.settle();
    return page;
  };

  expect(lessonStateOf(await reloadAndGoOn())).toEqual(left);
  expect(JSON.stringify((await reloadAndGoOn('s1')).getState().clicks)).toContain('power-loss');
});

test("after Back, a later step's violation isn't announced", async () => {
  const page = await openPage('#s=lessons/07-lightning&step=4');
  while (page.getState().verdict.violation === null) {
    await finishStep(page);
    if (page.getState().verdict.violation === null) void page.enqueue(page.nextBeat);
    await page.settle();
  }

  void page.enqueue(page.previousBeat);
  await page.settle();
  expect(page.getState().verdict.violation).toBeNull();
});

test("a shared link doesn't carry its author's earlier answers", async () => {
  const author = await openPage('#s=lessons/05-two-crowns&step=3');
  await finishStep(author);
  void author.enqueue(author.nextBeat);
  await author.settle();

  const page = await openPage(author.location.hash);
  void page.enqueue(page.previousBeat);
  await page.settle();
  expect(lessonStateOf(page)).toMatchObject({ beat: 2, phase: 'told', answer: -1 });
});

test.for(['lessons/05-two-crowns', 'pitfalls/wiping-a-voter'])(
  'the workbench has its own history entry as soon as it replaces %s',
  async (id) => {
    const page = await openPage(`#s=${id}&step=3`, SLOW);
    void page.enqueue(page.leaveLesson);
    while (page.getState().lessonProgress !== null) await page.pass(10);
    expect(page.history.length).toBe(2);
    expect(page.location.hash).toContain('step=left');

    await page.settle();
    expect(page.history.length).toBe(2);
  },
);

const LESSON_EXITS: Record<string, (page: VirtualPage) => unknown> = {
  'its own button': (page) => page.enqueue(page.leaveLesson),
  "the site's header": (page) => page.openWorkbench(),
  'a pane': (page) => page.showPane('logs'),
};

test.for(Object.keys(LESSON_EXITS))(
  'a step that begins again hides how it went, until the reader leaves by %s',
  { tags: ['release'] },
  async (exit) => {
    const page = await openPage('#s=pitfalls/wiping-a-voter&step=3');
    const unplayed = lessonStateOf(page);
    await finishStep(page);
    const { head } = page.getState().cursor;

    void page.enqueue((turn) => page.returnToBeat(turn));
    await page.settle();
    expect(lessonStateOf(page)).toEqual(unplayed);

    LESSON_EXITS[exit]!(page);
    await page.settle();
    expect(page.getState().timeline?.end).toBeGreaterThanOrEqual(head);
  },
);

test("a step that's played again shows its events only as it gets to them", async () => {
  const page = await openPage('#s=pitfalls/wiping-a-voter&step=4');
  void page.enqueue(page.previousBeat);
  await page.settle();

  const event = page.getState().cursor.event + 20;
  for (const place of [event, event - 10]) {
    page.goTo(place);
    await page.settle();
    expect(page.getState().timeline?.end).toBe(event);
  }
});

test("a reload after Back doesn't show the next step's events", async () => {
  const page = await openPage('#s=lessons/03-did-it-happen');
  await finishStep(page);
  const { timeline } = page.getState();

  void page.enqueue(page.nextBeat);
  await page.settle();
  await finishStep(page);
  void page.enqueue(page.previousBeat);
  await page.settle();
  expect((await openPage(page.location.hash)).getState().timeline).toEqual(timeline);
});

test('Back from a linked step leaves an unseen question open, and shows the end of a step that plays by itself', async () => {
  const page = await openPage('#s=pitfalls/sequence-number-as-token&step=3');
  for (const expected of [
    { beat: 1, phase: 'told' },
    { beat: 0, phase: 'over' },
  ]) {
    void page.enqueue(page.previousBeat);
    await page.settle();
    expect(lessonStateOf(page)).toMatchObject(expected);
  }
});

test("a violation that's found after the user has left for another page doesn't bring them back", async () => {
  const page = await openPage('#s=bugs/zookeeper-4643', SLOW);
  void page.showViolation();
  page.showPage('labs');
  await page.settle();
  expect(page.getState().invariants.first).not.toBeNull();
  expect(page.getState().route.page).toBe('labs');
});
