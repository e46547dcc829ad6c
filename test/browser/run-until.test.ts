// Run until: the worker's search, forwards and backwards, without a browser.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { serverView } from '../../src/ensemble/views.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { parseStopCondition } from '../../src/simulation/stop-condition.ts';
import { seek } from '../../src/simulation/timeline.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { runSearch, searchForCondition } from '../../web/worker/run-until.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { goTo, cursorEvent, eventCount, type Session } from '../../web/worker/session.ts';
import { NOTHING, sessionAt } from '../web/moment.ts';

/** Searches and moves the cursor to the event found, as the worker does. Returns null when nothing matches. */
function find(session: Session, text: string, direction: 1 | -1 = 1): number | null {
  const running = searchForCondition(session, parseStopCondition(session.cursor.ensemble, text), direction);
  for (;;) {
    const piece = running.next();
    if (piece.done !== true) continue;
    if (typeof piece.value !== 'number') return null;

    goTo(session, piece.value);
    return piece.value;
  }
}

const ACCEPTED = (session: Session, event: number): number =>
  serverView(seek(checkpointsOf(session.branches[0]!.simulation), event).ensemble, 2).acceptedEpoch;

describe('searching forward', () => {
  test('stops at the event that makes a condition true, even beyond what has run so far', () => {
    for (const ran of [0, 900]) {
      const session = sessionAt('failures/leader-crash', ran);
      moveTo(session, { event: 0 });
      const event = find(session, 's1 is FOLLOWING')!;
      const before = serverView(seek(checkpointsOf(session.branches[0]!.simulation), event - 1).ensemble, 0);
      expect([before.state, serverView(session.cursor.ensemble, 0).state]).toEqual(['LOOKING', 'FOLLOWING']);
      expect(eventCount(session)).toBe(Math.max(ran, event));
    }
  });

  test('waits for a condition that already holds to become true again', () => {
    const session = sessionAt('failures/leader-crash', 0);
    const first = find(session, 'leader elected')!;
    const second = find(session, 'leader elected')!;
    expect(second).toBeGreaterThan(first);
    expect(frameAt(session, NOTHING).stage.servers.find(({ role }) => role === 'leading')?.name).not.toBe('s3');
  });

  test('stops where a negated condition begins to hold', () => {
    const session = sessionAt('failures/leader-crash', 0);
    find(session, 's3 is down');
    const killed = cursorEvent(session);
    const event = find(session, 'not s3 is down');
    moveTo(session, { event: killed });
    expect([event! > killed, event]).toEqual([true, find(session, 's3 is not down')]);
    moveTo(session, { event: killed });
    expect(find(session, 'exactly 1 of all are LEADING')).toBeGreaterThan(killed);
  });

  test('stops at each matching note in turn', () => {
    const session = sessionAt('failures/leader-crash', 0);
    const commits = [1, 2, 3].map(() => find(session, 'all noted committed'));
    expect(new Set(commits).size).toBe(3);
    expect(find(session, 'all noted committed zxid=2.1')).toBeGreaterThan(commits[2]!);
  });

  test('stops only when all conditions hold', () => {
    const session = sessionAt('failures/leader-crash', 0);
    find(session, 's3 is down && s2 is LEADING');
    expect(serverView(session.cursor.ensemble, 2).power).not.toBe('up');
    expect(serverView(session.cursor.ensemble, 1).state).toBe('LEADING');
  });

  test('stops at the event that violates an invariant', () => {
    const session = sessionAt('bugs/ack-before-fsync', 0);
    const event = find(session, 'any property violated')!;
    expect(frameAt(session, NOTHING).invariants).toMatchObject({ light: 'violated', first: { event } });
  });
});

describe('searching backward', () => {
  test('finds the last event that changed a value', () => {
    const session = sessionAt('failures/leader-crash', 1200);
    const event = find(session, 's3.acceptedEpoch changed', -1)!;
    expect(event).toBeLessThan(1200);
    expect(ACCEPTED(session, event - 1)).not.toBe(ACCEPTED(session, event));
    for (const later of [event + 1, event + 50, 1200]) expect(ACCEPTED(session, later)).toBe(ACCEPTED(session, event));
  });

  test('visits the same stops as searching forward, then finds nothing', () => {
    const session = sessionAt('failures/leader-crash', 1000);
    const text = 'all noted established';
    moveTo(session, { event: 0 });
    const forth = [find(session, text), find(session, text)];
    moveTo(session, { event: 1000 });
    expect([find(session, text, -1), find(session, text, -1), find(session, text, -1)]).toEqual([
      ...forth.toReversed(),
      null,
    ]);

    expect(cursorEvent(session)).toBe(forth[0]);
  });
});

describe('a search that finds nothing', () => {
  test('leaves the run, event log, and cursor unchanged', () => {
    const session = sessionAt('failures/leader-crash', 700);
    performClick(session, '{"kill":"all"}', 0);
    const before = frameAt(session, { ...NOTHING, timeline: { view: null, cells: 50 } });
    expect(find(session, 'all noted committed zxid=9.9')).toBeNull();
    expect(frameAt(session, { ...NOTHING, timeline: { view: null, cells: 50 } })).toEqual(before);
    moveTo(session, { step: 1, node: -1 });
    expect(cursorEvent(session)).toBeGreaterThan(0);
  });

  test('ends early once the ensemble is idle', async () => {
    const session = sessionAt('basics/first-steps', 900);
    const before = frameAt(session, NOTHING).cursor;
    const search = { watch: 'all noted committed', direction: 1 } as const;
    const { found, looked } = await runSearch(
      session,
      search,
      () => undefined,
      () => false,
    );

    expect(found).toBe('quiet');
    expect(looked).toBeLessThan(50_000);
    expect(frameAt(session, NOTHING).cursor).toEqual(before);

    // The search also finds a new action.
    performClick(session, '{"alice":"set /greeting again"}', 0);
    expect(find(session, 'all noted committed')).toBeGreaterThan(900);
  });

  test('can be canceled between chunks and leaves the run unchanged', async () => {
    const session = sessionAt('basics/first-steps', 800);
    const before = frameAt(session, NOTHING).cursor;
    const seen: number[] = [];

    // A fast machine would finish the search before its third rest, so each chunk takes a second on this clock.
    let nowMs = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 1000));
    onTestFinished(() => clock.mockRestore());
    const { found, looked } = await runSearch(
      session,
      { watch: 's1 is OBSERVING', direction: 1 },
      (events) => seen.push(events),
      () => seen.length >= 3,
    );

    expect(found).toBeNull();
    expect(looked).toBe(seen.at(-1));
    expect(seen).toEqual(seen.toSorted((a, b) => a - b));
    expect(frameAt(session, NOTHING).cursor).toEqual(before);
  });
});

test.for([
  ['', /enter a condition to stop at/],
  ['s1 is LEADNG', /LEADNG/],
  ['s9 is LEADING', /s9/],
  ['s3.acceptedEpok changed', /did you mean "acceptedEpoch"/],
  ['s9.state changed', /s9/],
  ['alice.acceptedEpoch changed', /The fields are state, session/],
  ['I-LOS violated', /did you mean "I-LOSS"/],
  ['all noted comitted', /comitted/],
  ['s1 is LEADING && nonsense', /nonsense/],
] as const)('rejects an invalid condition: "%s"', ([text, message]) => {
  expect(() => parseStopCondition(sessionAt('basics/first-steps', 0).cursor.ensemble, text)).toThrow(message);
});
