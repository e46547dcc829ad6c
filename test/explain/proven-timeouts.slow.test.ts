// The oracle for a blame is a replay: among some of the run's faults, the effect must depend on the blamed one.

import { expect, test } from 'vitest';
import { traceRowAt, type Trace } from '../../src/ensemble/trace.ts';
import { proveTimeout } from '../../src/view/causes/proofs.ts';
import { makeClientActivityLog, recordClientActivity } from '../../src/view/client/activity-log.ts';
import { repeats, SEED } from '../support/sample.ts';
import { drawPlan, playPlan, type Effect, type Plan } from './timed-faults.ts';

/** Another fault can shift a timeout by a client's ping interval. */
const SAME_EFFECT_US = 3_500_000;
/** An effect that comes this much later without a fault depends on it. */
const SAME_TIME_US = 750_000;

interface Blame {
  readonly effect: Effect;
  /** Its place among the plan's faults. */
  readonly fault: number;
  readonly isOnChain: boolean;
}

/** Returns an event and its causes, back to the first timeout. */
function listChain(trace: Trace, event: number): number[] {
  const row = traceRowAt(trace, event);
  return row === null || row.kind.startsWith('timeout') ? [] : [event, ...listChain(trace, row.cause)];
}

/** Returns the faults that are blamed for timeouts, expiries, and lost connections. */
function listBlames(plan: Plan): Blame[] {
  const log = makeClientActivityLog();
  const effects = playPlan(plan, (ensemble) => recordClientActivity(log, ensemble));
  return effects.flatMap((effect) => {
    const proof = proveTimeout(log.memory, effect.event) ?? log.losses.get(effect.event)?.faults ?? [];
    return proof.map((event) => {
      const { at } = traceRowAt(log.trace, event)!;
      const fault = plan.faults.findIndex(({ atMs }) => atMs * 1000 === at);
      return { effect, fault, isOnChain: listChain(log.trace, effect.event).includes(event) };
    });
  });
}

function listUnneeded(plan: Plan, blames: readonly Blame[]): Blame[] {
  const replays = new Map<string, Effect[]>();
  const happens = ({ kind, at }: Effect, kept: readonly number[], withinUs: number): boolean => {
    const faults = plan.faults.filter((_, i) => kept.includes(i));
    const effects = replays.getOrInsertComputed(JSON.stringify(faults), () => playPlan({ ...plan, faults }));
    return effects.some((each) => each.kind === kind && Math.abs(each.at - at) < withinUs);
  };

  return blames.filter(({ effect, fault, isOnChain }) => {
    const [a, b] = [0, 1, 2].filter((each) => each !== fault) as [number, number];
    const isNeededAmong = (others: number[]): boolean =>
      happens(effect, [...others, fault], SAME_EFFECT_US) && !happens(effect, others, SAME_TIME_US);
    return !isOnChain && ![[a, b], [a], [b], []].some(isNeededAmong);
  });
}

test.for([
  ['a cut that begins after the packet is stuck', 13, [0]],
  ["a cut that blocks TCP's acks, and a later one", 46, [1]],
  ['a lossy link beside a slow disk', 28, [2]],
  ['a stall that heartbeats pass', 19, [2]],
  ["a client's own pause beside a slow disk", 37, [0, 1]],
  ['a cut after the ack went missing', 59, [0, 2]],
  ['a dropped ack beside a slow disk', 82, [0, 1]],
  ["the leader's own disk, when a follower's ack is late", 90, [0]],
  ['a cut that has healed while TCP backs off', 15, [0, 2]],
  ['a power loss that has left a connection open', 110, [1, 2]],
  ['a power loss just before the timeout', 1102, [0]],
] as const)('%s: exactly the needed faults are blamed', ([, seed, expected]) => {
  const plan = drawPlan(seed);
  const blames = listBlames(plan);

  expect([...new Set(blames.map(({ fault }) => fault))].sort((a, b) => a - b)).toEqual(expected);
  expect(listUnneeded(plan, blames)).toEqual([]);
});

test.for([
  ['after an earlier crash', ['kill: s3', 'start: s3', 'remove: s3']],
  ['beside a slow link', ['link: { from: s1, to: s3, latency: 80ms }', 'wait: 1ms', 'remove: s3']],
] as const)('a destroyed server is blamed for its silence %s', ([, lines]) => {
  const faults = lines.map((line, i) => ({ atMs: 3000 + 2000 * i, line }));
  const blames = listBlames({ seed: 1, servers: 3, faults }).filter(({ effect }) => effect.at > 7e6);
  expect([...new Set(blames.map(({ fault }) => fault))]).toEqual([2]);
});

test.for([
  ['is paused', 'pause: ann'],
  ['is cut off', 'cut-off: ann'],
] as const)("a client that %s expires because of that, although its server's disk filled up earlier", ([, line]) => {
  const faults = [
    { atMs: 3100, line: 'disk: { server: s1, full: true }' },
    { atMs: 3200, line },
    { atMs: 6000, line: 'bob: create /x, async: true' },
  ];
  const blames = listBlames({ seed: 1, servers: 3, faults }).filter(({ effect }) => effect.kind.includes('expires'));
  expect(blames.map(({ fault }) => fault)).toEqual([1]);
});

// Where two faults each suffice, the record names the one that held the packet, and a replay may not need it.
test('replays need at least 98% of the blamed faults', { tags: ['release'], timeout: 600_000 }, () => {
  const plans = Array.from({ length: repeats(500, 15) }, (_, i) => drawPlan(SEED + i));
  const judged = plans.map((plan) => ({ plan, blames: listBlames(plan) }));
  const count = judged.flatMap(({ blames }) => blames).length;
  const unneeded = judged.flatMap(({ plan, blames }) => listUnneeded(plan, blames).map((each) => ({ plan, ...each })));

  expect(count).toBeGreaterThan(plans.length);
  expect(unneeded.length, JSON.stringify(unneeded)).toBeLessThanOrEqual(count * 0.02);
});
