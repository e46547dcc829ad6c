import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { currentMeasurements } from '../../src/measurements/measure.ts';
import { advanceSimulation } from '../../src/simulation/simulation.ts';
import { impactText } from '../../web/text/fault-result.ts';
import { formatOutage, multipleLeadersText, summarizeRequests } from '../../web/text/metrics.ts';
import { leadingViolationOf } from '../../web/worker/facts/findings.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { performClick, openSession } from '../../web/worker/perform-action.ts';
import { QUERIES } from '../../web/worker/queries.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { expectTexts } from '../support/messages.ts';
import { NOTHING, sessionAt } from './moment.ts';

test('clients, expired sessions and leaders have lanes on the axis of the charts', async () => {
  const { lanes, to } = await QUERIES.metrics(sessionAt('basics/session-expiry', 3000));
  const [alice, bob] = lanes.clients;
  const [expiry] = alice!.expired;

  // A paused client learns that its session has expired only when it continues. It then opens a new one.
  expect(expiry!.news).toEqual({ kind: 'heard', afterUs: expect.toSatisfy((us: number) => us > 0) });
  expect(alice!.spans.length).toBeGreaterThan(1);
  expect(bob!.expired).toEqual([]);
  expect(lanes.leaders.map(({ name }) => name)).toEqual(['s3']);
  expect(lanes.leaders[0]!.to).toBe(to);
});

const spansOf = ({ spans }: { spans: readonly { name: string }[] }): string[] => spans.map(({ name }) => name);

test('real clients have one lane per session, and a lost lock names its next holder', async () => {
  const session = openSession({ text: readFileSync('test/kept/lock-expired.ndjson', 'utf8'), file: 'session' });
  for (let second = 1; second <= 15; second++) moveTo(session, { time: second * 1_000_000 });
  const { lanes } = await QUERIES.metrics(session);
  const [holder, waiter] = lanes.clients;
  expect(lanes.clients.map((lane) => `${lane.name}: ${spansOf(lane).join(' ')}`)).toEqual([
    '127.0.0.1:51806: s1',
    '127.0.0.1:55300: s3',
    '127.0.0.1:51426: s1',
  ]);

  expect(holder!.expired).toMatchObject([{ lock: '/lock' }]);
  // The client was cut off. It learned of the loss when it reached a server again.
  expect(holder!.expired[0]!.news).toEqual({ kind: 'heard', afterUs: expect.toSatisfy((us: number) => us > 0) });
  expect(waiter!.expired).toEqual([]);
  expect(lanes.locks.map((lock) => `${lock.path}: ${spansOf(lock).join(' ')}`)).toEqual([
    '/lock: 127.0.0.1:51806 127.0.0.1:55300',
  ]);
});

test('an ephemeral znode counts as a lock once a live session takes it over', async () => {
  const { lanes } = await QUERIES.metrics(sessionAt('basics/session-expiry', 3000));
  expect(lanes.locks.map((lock) => `${lock.path}: ${spansOf(lock).join(' ')}`)).toEqual(['/lock: alice bob']);
});

test('a slow disk shows in the fsync chart', async () => {
  const session = sessionAt('failures/leader-crash', 450);
  const slowest = async (): Promise<number> =>
    (await QUERIES.metrics(session)).figures.find(({ name }) => name === 'fsync')!.max;
  const before = await slowest();
  performClick(session, '{"disk":{"server":"s3","slow":1000}}', session.time);
  performClick(session, '{"alice":"set /motd slow"}', session.time);
  moveTo(session, { time: session.time + 500_000 });
  expect(await slowest()).toBeGreaterThan(10 * before);
});

test('the monitor shows the loss of a leader, and what clients do', async () => {
  const session = sessionAt('failures/leader-crash', 850);
  const viewModel = await QUERIES.metrics(session);
  const of = (name: string) => viewModel.figures.find((figure) => figure.name === name)!;
  const serving = of('serving').values;

  // The leader dies. The other servers leave their roles, and serve again after an election.
  expect(serving.filter((value, i) => value !== serving[i - 1])).toEqual([0, 1, 3, 2, 0, 2]);
  expect(of('connections').max).toBe(1);
  expect(of('requests').max).toBeGreaterThan(0);
  expect(of('nodes').now).toBeGreaterThan(5);
  expect(viewModel.here).toBe(viewModel.times.length - 1);

  moveTo(session, { event: 400 });
  const earlier = await QUERIES.metrics(session);
  expect(earlier.times).toEqual(viewModel.times);
  expect(earlier.events[earlier.here]).toBeLessThanOrEqual(400);
  expect(earlier.events[earlier.here + 1]).toBeGreaterThan(400);
});

test('the monitor names a deposed leader and what its clients read', async () => {
  const session = sessionAt('failures/stale-sync', 784);
  await expectTexts('view/two-leaders.txt', {
    'failures/stale-sync': multipleLeadersText(frameAt(session, NOTHING).stage.servers),
  });
  moveTo(session, { event: 480 });
  expect(multipleLeadersText(frameAt(session, NOTHING).stage.servers)).toBe('');
});

const EVERYTHING = { client: null, kind: null, width: 900, height: 400 };

function playUntil(session: Session, seconds: number): void {
  while (session.time < seconds * 1_000_000) {
    moveTo(session, { time: Math.min(seconds * 1_000_000, session.time + 1_000_000) });
  }
}

test('the rate of requests covers at least a second, so an idle ensemble has a low one', async () => {
  const session = sessionAt('basics/first-steps', 1);
  playUntil(session, 3);
  const { max } = (await QUERIES.metrics(session)).figures.find(({ name }) => name === 'requests')!;
  expect(max).toBeGreaterThan(0);
  expect(max).toBeLessThan(20);
});

test.for([
  ['kill: leader', '1'],
  ['pause: leader', '2'],
  ['partition: [[leader]]', '3'],
] as const)('after `%s`, the table, the sentence, and the files agree with the measurements', async ([fault, seed]) => {
  const text = `name: Mine
clients: [{ name: app, count: 3 }]
script:
  - until: all serving
  - app1: get /
  - workload: { clients: app, do: set / x, rate: 2/s }
  - wait: 3s
  - ${fault}
  - wait: 1min
`;

  const session = openSession({ text, file: 'mine', seed });
  playUntil(session, 25);
  const { report, plot, kind } = await QUERIES.requestMetrics(session, EVERYTHING);
  const measured = currentMeasurements(
    activeBranch(session).simulation.monitor.measurements,
    activeBranch(session).simulation.ensemble,
    session.time,
  );

  const valueOf = (name: string): number => measured.find((each) => each.name === `app ${name}`)!.value!;
  const { whole, faultless, faults } = report;
  for (const outcome of ['confirmed', 'failed', 'unknown', 'lost'] as const) {
    expect(whole[outcome]).toBe(valueOf(outcome));
    expect(faultless[outcome] + faults[0]!.totals[outcome]).toBe(whole[outcome]);
  }

  expect(whole.outageUs! / valueOf('outage')).toBeCloseTo(1, 1);
  expect(whole.p99! / valueOf('p99')).toBeCloseTo(1, 1);
  expect(faults[0]!.totals.outageUs).toBe(whole.outageUs);
  expect(summarizeRequests(report, kind).join('')).toContain(`for a client was ${formatOutage(whole)}.`);
  expect(
    plot.shapes.flatMap((shape) => ('role' in shape && ['shade', 'area'].includes(shape.role) ? [shape.role] : [])),
  ).toEqual(['shade', 'area']);

  const rows = (await QUERIES.requestsFile(session, { ...EVERYTHING, format: 'csv' })).trim().split('\n').slice(1);
  expect(rows.filter((row) => /^app\d,set \/ x,[\d.]+,[\d.]+,confirmed,,\d+$/.test(row))).toHaveLength(whole.confirmed);

  expect(rows.filter((row) => /,(failed|unknown),[A-Z]+,/.test(row))).toHaveLength(whole.failed + whole.unknown);
  expect(await QUERIES.requestDetails(session, plot.points[0]!.request)).toEqual({
    operation: 'set / x',
    error: null,
  });

  expect((await QUERIES.requestMetrics(session, { ...EVERYTHING, kind: 'read' })).report.whole.confirmed).toBe(1);
});

test('a session that only an isolated leader expired is not shown as lost', async () => {
  const session = sessionAt('basics/first-steps', 1);
  playUntil(session, 3);
  performClick(session, '{"partition":[["leader"]]}', session.time);
  playUntil(session, 40);
  expect((await QUERIES.metrics(session)).lanes.clients.map(({ expired }) => expired)).toEqual([[], []]);
});

test('after every disk is wiped, the loss leads the sentence, the card, and the violations', async () => {
  const lines = [
    'until: app is connected',
    'workload: { clients: app, do: set / x, rate: 2/s }',
    'wait: 2.2s',
    'kill: all',
    'wipe: all',
    'start: all',
  ];

  const text = `name: Wiped\nclients: [app]\nscript:\n${[...lines, 'wait: 1min'].map((line) => `  - ${line}\n`).join('')}`;
  const session = openSession({ text, file: 'mine' });
  advanceSimulation(activeBranch(session).simulation);
  const { report, kind } = await QUERIES.requestMetrics(session, EVERYTHING);
  expect(summarizeRequests(report, kind).join('')).toMatch(
    /^5 confirmed writes were lost\. The longest outage for a client was at least/,
  );

  const { eventLog } = activeBranch(session);
  expect(impactText(eventLog.live.faults.results[0]!).join('')).toMatch(/^5 confirmed writes were lost/);
  expect(leadingViolationOf(activeBranch(session))?.property).toBe('I-LOSS');
});
