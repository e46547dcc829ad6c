// Measures how long a run takes to watch, given the page's rule for speeding up playback.

import { expect, test } from 'vitest';
import { advancePlayback } from '../../web/run/playback/pace.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import type { Session } from '../../web/worker/session.ts';
import { NOTHING, sessionAt } from '../web/moment.ts';

/** Playback speed, in virtual microseconds a second. */
const SPEED = 2000;
const FRAME = 1 / 60;

/**
 * Plays frame by frame as the page does. Returns the duration in seconds, and how many of them ran at the selected
 * speed.
 */
function watch(session: Session, until: number): { readonly seconds: number; readonly unhurried: number } {
  let [shown, seconds, unhurried] = [session.time, 0, 0];
  while (shown < until && seconds < 120) {
    const { cursor, stage } = frameAt(session, NOTHING);
    const next = cursor.nextAt ?? until;
    while (shown < next && seconds < 120) {
      const view = { cursor, messages: stage.messages, figure: 'ensemble', actedAt: 0 } as const;
      const { time, isFast } = advancePlayback(view, shown, SPEED, FRAME * 1000);
      shown = time;
      seconds += FRAME;
      if (!isFast) unhurried += FRAME;
    }
    moveTo(session, { time: shown });
  }
  return { seconds, unhurried };
}

test("playback doesn't wait minutes for retransmissions after a partition", () => {
  const session = sessionAt('basics/first-steps', 700);
  performClick(session, '{"partition":[["leader"]]}', 0);
  performClick(session, '{"alice":"create /late 1"}', 0);
  const cutAt = session.time;
  moveTo(session, { time: cutAt + 50_000 });
  performClick(session, '{"heal":"all"}', session.time);
  const waits = frameAt(session, NOTHING).stage.messages.some(
    ({ arriveAt }) => arriveAt !== null && arriveAt > session.time + 100_000,
  );
  expect(waits).toBe(true);
  expect(watch(session, cutAt + 500_000).seconds).toBeLessThan(10);
});

test('messages that arrive soon play at the selected speed', () => {
  const { seconds, unhurried } = watch(sessionAt('basics/first-steps', 0), 1_000_000);
  expect(unhurried).toBeGreaterThan(5);
  expect(seconds).toBeLessThan(60);
});
