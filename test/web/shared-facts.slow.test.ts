// Runs in which a pane could easily state its own version of a session's deadline, its end, who is running, or an
// outage.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { clientView } from '../../src/ensemble/views.ts';
import { startReportCollector } from '../../src/explain/report/collect.ts';
import { spaceTimeSvg } from '../../src/explain/report/space-time.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { sessionDetails } from '../../src/view/inspector/client-details.ts';
import { formatTimeUntil } from '../../src/view/inspector/thread-rows.ts';
import { lessonViewModel } from '../../src/view/lesson/view-model.ts';
import { buildActivityLanes } from '../../src/view/record/lanes.ts';
import { headlineText, impactText, listRemarks, lossesText, measuredText } from '../../web/text/fault-result.ts';
import { lostSessionText } from '../../web/text/metrics.ts';
import { formatOutage } from '../../web/text/metrics.ts';
import { stallLabels } from '../../web/text/timeline.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { requestMetrics } from '../../web/worker/live/request-metrics.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { everyNth } from '../support/sample.ts';
import { chartAt, electionUs } from './chart-oracles.ts';
import { openLive, playTo } from './live-run.ts';
import { openGroup } from './menu-sequences.ts';
import { ALL, NOTHING, sessionAt } from './moment.ts';

const scenario = (lines: string, ensemble = 'servers: 3'): string =>
  `name: Facts\nensemble: { ${ensemble} }\nclients: [{ name: alice, servers: [s1] }]\nscript: [{ until: all serving }, ${lines}, { wait: 40s }]`;
const open = (text: string): Session => openSession({ text, file: 'facts.yaml', event: 0 });
const logOf = (session: Session) => activeBranch(session).eventLog;
const lanesOf = (session: Session) =>
  buildActivityLanes(logOf(session), makeNameLookup(session.cursor.ensemble), session.time);
const cardOf = (session: Session) => logOf(session).live.faults.results.at(-1)!;
const deadlineAt = (session: Session, second: number) =>
  frameAt(playTo(session, second), NOTHING).stage.clients.find(({ isUp }) => !isUp)?.expiresAt;

test("the facts import no pane's folder", () => {
  const sources = readdirSync('src/view/facts').map((name) => readFileSync(`src/view/facts/${name}`, 'utf8'));
  expect(new Set(sources.join().match(/(?<=from '\.\.\/)[\w-]+/g))).toEqual(new Set(['record']));
});

test.for([5, 5.2, 5.45, 5.7, 5.85, 8.5])("the card has the election's true length after a kill at %d s", (second) => {
  const session = playTo(playTo(openLive(), second, { kill: 'leader' }), second + 5);
  const card = cardOf(session);
  const established = logOf(session).entries.findLast(({ notes }) => notes.some(({ type }) => type === 'established'))!;
  const inMessages = electionUs(chartAt(session, established.event));

  expect(card.parts.map(({ until }) => until)).toEqual(['election', 'leader', 'client']);
  const ledAfterUs = card.parts[0]!.durationUs + card.parts[1]!.durationUs;
  expect(ledAfterUs).toBe(established.at - Math.round(second * 1e6));
  expect(Math.abs(inMessages - ledAfterUs)).toBeLessThan(2000);
  expect(headlineText(card, null)).toMatch(/No write was possible for [\d.]+ m?s\./);
});

test('an outage lasts from the first kill if the next leader is killed before any client is back', () => {
  const session = playTo(openLive(5), 3.1, { kill: 'leader' });
  playTo(playTo(session, 3.45, { kill: 'leader' }), 12);
  const { downtime, parts } = cardOf(session);
  expect(downtime?.from).toBe(3.1e6);
  expect(parts.map(({ until }) => until)).toEqual(['election', 'leader', 'client']);
  expect(frameAt(session, ALL).timeline!.stalls).toMatchObject([downtime]);

  const { event } = logOf(session).live.steps.findLast(({ facts }) => facts.kind === 'established')!;
  expect(chartAt(session, event).rows.map(({ detail }) => detail)).not.toContain('for 4 candidates');
});

test('an outage lasts from the partition, on the card and the strip, at whichever moment of the takeover it is healed', () => {
  // After a partition at this time, TCP's backoff outlasts the followers' timeout, so even a heal before the election
  // is too late.
  const isolated = () => playTo(openLive(), 3.4, { isolate: 'leader' });
  const { steps } = logOf(playTo(isolated(), 16)).live;
  const moments = steps
    .filter(({ at, sequence }) => at > 3.4e6 && sequence.topic === 'election')
    .map(({ at }) => at / 1e6);
  expect(moments.length).toBeGreaterThan(2);

  for (const second of [moments[0]! - 0.01, ...everyNth(moments, 3), moments.at(-1)!]) {
    const session = playTo(isolated(), second, { heal: 'all' });
    for (const later of [0.005, 0.05, 0.3, 1]) {
      expect(frameAt(playTo(session, second + later), ALL).timeline!.stalls).toMatchObject([
        { from: 3.4e6, isDowntime: true },
      ]);
    }
    expect(cardOf(playTo(session, 22)).downtime?.from).toBe(3.4e6);
  }
});

test('if the clients have been waiting since long before an outage, the card tells their wait', () => {
  const session = playTo(openLive(), 3.1, { partition: [['alice', 'bob']] });
  playTo(playTo(session, 4, { pause: 'leader' }), 4.05, { resume: 'all' });
  playTo(playTo(session, 8, { kill: 'leader' }), 8.1, { heal: 'all' });

  const card = cardOf(playTo(session, 14));
  expect(card.downtime).toBeNull();
  expect(impactText(card).join('')).toMatch(/^Writes stopped for [5-8](?:\.\d)? s\.$/);
});

test("an outage doesn't begin at a heal that leaves a spare follower in TCP's backoff", () => {
  const session = playTo(playTo(openLive(), 3.4, { isolate: 's1' }), 7.9, { heal: 'all' });
  playTo(playTo(session, 8, { kill: 'leader' }), 16);

  expect(logOf(session).live.faults.actions.at(-2)?.backoffUs).toBeGreaterThan(100_000);
  expect(frameAt(session, ALL).timeline!.stalls.at(-1)).toMatchObject({ from: 8e6, isDowntime: true });
});

test("before its card is due, an outage begins at its fault, and not at the servers' first start", () => {
  const session = open(`
name: Facts
clients: [{ name: alice, timeout: 30s }]
script:
  - until: alice is connected
  - { pick: leader, as: old }
  - move: { client: alice, to: old }
  - until: alice is connected to old
  - partition: [[old, alice]]
  - { alice: create /a, async: true }
  - until: leader is not old
  - heal: all
  - until: old is FOLLOWING
`);

  const { stalls } = frameAt(playTo(session, 14), ALL).timeline!;
  const { actions, results } = logOf(session).live.faults;

  expect(results).toEqual([]);
  expect(stalls).toMatchObject([{ from: actions.find(({ isRepair }) => !isRepair)!.at, isDowntime: true }]);
});

test('an outage has one length on the card and the strip, and what the clients measured is in Metrics', () => {
  const session = playTo(playTo(openLive(), 5, { isolate: 'leader' }), 22);
  const card = cardOf(session);
  const [, total] = impactText(card);
  const text = [headlineText(card, null), ...listRemarks(card), lossesText(card)].join(' ');

  expect(text.match(/[\d.]+ m?s\b/g)).toEqual([total]);
  expect(listRemarks(card)).toEqual([]);
  expect(frameAt(session, ALL).timeline!.stalls.map((stall) => stallLabels(stall).at(-1))).toEqual([total]);
  expect(measuredText(card)).toContain('clients waited 10.7 s');

  const { whole } = requestMetrics(playTo(playTo(session, 22, { pause: 's1' }), 25), {
    client: null,
    kind: null,
    width: 400,
    height: 200,
  }).report;

  expect([whole.isUnfinished, formatOutage(whole)]).toEqual([true, '13.0 s']);
});

test.for([
  [3, 5],
  [5, 6.3],
] as const)(
  'with %d servers and the leader isolated at %d s, the strip has no other length before the card',
  ([servers, second]) => {
    const session = playTo(openLive(servers), second, { isolate: 'leader' });
    const labels = new Set<string>();
    for (let now = second + 2; logOf(session).live.faults.results.length === 0; now += 0.5) {
      for (const stall of frameAt(playTo(session, now), ALL).timeline!.stalls) labels.add(stallLabels(stall)[0]!);
    }

    const [, total] = impactText(cardOf(playTo(session, second + 20)));
    const bounds = [...labels].flatMap((label) => /^No writes for at least ([\d.]+) s$/.exec(label)?.[1] ?? []);
    expect([...labels].slice(bounds.length)).toEqual([`No writes for ${total}`]);
    expect(Number(bounds.at(-1))).toBeLessThanOrEqual(parseFloat(total));
  },
);

test('a write that’s confirmed between two losses of the quorum divides the outage', () => {
  const session = playTo(playTo(openGroup(3, 935), 3.073, { 'power-loss': 's2' }), 3.151, { stop: 's1' });
  playTo(playTo(session, 5.364, { start: 's2' }), 9.378, { 'power-loss': 's3' });

  const { stalls } = frameAt(playTo(session, 34.378), ALL).timeline!;
  expect(stalls.map((stall) => stallLabels(stall)[0])).toEqual([
    expect.stringMatching(/^Clients waited 5\.\d s$/),
    'No writes for at least 25.0 s',
  ]);
});

test.for(['services/group-membership', 'services/lock'])(
  "in %s, a dead client's countdown ends when its session does",
  (id) => {
    const session = sessionAt(id, 0);
    const deadlines = new Set([2.1, 2.2, 2.3, 2.5, 3, 5].flatMap((second) => deadlineAt(session, second) ?? []));
    expect(deadlines.size).toBe(1);
    expect(logOf(playTo(session, 12)).expiries[0]!.at / 1e6).toBeCloseTo([...deadlines][0]! / 1e6, 1);
  },
);

test("in Metrics, a dead client isn't connected or waiting for news, and a plain ephemeral znode isn't a lock", () => {
  const alice = lanesOf(playTo(sessionAt('basics/ephemeral-znode', 0), 20)).clients.find(
    ({ name }) => name === 'alice',
  )!;
  expect(alice.spans.at(-1)!.to).toBeLessThan(3e6);
  expect(lostSessionText('alice', alice.expired[0]!)).toMatch(/^alice lost its session at [\d.]+ s\.$/);
});

test("a stopped leader is down in a report's diagram, and its writes don't count as its successor's", () => {
  const text = scenario('{ alice: create /a 1 }, { stop: leader }, { until: new leader }');
  const { slices, report } = startReportCollector(openRun(parseScenario(text, 'facts.yaml')));
  Array.from(slices);
  expect(spaceTimeSvg(report()).match(/class="cross"/g)).toHaveLength(1);
  expect(frameAt(playTo(open(text), 3), NOTHING).live).toMatchObject({ flow: 'none', condition: { kind: 'working' } });
});

test.for([
  ['{ isolate: leader }', null],
  ['{ alice: close }', 'closed'],
  ['{ kill: alice }', 'expired'],
])("after %s, a lesson says that the session's end is %s", ([line, end]) => {
  const text = scenario(`{ alice: create -e /a }, ${line}`, 'servers: 3, tickTime: 500ms, syncLimit: 10').replace(
    '[s1]',
    '[s1], timeout: 4s',
  );
  const session = playTo(open(text), 14);
  expect(lessonViewModel(session.cursor.ensemble, logOf(session), []).clients[0]!.sessions).toMatchObject([{ end }]);
});

test('a paused leader gives no countdown', () => {
  const session = open(scenario('{ alice: create -e /a }, { kill: alice }, { wait: 2s }, { pause: leader }'));
  expect([2, 5, 15, 35].map((second) => deadlineAt(session, second) !== null)).toEqual([true, false, true, false]);
});

test('a local session has a countdown, and its expiry has a step, a mark in Metrics, and a row on the card', () => {
  const session = playTo(open(scenario('{ alice: ls / }', 'servers: 3, localSessionsEnabled: true')), 5, {
    kill: 'alice',
  });
  const deadline = deadlineAt(session, 9)!;
  const { ensemble } = session.cursor;
  const id = clientView(ensemble, ensemble.clients[0]!.node).session;
  const inspected = sessionDetails(ensemble, id, makeNameLookup(ensemble), logOf(session));
  expect(JSON.stringify(inspected)).toContain(formatTimeUntil(deadline - ensemble.world.now));
  expect(frameAt(session, NOTHING).live.countdowns).toMatchObject([{ kind: 'session', endsAt: deadline }]);

  playTo(session, 25);
  expect(lanesOf(session).clients[0]!.expired[0]!.at / 1e6).toBeCloseTo(deadline / 1e6, 2);
  expect(JSON.stringify(logOf(session).live.steps)).toContain('s1 expires alice’s local session');
  expect(lossesText(cardOf(session))).toContain('alice lost its session.');
});
