// At each step of an election or a synchronization, the stage and the logs must show what the caption says.

import { expect, test } from 'vitest';
import { resizeEnsemble } from '../../src/scenario/resize.ts';
import { isShown } from '../../src/view/live/shown-steps.ts';
import type { Step } from '../../src/view/live/steps.ts';
import { stepText } from '../../web/text/steps.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { writeTest } from '../../web/worker/saved-run/saved-test.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, extendBranch, type Session } from '../../web/worker/session.ts';
import { everyNth } from '../support/sample.ts';
import { NOTHING, scenarioText } from './moment.ts';

const stepsOf = (session: Session): Step[] =>
  activeBranch(session).eventLog.live.steps.filter((step) => isShown(step, true));
const syncCaptions = (session: Session): string[] =>
  stepsOf(session).flatMap(({ facts }) => ('sync' in facts ? stepText(facts, false) : []));

function openLive(servers: number, seed: number): Session {
  const text = resizeEnsemble(scenarioText('basics/live-ensemble'), ['s1', 's2', 's3'], servers, 0).text;
  return openSession({ text, file: 'live.yaml', seed: String(seed) });
}

function splitAndHeal(servers: number, minority: readonly string[], seed = 1): Session {
  const session = openLive(servers, seed);
  for (const [at, line] of [
    [3e6, { partition: [minority] }],
    [22e6, { heal: 'all' }],
  ] as const) {
    extendBranch(session, at, Infinity);
    performClick(session, JSON.stringify(line), at);
  }
  moveTo(session, { time: 36e6 });
  return session;
}

function isPictured(session: Session, step: Step): boolean {
  moveTo(session, { event: step.event });
  const { stage, logs } = frameAt(session, { ...NOTHING, logs: { width: 340, limit: 1000, cuts: [], pinned: [] } });
  const { facts } = step;
  const messages = stage.messages.filter(({ isFollowed }) => isFollowed);
  if (facts.kind === 'trigger') {
    return stage.servers.some(({ name, role }) => name === facts.server && role === 'looking');
  }

  if (facts.kind === 'winner') {
    return stage.servers.some(({ name, role }) => name === facts.server && role === 'leading');
  }

  if (facts.kind === 'epoch') return messages.some(({ newEpoch }) => newEpoch === facts.epoch);
  if (facts.kind === 'sync') return messages.some(({ type, to }) => type === facts.sync.mode && to === facts.sync.node);
  if (facts.kind !== 'synced') return true;
  return facts.learners.every((learner) => {
    const { cells } = logs!.rows.find(({ name }) => name === learner)!;
    const struck = logs!.columns.filter((_, i) => ['truncated', 'obsolete'].includes(cells[i]!.storage));
    return (
      struck.flatMap(({ from, to }) => Array.from({ length: to - from + 1 }, (_, i) => from + i)).join() ===
      facts.end.discarded.join()
    );
  });
}

test('the minority gets a snapshot and discards its writes, and the saved test keeps the repair', () => {
  const session = splitAndHeal(5, ['s2', 's5', 'bob']);
  expect(syncCaptions(session)).toMatchInlineSnapshot(`
    [
      "s1 is missing nothing, so s5 sends an empty DIFF.",
      "s3 is missing nothing, so s4 sends an empty DIFF.",
      "s5 has 1.17, but s4 doesn’t. TRUNC can’t cross epochs, so s4 sends a full snapshot (SNAP).",
      "s5 discards 1.11–1.17, including what bob wrote to /bob. They were never committed, so never confirmed.",
      "s4 tells s5 that it may serve clients (UPTODATE).",
      "s2 discards 1.11–1.17, including what bob wrote to /bob. They were never committed, so never confirmed.",
    ]
  `);
  const { text, failure } = writeTest(session, frameAt(session, NOTHING).live.results.at(-1)!.event);
  expect([text, failure]).toEqual([expect.stringContaining('heal:'), null]);
});

test('a caption says what the discarded transactions were', () => {
  expect(syncCaptions(splitAndHeal(3, ['s3'])).join()).toMatch(/would have ended \d client session/);
  expect(syncCaptions(splitAndHeal(7, ['s1', 's2', 's7', 'alice', 'bob'])).join()).toMatch(
    /what (alice and bob|bob and alice) wrote/,
  );
});

test.for(everyNth([1, 2, 3, 4, 5, 6], 5))(
  'the picture agrees with every caption of a partition, with seed %i',
  (seed) => {
    const servers = [3, 5, 7][seed % 3]!;
    const session = splitAndHeal(
      servers,
      [seed > 4 ? 's1' : `s${servers}`, ...(servers > 3 ? ['s2'] : []), ...(seed % 2 === 0 ? ['bob'] : [])],
      seed,
    );
    expect(stepsOf(session).map(({ facts }) => facts.kind)).toEqual(
      expect.arrayContaining(['epoch', 'sync', 'synced']),
    );
    expect(stepsOf(session).filter((step) => !isPictured(session, step))).toEqual([]);
  },
);

test('a TRUNC is explained, and strikes out what it removes', () => {
  const session = openSession({ text: scenarioText('sync/sync-03-one-too-many'), file: 'trunc.yaml' });
  extendBranch(session, null, Infinity);
  expect(syncCaptions(session)).toMatchInlineSnapshot(`
    [
      "s1 is missing nothing, so s5 sends an empty DIFF.",
      "s2 is missing nothing, so s4 sends an empty DIFF.",
      "s1’s log ends at 1.3, which s4 hasn’t committed, so s4 tells it to truncate (TRUNC).",
      "s1 discards 1.3, which alice wrote to /a. It was never committed, so never confirmed.",
      "s4 tells s1 that it may serve clients (UPTODATE).",
      "s5 discards 1.3, which alice wrote to /a. It was never committed, so never confirmed.",
    ]
  `);
  expect(stepsOf(session).filter((step) => !isPictured(session, step))).toEqual([]);
});

test('playback pauses for only one of the followers that catch up alike', () => {
  const session = splitAndHeal(11, ['s3', 's4', 's5', 's6', 's7']);
  expect(syncCaptions(session).slice(1)).toMatchInlineSnapshot(`
    [
      "s4 is missing 45 transactions, so s11 sends them in a DIFF.",
      "s4 now has s11’s history on its disk, so it acks NEWLEADER.",
      "s11 tells s4 that it may serve clients (UPTODATE).",
    ]
  `);
});

test('a large ensemble opens with its first writes confirmed', () => {
  expect(frameAt(openLive(31, 1), NOTHING).live.score.confirmed).toBeGreaterThan(0);
});

test("a paused timeline reaches back to the card's fault", () => {
  const session = splitAndHeal(3, ['s3']);
  moveTo(session, { time: 55e6 });
  const from = (includesResult: boolean): number =>
    frameAt(session, { ...NOTHING, timeline: { view: null, cells: 100, includesResult } }).timeline!.from;
  expect([from(false), from(true)]).toEqual([15e6, 0]);
});
