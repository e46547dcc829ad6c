// With several faults, Story, the caption, and the cards say only what was recorded.

import { expect, test } from 'vitest';
import { listEntries } from '../../src/view/live/story-entries.ts';
import { listStoryRows } from '../../src/view/live/story-rows.ts';
import { tallyVotes } from '../../web/panes/ensemble/lookups.ts';
import { findCount } from '../../web/panes/ensemble/scene/count.ts';
import { statusCaptions } from '../../web/text/captions.ts';
import { comparisonTag } from '../../web/text/election.ts';
import { impactText, listRemarks, partLabel, RESULT_TEXT } from '../../web/text/fault-result.ts';
import { rowText } from '../../web/text/story.ts';
import { compareWith } from '../../web/worker/compare.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { resultCauses } from '../../web/worker/live/result-causes.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { chartAtCursor } from '../../web/worker/sequence-chart.ts';
import type { Session } from '../../web/worker/session.ts';
import { playTo } from './live-run.ts';
import { openGroup } from './menu-sequences.ts';
import { NOTHING, stepUntil } from './moment.ts';

const CALM = { calm: 'all' };
const FULL_DISK = { disk: { server: 's1', full: true } };

type Click = readonly [second: number, line?: object];

const playOn = (start: Session, ...clicks: Click[]): Session =>
  clicks.reduce((session, [second, line]) => playTo(session, second, line), start);
const play = (...clicks: Click[]): Session => playOn(openGroup(3), ...clicks);
const liveOf = (session: Session) => frameAt(session, NOTHING).live;
const delay = (second: number, from: string, to: string, latency: string) =>
  [
    [second, { link: { from, to, latency } }],
    [second, { link: { from: to, to: from, latency } }],
  ] as const;

function takeoverOf(session: Session) {
  const row = liveOf(session).progress.rows.findLast(({ steps }) => steps[0].sequence.topic === 'election')!;
  return chartAtCursor(session, { step: row.steps.at(-1)!.event }).chart!;
}

test("a takeover's first wait names syncLimit only if that ran out", () => {
  expect(takeoverOf(play([4, { pause: 's3' }], [15])).rows[0]!.detail).toBe('until s2 gives up (syncLimit)');
  expect(takeoverOf(play([4, FULL_DISK], [7, { pause: 's3' }], [18])).rows[0]!.detail).toBe(
    'until s1 starts an election',
  );
});

test("an old vote is called old, and a chart crowns no server that hasn't won", () => {
  const cut = { cut: 'all except s3 > s3' };
  const session = play([4, cut], [6, { kill: 's1' }], [6, { wipe: 's1' }], [6, { start: 's1' }], [8]);
  const [comparison] = frameAt(session, NOTHING).stage.election.comparisons;
  expect(comparisonTag(comparison!, true)).toBe('s3’s vote is old');
  expect(takeoverOf(session).rows.at(-1)!.detail).toBe('waiting for votes');

  expect(takeoverOf(playTo(session, 15)).lines.map(({ role }) => role)).toEqual(['server', 'server', 'server']);
});

test.for([
  [3, 2],
  [5, 3],
] as const)(
  'with %i servers, the tally reaches a quorum only once the candidate has the votes',
  ([servers, needed]) => {
    const session = playTo(openGroup(servers), 4, { kill: 'leader' });
    const voted = stepUntil(session, ({ stage }) => (tallyVotes(stage)[0]?.votes ?? 0) >= needed);
    const early = findCount(voted.stage)!;
    expect(early.count).toBeLessThan(needed);
    expect(early.text).toBe(`${needed} votes, ${needed - early.count} unseen`);

    const received = stepUntil(session, ({ stage }) =>
      stage.election.ballots.some(({ name, candidate, agree }) => name === candidate && agree >= needed),
    );
    expect(findCount(received.stage)!.text).toMatch(`votes, ${needed} needed`);
  },
);

test("a card's table and its sentence count the same failures, also after the lasting fault has ended", () => {
  const clock = (speed: string) => ({ clock: { server: 's2', speed } });
  const session = play([4, { cut: 's3 > all except s3' }], [7, clock('50%')], [9, clock('100%')], [26, CALM], [30]);
  const { comparison, writes } = liveOf(session).results[0]!;
  expect(writes.failed).toBeGreaterThan(0);
  expect(comparison!.during).toMatchObject({ failed: writes.failed, unknown: writes.unknown });
});

test("a deposed leader's word about a session is told as its word", () => {
  const clock = { clock: { server: 's2', speed: '200%' } };
  const { rows } = liveOf(play([4, { pause: 's3' }], [6, FULL_DISK], [8, clock], [20, CALM], [21])).progress;
  expect(listStoryRows(rows).map((row) => rowText(row, null))).toContain('s3 tells bob that its session has expired.');
});

test('the caption has no latency while a backlog waits', () => {
  const session = play(...delay(4, 's1', 's3', '2s'), [8, CALM], [8.9]);
  const frame = frameAt(session, NOTHING);
  expect(frame.live.clients[0]!.waitingWrites).toBeGreaterThan(0);
  expect(statusCaptions(frame)[0].text).not.toContain('take about');
  expect(statusCaptions(frameAt(playTo(session, 20), NOTHING))[0].text).toContain('take about');
});

test('a chart and its card have the same time without a quorum, and the title has the time of the takeover', () => {
  const session = play([4, { remove: 's3' }], [6, FULL_DISK], [10, { pause: 's2' }], [14, CALM], [30]);
  const chart = takeoverOf(session);
  const card = liveOf(session).results[0]!;
  expect(chart.rows.find(({ phase }) => phase === 'no-quorum')!.took).toBe('4 s');
  expect(listRemarks(card)).toContain('No quorum was possible for 4 s.');

  const [election, leader] = card.parts;
  expect(card.parts.map(partLabel)).toEqual([
    'Until s2 began the election it won, after syncLimit',
    'Until s2 led',
    'Until alice was back',
  ]);
  expect(chart.titleAt).toBe(4e6 + election!.durationUs + leader!.durationUs);
});

const timeOfRow = (session: Session, text: string) =>
  listStoryRows(liveOf(session).progress.rows).find((row) => rowText(row, null).includes(text))!.at;

test('an expiry that a takeover commits has the time of the takeover', () => {
  const session = playOn(openGroup(3, 3), [3, { pause: 's3' }], [6, { kill: 's1' }], [16, { resume: 's3' }], [19]);
  expect(timeOfRow(session, 'deletes /online/bob')).toBe(takeoverOf(session).titleAt);
});

test("a deposed leader's attempt to expire a session has the time of the attempt", () => {
  const cut = { cut: 's3 > all except s3' };
  const session = playOn(openGroup(3, 11), [3, cut], [6, { pause: 's1' }], [9, { resume: 's1' }], [16]);
  const attempt = liveOf(session)
    .progress.rows.map(({ steps }) => steps[0])
    .find(({ facts }) => facts.kind === 'expiry' && facts.client === 'alice')!;
  expect(timeOfRow(session, 'attempt to expire alice’s session')).toBe(attempt.at);
});

test("a card's table says when it was last counted", () => {
  const slowDisk = { disk: { server: 's3', slow: 100 } };
  const session = play([3, slowDisk], [5, { kill: 's1' }], [9, { kill: 's3' }], [12, { start: 's1' }], [18]);
  const { at, comparison } = liveOf(session).results[0]!;
  expect([RESULT_TEXT.during(at), comparison!.during.confirmed]).toEqual(['During, as of 8.232 s', 9]);
});

test("a card's first row ends with the election that succeeded, not with an earlier one", () => {
  const session = playOn(openGroup(5, 4), [3, { kill: 's5' }], [3.1, { kill: 's4' }], [10]);
  expect(partLabel(liveOf(session).results[0]!.parts[0]!)).toBe('Until s3 began the election it won');
});

test('the sum of several stops is a lower bound', () => {
  const session = playOn(openGroup(3, 17), [3, { kill: 's3' }], [5, { start: 's3' }], [5.5, { kill: 's2' }], [11]);
  expect(impactText(liveOf(session).results[0]!).join('')).toBe('Writes stopped 2 times, for at least 841 ms in all.');
});

test("Why? doesn't repeat an expiry that Story has", () => {
  const session = playOn(openGroup(3, 2), [3, { isolate: 'leader' }], [20, { heal: 'all' }], [35]);
  const { progress, results } = liveOf(session);
  const causes = resultCauses(session, results[0]!, null);
  const rest = { open: null, failedLines: [], prints: [], upcoming: [], points: [], end: null, reached: 0 };
  const texts = listEntries({ ...rest, rows: listStoryRows(progress.rows), results, causes }).map((entry) => {
    if (entry.kind === 'row') return rowText(entry.row, null);
    return entry.kind === 'cause' ? entry.cause.text : '';
  });

  expect(causes.filter(({ text }) => text.includes('deletes /online/bob'))).toHaveLength(1);
  expect(texts.filter((text) => text.includes('deletes /online/bob'))).toHaveLength(1);
});

function compareAfter(session: Session, second: number, line: object) {
  const end = session.time / 1e6;
  moveTo(session, { jumpTo: second * 1e6 });
  performClick(session, JSON.stringify(line), second * 1e6);
  return compareWith(playTo(session, end), { branch: 0, since: null })!;
}

test('Compare sets an action against no routine event, and lists no reply that both runs have', () => {
  const { first } = compareAfter(play([4, { pause: 's3' }], [9, { resume: 's3' }], [10]), 7, { kill: 's3' });
  expect(first).toMatchObject({ mine: { text: 's3 is killed' }, theirs: null });

  const { followed } = compareAfter(play([4, { alice: 'set /alice x' }], [5]), 4, { alice: 'delete /alice' });
  expect(followed.find(({ subject }) => subject === 'alice')).toMatchObject({
    mine: 'calls delete /alice',
    theirs: '',
  });
});
