// What a lesson's page offers and says, and how long its steps take to watch.

import { expect, test } from 'vitest';
import { figureAt, toScriptLineList } from '../../src/scenario/lesson/beats.ts';
import { lessonViewModel } from '../../src/view/lesson/view-model.ts';
import { fitReplies } from '../../web/pages/learn/clients/fit-replies.ts';
import { layOutClients, leastHeight } from '../../web/pages/learn/clients/layout.ts';
import { linkMenu, serverMenu } from '../../web/panes/ensemble/menus.ts';
import { advancePlayback, shouldHoldPlayback } from '../../web/run/playback/pace.ts';
import { LESSON_SPEED } from '../../web/store/speeds.ts';
import { describeStepLimits } from '../../web/text/lesson-objections.ts';
import { describeReply, shortenNames } from '../../web/text/replies.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { bindingsAt, moveInBeat } from '../../web/worker/lesson.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { playStep } from './lesson-player.ts';
import { click, flatten, openAtFault } from './menu-faults.ts';
import { NOTHING, scenarioText } from './moment.ts';

const FRAME_MS = 1000 / 60;

/** Plays the current step frame by frame as the page does, and returns how many seconds that takes. */
function watchStep(session: Session, begun: readonly number[]): number {
  const { run, eventLog } = activeBranch(session);
  const beats = run.scenario.document.beats!;
  const beat = begun.length - 1;
  const figure = figureAt(beats, beat);
  const step = { beat, from: begun[beat]!, bound: bindingsAt(session, begun) };
  let [time, now] = [session.time, 0];
  let status = moveInBeat(session, { ...step, time, todo: toScriptLineList(beats[beat]!.do).length, since: time });
  while (!status.isOver) {
    const { cursor, stage } = frameAt(session, NOTHING);
    const lesson = lessonViewModel(session.cursor.ensemble, eventLog, []);
    while (shouldHoldPlayback(lesson, figure, now)) now += FRAME_MS;
    do {
      ({ time } = advancePlayback(
        { cursor, messages: stage.messages, figure, actedAt: status.since },
        time,
        LESSON_SPEED,
        FRAME_MS,
      ));
      now += FRAME_MS;
    } while (time < cursor.nextAt!);

    status = moveInBeat(session, { ...step, time, todo: status.todo, since: status.since });
  }

  return now / 1000;
}

test("a step that draws only clients doesn't wait for the servers' messages", () => {
  const session = openSession({ text: scenarioText('lessons/three-more-recipes'), file: 'lesson.yaml' });
  const begun: number[] = [];
  const seconds: number[] = [];
  for (const beat of activeBranch(session).run.scenario.document.beats!.slice(0, 6)) {
    // The step's lines are played while it's watched.
    playStep(session, { ...beat, do: [] }, begun, () => void seconds.push(watchStep(session, begun)));
  }

  expect(Math.max(...seconds)).toBeLessThan(12);
});

test.for([
  [['s3'], []],
  [['s1', 's3'], ['s1']],
  [['s1', 's2', 's3'], []],
] as const)('after %s are isolated, the menu of s3 stops isolating it', ([isolated, left]) => {
  const session = openAtFault();
  const itemOf = (name: string) => {
    const { stage } = frameAt(session, NOTHING);
    const server = stage.servers.find((each) => each.name === name)!;
    return flatten(name, serverMenu(stage, server).flat()).find(({ label }) => /isolat/i.test(label))!;
  };

  for (const name of isolated) click(session, itemOf(name).lines);
  expect(itemOf('s3').label).toBe('s3: Stop isolating');
  click(session, itemOf('s3').lines);
  expect(['s1', 's2', 's3'].filter((name) => itemOf(name).label.includes('Stop'))).toEqual(left);
});

test('a refusal says what each client may do', () => {
  expect(describeStepLimits(['alice', 'carol delete', 'open'], ['alice', 'bob', 'carol'])).toBe(
    'This step only lets you read, run any command as Alice, run “delete” as Carol, and use “open”.',
  );
  expect(describeStepLimits(['kill', 'start'], ['alice'])).toBe(
    'This step only lets you read and use “kill” and “start”.',
  );
});

test('a list of children marks the names that it shortens', () => {
  expect(
    shortenNames(
      describeReply({ event: 1, kind: 'listed', request: 'ls /', text: 'x-0000000000, x-0000000120, x-007' }, []),
    ).answer,
  ).toBe('[x-…0, x-…120, x-007]');
});

test("a request's path is shortened, but not its value", () => {
  expect(shortenNames({ kind: 'ok', heading: 'set /q/x-0000000002 1700000000', answer: '' }).heading).toBe(
    'set /q/x-…2 1700000000',
  );
});

const TALL = { width: 210, height: 1000 };
const replyTo = (request: string) => describeReply({ event: 1, kind: 'ok', request, text: '' }, []);

test('a client shows its last four replies, or as many as fit, but at least one', () => {
  const replies = [1, 2, 3, 4, 5, 6].map((value) => replyTo(`set /a ${value}`));
  expect(fitReplies(replies, TALL, false)).toEqual({ earlier: replies.slice(0, 2), shown: replies.slice(2) });
  expect([80, 10].map((height) => fitReplies(replies, { ...TALL, height }, false).shown.length)).toEqual([2, 1]);
});

test.for([320, 390, 600, 760, 929, 1400])('a picture that is %i px wide has room for the replies it keeps', (width) => {
  const long = replyTo('multi { check -v 0 /token; set /seats 1 }');
  const kept = [[replyTo('get /a'), long, replyTo('get /b'), long], [], [long, long]];
  const counts = { far: 0, near: kept.length, znodes: 3, servers: 3 };

  for (const height of [leastHeight(counts, kept, width), 900]) {
    const layout = layOutClients(counts, kept, { width, height });
    expect(kept.map((replies, i) => fitReplies(replies, layout.replies[i]!, layout.isSlim).shown)).toEqual(kept);

    const edges = layout.replies.flatMap((box) => [box.y - box.height / 2, box.y + box.height / 2]);
    expect(edges).toEqual(edges.toSorted((a, b) => a - b));
    expect(edges.at(-1)).toBeLessThan(layout.height + 3);
  }
});

test('notifications share a bubble only if they would push out their watch', () => {
  const events = ['/a', '/b', '/c', '/d'].map((request) =>
    describeReply({ event: 2, kind: 'notified', request, text: 'NodeCreated' }, []),
  );
  expect(fitReplies(events, TALL, false).shown).toEqual(events);
  expect(fitReplies([replyTo('addWatch /'), ...events], TALL, false).shown).toMatchObject([
    { heading: 'addWatch /' },
    { heading: 'NodeCreated /a\nNodeCreated /b\nNodeCreated /c\nNodeCreated /d', answer: '4 notifications' },
  ]);
});

test("each item of the scissors' menu does what it says", () => {
  const session = openAtFault();
  const choose = (label: string): string[] => {
    const { stage } = frameAt(session, NOTHING);
    const items = flatten('link', linkMenu(stage, stage.servers[0]!.node, stage.servers[1]!.node).flat());
    click(session, items.find((item) => item.label === `link: ${label}`)!.lines);
    const { blocked } = lessonViewModel(session.cursor.ensemble, activeBranch(session).eventLog, []);
    return blocked.map((ends) => ends.join('>')).toSorted();
  };

  expect(choose('Cut both')).toEqual(['s1>s2', 's2>s1']);
  expect(choose('Repair s1 → s2')).toEqual(['s2>s1']);
  expect(choose('Cut s1 → s2')).toEqual(['s1>s2', 's2>s1']);
  expect(choose('Repair both')).toEqual([]);
});
