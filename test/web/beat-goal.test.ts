// How the page's worker checks a challenge.

import { expect, test } from 'vitest';
import type { BeatStatus } from '../../web/protocol/protocol.ts';
import { applyFaultSearchResult } from '../../web/worker/apply-fault-search.ts';
import { moveInBeat } from '../../web/worker/lesson.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { cursorEvent } from '../../web/worker/session.ts';
import { finishStep } from './lesson-player.ts';
import { sessionAt } from './moment.ts';

test("the course's last goal fails once no server has the write", () => {
  const session = sessionAt('lessons/13-now-you', 600);
  const saveTheEvening = { time: session.time, beat: 5, from: 600, todo: 0, since: 0, bound: [] };
  expect(moveInBeat(session, saveTheEvening)).toMatchObject({ verdict: { loss: null } });
  performClick(session, '{"kill":"s3"}', session.time);
  performClick(session, '{"wipe":"s3"}', session.time);
  moveTo(session, { time: session.time + 1_000_000 });
  expect(moveInBeat(session, saveTheEvening)).toMatchObject({ verdict: { loss: { why: expect.any(String) } } });
});

test("a step's past is that of the cursor's branch, so undoing an action also undoes the loss", () => {
  const text = `name: x
clients: [alice]
script: [{ until: all serving }, { until: alice is connected }]
begin: alice is connected
beats: [{ say: x, goal: alice got NONODE, lost: s1 is down }]`;

  const session = openSession({ text, file: 'x.yaml' });
  const from = cursorEvent(session);
  for (const line of ['{"kill":"s1"}', '{"start":"s1"}', '{"alice":"get /x"}']) {
    performClick(session, line, session.time);
  }

  expect(finishStep(session, [from], 0)).toMatchObject({
    verdict: { loss: { why: expect.any(String) } },
    isOver: false,
    isOverdue: true,
  });

  moveTo(session, { event: from });
  expect(finishStep(session, [from], 0)).toMatchObject({ verdict: { loss: null }, isOver: false });
  performClick(session, '{"alice":"get /x"}', session.time);
  expect(finishStep(session, [from], 0)).toMatchObject({ isOver: true });
});

test('a reader who has no moves left is told to wait or reset', () => {
  const text =
    '{ name: x, script: [until: all serving], begin: all serving, beats: [{ say: x, goal: s1 is down, moves: 1 }] }';
  const session = openSession({ text, file: 'x.yaml' });
  const from = cursorEvent(session);
  performClick(session, '{"kill":"s2"}', session.time);
  expect(finishStep(session, [from], 0).verdict!.checklist.at(-1)!.text).toContain('1 used, so wait or reset');
});

test('a turn takes only as long as its reply, and a failed test comes with its run and the action to undo', () => {
  const text = `name: x
clients: [alice]
script: [until: all serving]
begin: alice is connected
beats:
  - say: x
    goal: { It says b: /a = b on leader }
    for: 1s
    do: { alice: create /a b }
    survive: { It lasts: { after: alice create, do: { expire: alice }, lost: /a missing on leader, why: Gone. } }`;

  const session = openSession({ text, file: 'x.yaml' });
  const [from, since] = [cursorEvent(session), session.time];
  const look = (isTurn: boolean): BeatStatus =>
    moveInBeat(session, { time: session.time, beat: 0, from, todo: 0, since, bound: [], isTurn });
  const type = (alice: string): BeatStatus => {
    performClick(session, JSON.stringify({ alice }), session.time);
    return look(true);
  };

  const first = type('create -e /a B');
  expect([first.needsOnlyTime, first.verdict!.checklist[0]!.found]).toEqual([
    false,
    's3 has "B", but capital letters matter',
  ]);

  expect(type('set /a b').needsOnlyTime).toBe(true);
  expect(session.time - since).toBeLessThan(20_000);
  const { checklist, loss, undoTo } = finishStep(session, [from], 0).verdict!;
  expect([checklist.map(({ state }) => state), loss!.why, undoTo]).toEqual([['met', 'met', 'failed'], 'Gone.', from]);
  applyFaultSearchResult(session, loss!.replay!, () => undefined);
  expect(look(false).verdict!.checklist[0]!.found).toBe("s3 doesn't have /a");
});
