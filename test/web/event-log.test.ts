import { expect, test } from 'vitest';
import { performAction } from '../../src/actions/action.ts';
import { makeZxid } from '../../src/base/zxid.ts';
import { makeEnsemble } from '../../src/ensemble/ensemble.ts';
import { makeEnsembleSpec } from '../../src/ensemble/spec.ts';
import { threadKindOf } from '../../src/ensemble/thread-names.ts';
import { makeTrace } from '../../src/ensemble/trace.ts';
import { makeMeasurementState } from '../../src/measurements/state.ts';
import { makeChecker } from '../../src/properties/checker.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { committedUpTo, isCommitted } from '../../src/view/record/commits.ts';
import { countEntriesUpTo, makeEventLog, eventLogUpTo, logEvent } from '../../src/view/record/event-log.ts';
import { mainCauses } from '../../web/worker/causes.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { startAll } from '../support/start-all.ts';
import { ALL, sessionAt } from './moment.ts';

const session = sessionAt('failures/leader-crash', 880);
const eventLog = session.branches[0]!.eventLog;

test('a stalled thread is marked as a fault on the timeline', () => {
  const ensemble = makeEnsemble(makeEnsembleSpec());
  startAll(ensemble);
  const stalled = makeEventLog();
  const kind = threadKindOf('SyncThread');
  for (const action of [
    { type: 'stall', node: 0, kind, forUs: null, onlyLiving: false },
    { type: 'unstall', node: 0, kind },
  ] as const) {
    performAction(ensemble, action);
    logEvent(
      stalled,
      ensemble,
      { measurements: makeMeasurementState([]), checker: makeChecker(ensemble) },
      makeTrace(),
    );
  }

  expect(stalled.lanes.faultEvents).toMatchObject([{ label: 'Stall', node: 0 }]);
});

test('truncating an event log drops only the later events', () => {
  const event = eventLog.entries[10]!.event;
  const part = eventLogUpTo(eventLog, event);
  expect(part.entries).toEqual(eventLog.entries.slice(0, 11));
  expect(part.processes.servers).toEqual(eventLog.processes.servers.filter((phase) => phase.event <= event));
  expect(part.keyEvents).toEqual(eventLog.keyEvents.filter((key) => key.event <= event));
  expect(countEntriesUpTo(eventLog, event)).toBe(11);
  expect(countEntriesUpTo(eventLog, event - 1)).toBe(10);
  expect(countEntriesUpTo(makeEventLog(), 5)).toBe(0);
});

test('the committed history grows with the run', () => {
  expect([...committedUpTo(eventLog, 0)]).toEqual([]);
  const committed = committedUpTo(eventLog, 880);
  expect(committed.get(1)?.counter).toBe(3);
});

test('a transaction that the new leader skips is not committed, although a later one is', () => {
  const text = `name: A hole
mutations: ZOOKEEPER-4925
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - alice: create /a
  - until: all has synced 1.2
  - cut: [s3 > s2, s1 > s3]
  - drop: { type: PROPOSAL, to: s1, zxid: 1.3 }
  - { alice: create /b, async: true }
  - { alice: create /c, async: true }
  - until: s1, s3 has synced 1.4
  - kill: s3
  - until: leader is s1
  - until: s1, s2 serving
`;

  const run = openRun(parseScenario(text, 'hole.yaml'));
  const log = makeEventLog();
  runToEnd(run, (ensemble) =>
    logEvent(log, ensemble, { measurements: makeMeasurementState([]), checker: makeChecker(ensemble) }, makeTrace()),
  );

  const committed = committedUpTo(log, log.upTo);
  expect([2, 3, 4].map((counter) => isCommitted(committed, makeZxid(1, counter)))).toEqual([true, false, true]);
});

test('the key events are sentences in order, in a window around the cursor, with faults marked', () => {
  const { list } = frameAt(session, { ...ALL, list: { mode: 'key', first: 'cursor', count: 5 } });
  expect(list!.rows).toHaveLength(5);
  expect(list!.rows[list!.cursor - list!.first]!.event).toBe(eventLog.keyEvents.at(-1)!.event);
  const { rows } = frameAt(session, { ...ALL, list: { mode: 'key', first: 0, count: 200 } }).list!;
  expect(rows.filter(({ text }) => text === '')).toEqual([]);
  expect(rows.map(({ event }) => event)).toEqual(rows.map(({ event }) => event).toSorted((a, b) => a - b));
  expect(rows.filter(({ isFault }) => isFault).map(({ subject }) => subject)).toEqual(['s3']);
});

test('a commit has three main causes, newest first', () => {
  const commit = eventLog.keyEvents.findLast(({ txn }) => txn !== null)!;
  const causes = mainCauses(session, commit.event);
  expect(causes.map(({ event }) => event)).toEqual(
    [commit, ...causes]
      .map(({ event }) => event)
      .toSorted((a, b) => b - a)
      .slice(1),
  );

  expect(causes).toHaveLength(3);
  expect(mainCauses(session, 5000)).toEqual([]);
});

test('every event has a row of its own in the full list', () => {
  const { list } = frameAt(session, { ...ALL, list: { mode: 'all', first: 100, count: 30 } });
  expect(list!.rows.map(({ event }) => event)).toEqual(Array.from({ length: 30 }, (_, i) => 101 + i));
  expect(list!.cursor).toBe(879);
});
