import { expect, test } from 'vitest';
import { makeZxid } from '../../src/base/zxid.ts';
import { makeEventLog } from '../../src/view/record/event-log.ts';
import { timelineViewModel, type TimelineViewModel, type TimelineRequest } from '../../src/view/timeline/view-model.ts';
import { findPointerTarget, latencyY, layOutLanes } from '../../web/panes/timeline/lane-layout.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { eventCount, type Session } from '../../web/worker/session.ts';
import { NOTHING, sessionAt } from '../web/moment.ts';
import { PARTITIONED, sessionOf, TWO_LEADERS } from './partitioned.ts';

const WHOLE = { view: null, cells: 300 };

function timelineOf(session: Session, request: Partial<TimelineRequest> = {}): TimelineViewModel {
  return frameAt(session, { ...NOTHING, timeline: { ...WHOLE, ...request } }).timeline!;
}

const partitioned = sessionOf(PARTITIONED, TWO_LEADERS);

test('lanes show roles, epochs, and faults', () => {
  const { lanes, network } = timelineOf(partitioned);
  const epochs = lanes.map(({ phases }) => phases.flatMap(({ role, epoch }) => (role === 'leader' ? [epoch] : [])));
  expect(epochs).toEqual([[], [], [2], [], [1]]);
  expect(lanes.map(({ faults }) => faults.length)).toEqual([1, 0, 0, 0, 0]);
  expect(network).toMatchObject([{ faults: [{ title: 'Partition' }] }]);
  const crash = timelineOf(sessionAt('failures/leader-crash', 880));
  expect(crash.faultEvents).toMatchObject([[{ label: 'Kill', node: 2 }]]);
  expect(crash.lanes[2]!.phases.find(({ role }) => role === 'down')!.from).toBe(crash.faultEvents[0]![0]!.at);
});

test("drops, retransmissions, and resets appear on the affected server's lane", () => {
  const script = [
    'until: all serving',
    'link: { from: s3, to: s2, loss: 50% }',
    'wait: 8s',
    'break: s3 - s1',
    'wait: 1s',
  ];

  const { lanes } = timelineOf(sessionOf(`name: Lossy\nscript:\n${script.map((line) => `  - ${line}\n`).join('')}`, 0));
  const kinds = lanes.map(({ marks }) => marks.map(({ kind }) => kind));
  expect(kinds[1]).toEqual(expect.arrayContaining(['drop', 'retransmit']));
  expect(kinds[0]).toEqual(['reset']);
});

test("the rest of the script is previewed without running the branch, and it's exactly what then happens", () => {
  const session = sessionAt('failures/leader-crash', 100);
  const { end, lanes } = timelineOf(session);
  expect([eventCount(session), end > 800]).toEqual([100, true]);
  moveTo(session, { event: end });
  expect(timelineOf(session).lanes).toEqual(lanes);
});

test('an action changes the preview, and a lesson has none', () => {
  const session = sessionAt('basics/first-steps', 400);
  expect(timelineOf(session).faultEvents).toEqual([]);
  performClick(session, '{"kill":"s1"}', session.time);
  expect(timelineOf(session).faultEvents).toMatchObject([[{ label: 'Kill', node: 0 }]]);
  expect(timelineOf(sessionOf('name: Lesson\nscript:\n  - wait: 5s\nbeats:\n  - say: Watch.\n', 10)).end).toBe(10);
});

test('with traffic, the timeline shows 45 s and scrolls, or else the whole run', () => {
  const session = sessionAt('basics/live-ensemble', 1000);
  expect(timelineOf(session)).toMatchObject({ from: 0, to: 45e6 });
  moveTo(session, { time: 50e6 });
  expect(timelineOf(session)).toMatchObject({ from: 15e6, to: 60e6 });
  expect(timelineOf(session, { view: 'whole' })).toMatchObject({ from: 0, to: 50e6 });
  moveTo(session, { jumpTo: 5e6 });
  expect(timelineOf(session)).toMatchObject({ from: 0, to: 45e6 });
  expect(timelineOf(sessionAt('failures/leader-crash', 100)).to).toBeLessThan(3e6);
});

test('the lane of requests thins out under load, keeps errors, shades the outage, and leads from a mark to its event', () => {
  const session = sessionAt('basics/live-ensemble', 1000);
  performClick(session, '{"workload":{"clients":["alice","bob"],"as":"traffic","rate":"20/s"}}', session.time);
  moveTo(session, { time: 5e6 });
  performClick(session, '{"partition":[["leader"]]}', session.time);
  moveTo(session, { time: 8e6 });
  expect(timelineOf(session).requests!.at(-1)).toMatchObject({ outcome: 'waiting' });
  moveTo(session, { time: 19e6 });
  const viewModel = timelineOf(session);
  const requests = viewModel.requests!;
  expect(requests.length).toBeLessThan(19 * 5);
  expect(requests.map(({ outcome }) => outcome)).toEqual(expect.arrayContaining(['confirmed', 'unknown', 'failed']));
  expect(viewModel.stalls.map(({ from, to }) => [Math.round(from / 1e6), to > 14e6])).toEqual([[5, true]]);
  const layout = layOutLanes(viewModel, { width: 1400, height: 150 }, []);
  const mark = requests.find(({ outcome }) => outcome === 'unknown')!;
  const target = findPointerTarget(layout, layout.x(mark.at), latencyY(layout, mark.latencyUs), () => 'alice');
  expect(target).toMatchObject({ event: mark.event, isRequest: true });
});

test('the selected write keeps its mark beside slower ones', () => {
  const zxidsOf = (request: Partial<TimelineRequest>): number[] =>
    timelineOf(partitioned, request).requests!.flatMap(({ zxid }) => (zxid > 0 ? zxid : []));
  const neighbors = [makeZxid(2, 1), makeZxid(2, 2)];
  expect(zxidsOf({})).not.toEqual(expect.arrayContaining(neighbors));
  for (const pinned of neighbors) expect(zxidsOf({ pinned })).toContain(pinned);
});

test('a million events produce no more marks than there are cells', () => {
  const eventLog = makeEventLog();
  for (let event = 10; event < 1_000_000; event += 10) {
    eventLog.lanes.marks.push({ event, at: event, node: 0, kind: 'drop' });
  }
  const source = {
    ensemble: partitioned.cursor.ensemble,
    eventLog,
    events: 1_000_000,
    violations: [],
    timeOf: (event: number) => event,
    servers: [{ node: 0, name: 's1' }],
  };
  expect(timelineViewModel(source, 0, WHOLE).lanes[0]!.marks.length).toBeLessThanOrEqual(WHOLE.cells);
});

test('with ten servers or more, similar lanes merge', () => {
  const session = sessionOf(
    'name: Ten\nensemble: { servers: 10 }\nscript:\n  - until: all serving\n  - wait: 1s\n  - kill: s2\n  - wait: 1s\n',
    0,
  );

  const { lanes } = layOutLanes(timelineOf(session), { width: 1400, height: 130 }, []);
  expect(lanes.length).toBeLessThan(6);
  expect(lanes.flatMap(({ names }) => names)).toHaveLength(10);
  expect(lanes.map(({ names }) => names.join())).toEqual(expect.arrayContaining(['s2', 's10']));
});

test('fifteen servers with different histories fit a low timeline, and their names never overlap', () => {
  const viewModel = timelineOf(partitioned);
  const truncated = { ...viewModel.lanes[0]!, marks: [{ kind: 'truncate' as const, node: 0, event: 1, at: 1 }] };
  const fifteen = {
    ...viewModel,
    lanes: Array.from({ length: 15 }, (_, node) => ({ ...truncated, node, name: `s${node + 1}` })),
  };

  const { lanes, height } = layOutLanes(fifteen, { width: 390, height: 90 }, [7]);
  expect(lanes).toHaveLength(15);
  expect(height).toBeLessThanOrEqual(90);
  const named = lanes.filter(({ isNamed }) => isNamed);
  expect(named.map(({ name }) => name)).toContain('s8');
  expect(Math.min(...named.slice(1).map(({ top }, i) => top - named[i]!.top))).toBeGreaterThanOrEqual(10);
});
