/**
 * Linux's TCP sender on a path that loses packets, together with its receiver's selective acks. It detects a loss when
 * a later segment is acked (RACK, RFC 8985), or by a timer (linux-timers.ts), and limits its segments in flight as Reno
 * does (RFC 5681). Packets that wait for the window leave as one segment, whatever their size. Each segment gets one
 * immediate ack, where Linux would often send that ack with its reply instead. No constant is fitted.
 *
 * Retransmissions aren't events of the kernel. The sender catches up whenever it's given a packet, and a copy then runs
 * ahead to say when each packet will arrive if nothing more is sent.
 */

import { probeTimeoutUs, timeoutUs } from './linux-timers.ts';

/** What the sender needs to know about its path. Each answer depends only on the arguments. */
export interface Path {
  readonly firstTimeoutUs: number;
  readonly roundTripUs: number;
  /** Returns the delay of the sender's `count`th transmission. */
  readonly delayUs: (count: number) => number;
  /** Returns the delay of its ack; Infinity if that is lost. */
  readonly ackDelayUs: (count: number) => number;
  /** Whether the `count`th transmission is lost. This is asked only about a segment that has arrived before. */
  readonly losesRepeat: (count: number) => boolean;
  readonly retriesMax: number;
}

/** The packets from `first` to `last`, which travel together. */
export interface Segment {
  readonly first: number;
  last: number;
  /** How many of its transmissions the path loses before one arrives. */
  drops: number;
  /** The times of its transmissions, up to the first that arrives. */
  triedAt: readonly number[];
  /** The number of its latest transmission among all of the sender's; 0 if it has had none. */
  count: number;
  arrivesAt: number;
  state: 'unsent' | 'in-flight' | 'lost' | 'acked';
}

/** It covers every segment that had arrived by `sentAt`. */
interface Ack {
  readonly sentAt: number;
  readonly at: number;
  /** The transmission that it answers. */
  readonly count: number;
}

export interface Sender {
  /** From the first one that isn't acked. */
  segments: Segment[];
  /** In the order of their arrival. */
  acks: Ack[];
  transmissions: number;
  /** Latest arrival of a transmission. The path doesn't reorder them. */
  lastArrivalAt: number;
  /** The congestion window, in segments. */
  window: number;
  slowStartThreshold: number;
  /** Segments acked since the window last grew, beyond slow start. */
  growth: number;
  /** The last packet that had been sent when a loss was detected; 0 once that is acked. */
  recoveryEnd: number;
  timerAt: number;
  timer: 'probe' | 'timeout';
  /** Timeouts in a row. */
  timeouts: number;
}

/** RFC 6928. */
const INITIAL_WINDOW = 10;
const THRESHOLD_MIN = 2;

export function makeSender(transmissions: number): Sender {
  return {
    segments: [],
    acks: [],
    transmissions,
    lastArrivalAt: 0,
    window: INITIAL_WINDOW,
    slowStartThreshold: Infinity,
    growth: 0,
    recoveryEnd: 0,
    timerAt: Infinity,
    timer: 'probe',
    timeouts: 0,
  };
}

/**
 * Returns a sender whose only segment was lost in a cut. Its next timeout, after `timeouts` others, expires at
 * `retryAt`.
 */
export function makeSenderAfterCut(
  transmissions: number,
  packets: Pick<Segment, 'first' | 'last' | 'drops'>,
  retryAt: number,
  timeouts: number,
): Sender {
  const segment: Segment = { ...packets, triedAt: [], count: transmissions, arrivesAt: Infinity, state: 'in-flight' };
  return { ...makeSender(transmissions), segments: [segment], window: 1, timer: 'timeout', timerAt: retryAt, timeouts };
}

export function copySender(sender: Readonly<Sender>): Sender {
  return { ...sender, segments: sender.segments.map((segment) => ({ ...segment })), acks: sender.acks.slice() };
}

/**
 * Gives the sender packet `n` at time `now`. If it starts a segment, the path loses that segment's first `drops`
 * transmissions.
 */
export function enqueue(sender: Sender, path: Path, now: number, n: number, drops: number): void {
  catchUp(sender, path, now);

  const last = sender.segments.at(-1);
  if (last !== undefined && (last.state === 'unsent' || last.last === n)) last.last = n;
  else sender.segments.push({ first: n, last: n, drops, triedAt: [], count: 0, arrivesAt: Infinity, state: 'unsent' });
  fillWindow(sender, path, now);
}

export function catchUp(sender: Sender, path: Path, now: number): void {
  while (nextEventAt(sender) <= now) handleNextEvent(sender, path);
}

/**
 * Decides again which of the transmissions to come are lost. `countDrops` gets a segment's first packet, and its losses
 * so far.
 */
export function redrawLosses({ segments }: Sender, countDrops: (n: number, lost: number) => number): void {
  for (const segment of segments) {
    if (!willArrive(segment)) segment.drops = countDrops(segment.first, segment.triedAt.length);
  }
}

/** Returns the sender's segments, each with its transmissions and its arrival if nothing more is sent. */
export function predictArrivals(sender: Readonly<Sender>, path: Path): readonly Readonly<Segment>[] {
  if (sender.segments.every(willArrive)) return sender.segments;

  const ahead = copySender(sender);
  const segments = ahead.segments.slice();
  while (!segments.every(willArrive)) handleNextEvent(ahead, path);
  return segments;
}

const willArrive = ({ arrivesAt }: Readonly<Segment>): boolean => arrivesAt !== Infinity;

function nextEventAt({ acks, timerAt }: Sender): number {
  return Math.min(acks[0]?.at ?? Infinity, timerAt);
}

function handleNextEvent(sender: Sender, path: Path): void {
  const [ack] = sender.acks;
  if (ack !== undefined && ack.at <= sender.timerAt) onAck(sender, path, ack);
  else if (sender.timer === 'probe') onProbeTimer(sender, path, sender.timerAt);
  else onTimeout(sender, path, sender.timerAt);
}

function onAck(sender: Sender, path: Path, { sentAt, at, count }: Ack): void {
  sender.acks.shift();
  const inFlight = countInFlight(sender);
  const acked = sender.segments.filter(({ state, arrivesAt }) => state !== 'acked' && arrivesAt <= sentAt);
  for (const segment of acked) segment.state = 'acked';

  // RACK: whatever left before the transmission that got through is lost.
  const lost = sender.segments.filter((segment) => segment.state === 'in-flight' && segment.count < count);
  for (const segment of lost) segment.state = 'lost';

  if (lost.length > 0 && sender.recoveryEnd === 0) {
    enterRecovery(sender);
    sender.window = sender.slowStartThreshold;
  } else growWindow(sender, inFlight, acked.length);

  const hasAdvanced = forgetAckedSegments(sender);
  if (hasAdvanced) sender.timeouts = 0;
  if (hasAdvanced || lost.length > 0) armTimer(sender, path, at);
  fillWindow(sender, path, at);
}

/** Returns whether the cumulative ack has moved. */
function forgetAckedSegments(sender: Sender): boolean {
  const { segments } = sender;
  const before = segments.length;
  while (segments[0]?.state === 'acked') segments.shift();

  if ((segments[0]?.first ?? Infinity) > sender.recoveryEnd) sender.recoveryEnd = 0;
  return segments.length < before;
}

function enterRecovery(sender: Sender): void {
  sender.slowStartThreshold = Math.max(THRESHOLD_MIN, Math.floor(sender.window / 2));
  sender.growth = 0;
  sender.recoveryEnd = sender.segments.findLast(({ state }) => state !== 'unsent')?.last ?? 0;
}

/** A window grows only while the sender uses it (RFC 7661), so light traffic keeps the small one that a loss leaves. */
function growWindow(sender: Sender, inFlight: number, acked: number): void {
  if (sender.window < sender.slowStartThreshold) {
    if (sender.window < 2 * inFlight) sender.window = Math.min(sender.window + acked, sender.slowStartThreshold);
    return;
  }

  if (inFlight < sender.window || sender.recoveryEnd !== 0) return;

  sender.growth += acked;
  if (sender.growth < sender.window) return;

  sender.growth = 0;
  sender.window += 1;
}

/** The probe is new data if there is some, and otherwise the last segment again. It ignores the window. */
function onProbeTimer(sender: Sender, path: Path, now: number): void {
  const segment = sender.segments.findLast(({ state }) => state !== 'acked');
  if (segment !== undefined) transmit(sender, path, segment, now);
  armTimeout(sender, path, now);
}

function onTimeout(sender: Sender, path: Path, now: number): void {
  if (sender.recoveryEnd === 0) enterRecovery(sender);
  for (const segment of sender.segments) if (segment.state === 'in-flight') segment.state = 'lost';
  sender.window = 1;
  sender.timeouts += 1;

  armTimeout(sender, path, now);
  fillWindow(sender, path, now);
}

/** Sends what is lost, and then what is new, as far as the window allows. */
function fillWindow(sender: Sender, path: Path, now: number): void {
  for (const segment of sender.segments) {
    if (segment.state !== 'lost' && segment.state !== 'unsent') continue;
    if (countInFlight(sender) >= sender.window) return;

    const isNew = segment.state === 'unsent';
    transmit(sender, path, segment, now);
    const restartsProbe = isNew && sender.timer === 'probe';
    if (restartsProbe || sender.timerAt === Infinity) armTimer(sender, path, now);
  }
}

function countInFlight({ segments }: Sender): number {
  return segments.reduce((count, { state }) => count + (state === 'in-flight' ? 1 : 0), 0);
}

function transmit(sender: Sender, path: Path, segment: Segment, now: number): void {
  sender.transmissions += 1;
  const count = sender.transmissions;
  segment.state = 'in-flight';
  segment.count = count;

  const isRepeat = willArrive(segment);
  if (!isRepeat) segment.triedAt = [...segment.triedAt, now];

  // The kernel resets only a connection whose data never arrives, so acks can't be lost forever.
  const isLastTry = sender.timeouts >= path.retriesMax;
  const isLost = isRepeat ? !isLastTry && path.losesRepeat(count) : segment.triedAt.length <= segment.drops;
  if (isLost) return;

  const arrivesAt = Math.max(now + path.delayUs(count), sender.lastArrivalAt);
  sender.lastArrivalAt = arrivesAt;
  if (!isRepeat) segment.arrivesAt = arrivesAt;

  const ackAt = arrivesAt + (isLastTry ? path.delayUs(count) : path.ackDelayUs(count));
  if (ackAt !== Infinity) {
    sender.acks.push({ sentAt: arrivesAt, at: Math.max(ackAt, sender.acks.at(-1)?.at ?? 0), count });
  }
}

/** Linux probes only outside a recovery. */
function armTimer(sender: Sender, path: Path, now: number): void {
  if (sender.recoveryEnd !== 0) return armTimeout(sender, path, now);

  const inFlight = countInFlight(sender);
  sender.timer = 'probe';
  sender.timerAt = inFlight === 0 ? Infinity : now + probeTimeoutUs(path.firstTimeoutUs, path.roundTripUs, inFlight);
}

function armTimeout(sender: Sender, path: Path, now: number): void {
  sender.timer = 'timeout';
  sender.timerAt = now + timeoutUs(path.firstTimeoutUs, sender.timeouts);
}
