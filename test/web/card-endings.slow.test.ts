// A card measures the outage as `run` does, and says how the run ended.

import { expect, test } from 'vitest';
import { describeEndState } from '../../src/view/end-state-text.ts';
import { headlineText, listRemarks, lossesText } from '../../web/text/fault-result.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { click, openAtFault, playTo } from './menu-faults.ts';
import { resultCauses } from './why.ts';

const cardOf = (session: Session) => activeBranch(session).eventLog.live.faults.results.at(-1)!;

/** A number waits for that many seconds, and anything else is a click. */
function play(plan: readonly (number | object)[], session = openAtFault()): Session {
  for (const step of plan) {
    if (typeof step === 'number') playTo(session, session.time + step * 1e6);
    else click(session, [step]);
  }
  return session;
}

const DOWN = { kill: ['s1', 's2'] };
const NO_DNS = { dns: { server: 's3', resolves: 'false' } };

test.for([
  ['set /a x', 0.1],
  ['set /a x', 0.5],
  ['set /a x', 20],
  ['get /a', 0.2],
  ['get /a', 20],
] as const)('%s at %d/s has one stop, as long as the measured outage', { tags: ['release'] }, ([command, rate]) => {
  const text = `name: t\nclients: [a]\nscript: [a: create /a, workload: { clients: a, as: app, do: ${command}, rate: ${rate}/s }]`;
  const session = play(
    [DOWN, 30, { start: ['s1', 's2'] }, 15],
    openAtFault(undefined, () => text),
  );
  const { outageUs } = session.cursor.monitor.measurements.workloads.get('app')!;
  expect(cardOf(session).impact).toMatchObject({ kind: 'stopped', count: 1, durationUs: expect.closeTo(outageUs, -4) });
});

test.for([
  [[NO_DNS, 4, { restart: 's1' }, 8], /s1 was still outside the quorum, because the leader’s DNS name/],
  [[{ network: { loss: '40%' } }, 27, { network: { loss: '1%' } }, 20], /all links \(40% loss, then 1% loss\)/],
  [[{ network: { loss: '40%' } }, 0.1, { network: { loss: '1%' } }, 5], /all links \(1% loss\)\. Writes (?!stopped)/],
  [[{ hold: { type: 'COMMIT', to: 's1' } }, 0.1, { calm: 'all' }, 5], /Writes weren’t interrupted\./],
  [[DOWN, 5, { start: 's1' }, 8], /possible for [\d.]+ s\..* you started s1, which made a quorum possible again\./],
  [[{ pause: 's3' }, 4, { resume: 's3' }, 5], /possible for 4 s\..* 4 s after s3 was paused, you resumed s3\.$/],
  [
    [{ partition: [['s3']] }, 20, { heal: 'all' }, 20],
    /20 s after s3 was isolated, you healed the network\. s3 rejoined and discarded 1\.15 and 1\.16/,
  ],
  [
    [NO_DNS, 4, { dns: { server: 's3', resolves: 'true' } }, 4],
    /^You broke s3’s DNS name\..*you restored s3’s DNS name\.$/,
  ],
  [[{ disk: { server: 's2', slow: '100' } }, 10, { kill: 's1' }, 45], /alice was interrupted, and writes took up to/],
] as const)('the card after %j matches %s', ([plan, pattern]) => {
  const card = cardOf(play(plan));
  expect([headlineText(card, null), ...listRemarks(card)].join(' ')).toMatch(pattern);
});

test("Why? says why a leader's slow clock did no harm", () => {
  const session = play([{ clock: { server: 's3', speed: '10%' } }, 15]);
  expect(JSON.stringify(resultCauses(session, cardOf(session).event))).toMatch(/No follower timed out/);
});

test("each direction's repair ends its own fault", () => {
  const [there, back] = [
    { from: 's1', to: 's2' },
    { from: 's2', to: 's1' },
  ];
  const session = play([
    { link: { ...there, loss: '5%' } },
    { link: { ...back, loss: '5%' } },
    1,
    { link: back },
    { link: there },
  ]);
  const [first, second, ...repairs] = activeBranch(session).eventLog.live.faults.actions.slice(-4);
  expect(repairs).toMatchObject([second, first].map((fault) => ({ isRepair: true, ends: [fault!.event] })));
});

test('a one-time fault has no table of before and during', () => {
  expect(cardOf(play([{ disk: { server: 's3', fail: 'fsync' } }, 8])).comparison).toBeNull();
});

test("the state that's left has the quorum and the broken rules", () => {
  const session = play(
    [DOWN, 20],
    openAtFault(undefined, (text) => `${text}\neventually: [alice is connected]`),
  );
  expect(describeEndState(cardOf(session).end).join(' ')).toMatch(
    /^There’s no quorum.* “alice is connected” doesn’t hold/,
  );
});

test.for([
  [{ network: { loss: '40%' } }, 27, { network: { loss: '1%' } }, 20],
  [{ pause: 's3' }, 11, { resume: 's3' }, 2.5, { pause: 'leader' }, 28],
  [{ pause: ['s1', 's2'] }, 17, { resume: 'all' }, 5],
  [{ disk: { server: 's2', full: 'true' } }, 3, { cut: 's1 <> s3' }, 17],
  [NO_DNS, 4, { restart: 's1' }, 18],
])('every revision after %j speaks of the past, and divides only a single outage', (plan) => {
  // A server with a full disk reconnects in a loop, and a slower network gives that loop fewer events.
  const network = JSON.stringify(plan).includes('full') ? '\nnetwork: { latency: 20ms }' : '';
  const session = play(
    plan,
    openAtFault(undefined, (text) => text + network),
  );

  const { results } = activeBranch(session).eventLog.live.faults;
  const texts = results.map((card) => [headlineText(card, null), ...listRemarks(card)].join(' '));
  expect(texts.length).toBeGreaterThan(0);
  expect(texts.filter((text) => /\b(?:is|are|has|have|will|can|leads|yet|doesn’t|hasn’t|isn’t)\b/.test(text))).toEqual(
    [],
  );

  const divided = results.filter(({ parts }) => parts.length > 0);
  expect(divided.filter(({ impact }) => impact.kind === 'stopped' && impact.count > 1)).toEqual([]);
});

test('without traffic, a card says how long there was no quorum', () => {
  const session = openAtFault('basics/one-write');
  const card = cardOf(play([DOWN, 31, { alice: 'set /flag blue' }, 0.01, { calm: 'all' }, 20], session));
  expect(headlineText(card, null)).toMatch(/No write was possible for 31\.\d s\./);
  expect(listRemarks(card)).toContain('No quorum was possible for 31 s.');
  expect(lossesText(card)).not.toContain('waited');
});
