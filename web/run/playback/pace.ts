/**
 * Chooses the playback speed from moment to moment: the selected speed while messages are visible, and fast-forward in
 * between.
 */
import { showsOnlyClients, type StepFigure } from '../../../src/scenario/lesson/beats.ts';
import type { Cursor } from '../../../src/view/frame.ts';
import type { LessonViewModel } from '../../../src/view/lesson/view-model.ts';
import type { MessageViewModel } from '../../../src/view/stage/messages.ts';
import { REAL_TIME } from '../../store/speeds.ts';

/** Maximum playback time, in seconds, of a stretch without messages. */
const QUIET_SECONDS = 0.3;
/** Minimum speedup while no messages are in flight, because disk and thread activity is less interesting to watch. */
const QUIET_FACTOR = 8;
/** A stretch that takes fewer seconds isn't sped up. */
const SHORT_SECONDS = 0.05;
/** Maximum playback time, in seconds, of one message's flight. A retransmitted message may arrive long after the others. */
const FLIGHT_SECONDS = 1;
/** A wait plays at a speed that would cover its length so far in this many seconds. */
const RAMP_SECONDS = 0.4;

/**
 * Returns the speed in virtual microseconds per second, at least `speed`. A higher speed is valid only up to the next
 * event.
 */
function playbackSpeed(
  { nextAt, time }: Cursor,
  messages: readonly MessageViewModel[],
  shown: number,
  speed: number,
): number {
  const gap = (nextAt ?? time) - time;
  if (gap <= speed * SHORT_SECONDS) return speed;
  const flights = messages.flatMap(({ family, sentAt, arriveAt }) =>
    family === 'ping' || arriveAt === null || arriveAt <= shown ? [] : [(arriveAt - sentAt) / FLIGHT_SECONDS],
  );
  return Math.max(speed, Math.min(Math.max(speed * QUIET_FACTOR, gap / QUIET_SECONDS), ...flights));
}

export interface PlaybackView {
  readonly cursor: Cursor;
  readonly messages: readonly MessageViewModel[];
  /** What the lesson's step draws; the workbench draws `ensemble`. */
  readonly figure: StepFigure;
  /** Virtual time of the step's latest action. */
  readonly actedAt: number;
}

/** Returns the virtual time that's `ms` of playback after `shown`, and whether that's faster than `speed`. */
export function advancePlayback(
  { cursor, messages, figure, actedAt }: PlaybackView,
  shown: number,
  speed: number,
  ms: number,
): { readonly time: number; readonly isFast: boolean } {
  const timeAt = (pace: number): number => shown + (pace * ms) / 1000;
  const drawn = figure === 'servers' || figure === 'ensemble' || figure === 'handshake' ? messages : [];
  const pace = playbackSpeed(cursor, drawn, shown, speed);
  const time = pace > speed ? Math.max(shown, Math.min(timeAt(pace), cursor.nextAt ?? shown)) : timeAt(speed);

  // A figure of the clients has no reason to stop at every heartbeat, so a wait speeds up until it runs in real time.
  const waitPace = showsOnlyClients(figure) ? Math.min(REAL_TIME, (shown - actedAt) / RAMP_SECONDS) : 0;
  return { time: Math.max(time, timeAt(waitPace)), isFast: pace > speed };
}

const DWELL_MS = 450;

let last = { evidence: '', since: 0 };

/**
 * Pauses a lesson briefly whenever a write changes state, so that logging, fsync, commit, and reply are separate
 * moments. A figure of the clients shows only the reply, and a handshake also each saved epoch. `now` is in real
 * milliseconds.
 */
export function shouldHoldPlayback(
  { servers, clients }: LessonViewModel,
  figure: StepFigure | undefined,
  now: number,
): boolean {
  const writes = showsOnlyClients(figure)
    ? []
    : servers.map(({ entries }) => entries.map(({ zxid, state }) => zxid + state));
  const epochs = figure === 'handshake' ? servers.map(({ acceptedEpoch, epoch }) => [acceptedEpoch, epoch]) : [];
  const evidence = JSON.stringify([writes, epochs, clients.map(({ news }) => news.at(-1)?.event)]);
  if (evidence !== last.evidence) last = { evidence, since: now };
  return now - last.since < DWELL_MS;
}
