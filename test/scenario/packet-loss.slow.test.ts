// With realistic timing, TCP repairs losses as Linux does. With either timing, a transmission is lost at the rate in
// force when it's sent.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import { openLinks } from '../../src/kernel/network-faults.ts';
import type { World } from '../../src/kernel/world.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { readFragment } from '../../src/scenario/share/read-fragment.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { runText } from '../support/run-text.ts';
import { repeats, sampleOf, sampleWhere } from '../support/sample.ts';

const CLIENTS = ['a', 'b', 'c'].map((name, i) => `{ name: ${name}, servers: s${i + 1}, curator: true }`).join(', ');
/** As in test/real/what-if/packet-loss.yaml. */
const SETUP = `ensemble: { fsync: 50us }\nnetwork: { latency: 300us }\nclients: [${CLIENTS}]`;
const READY = ['until: all serving', 'a: create /k', 'b: get /k', 'c: get /k'];

/** Returns the p50 and the p99, each as the median of three seeds. */
function latenciesMs(timing: string, rate: number, loss: string, seconds: number): number[] {
  const workload = `workload: { clients: [a, b, c], as: app, do: set /k x, rate: ${rate}/s, for: ${seconds}s }`;
  const script = [...READY, `network: { loss: ${loss} }`, workload, `wait: ${seconds + 3}s`];
  const runs = ['1', '2', '3'].map(
    (seed) => runText(`timing: ${timing}\n${SETUP}`, script, { seed, traced: false }).result.measurements,
  );
  const valuesOf = (wanted: string) =>
    runs.map((measurements) => measurements.find(({ name }) => name === wanted)!.value! / 1000);
  return ['app p50', 'app p99'].map((name) => valuesOf(name).sort((a, b) => a - b)[1]!);
}

// The real figures are from docs/fidelity.md.
const MEASURED: [number, string, number, number[]][] = [
  [2, '1%', 140, [2.4, 210]],
  [2, '10%', 140, [2.5, 711]],
  [2, '30%', 140, [806, 5565]],
  [20, '1%', 30, [2.1, 52]],
  [20, '5%', 30, [2.0, 274]],
  [20, '10%', 30, [23, 1067]],
  [100, '5%', 10, [3.5, 577]],
];

test.for(sampleWhere(MEASURED, ([rate, loss]) => rate === 20 && loss === '5%'))(
  'at %i writes a second and %s loss, latencies are within a factor of three of real ones',
  { tags: ['release'] },
  ([rate, loss, seconds, real]) => {
    const ratios = latenciesMs('realistic', rate, loss, seconds).map((ms, i) => ms / real[i]!);
    expect(ratios.filter((ratio) => ratio < 1 / 3 || ratio > 3)).toEqual([]);
  },
);

test('simple timing still makes every lost packet hold up the rest', { tags: ['release'] }, () => {
  expect(latenciesMs('simple', 100, '5%', 3)[0]).toBeGreaterThan(300);
});

test("the narration's count of a packet's losses is the count that it arrives with", () => {
  const script = [
    ...READY,
    'network: { loss: 10% }',
    'workload: { clients: a, do: set /k x, rate: 50/s, for: 4s }',
    'wait: 8s',
  ];

  const { notes } = runText(`timing: realistic\n${SETUP}`, script);
  const isProposal = (note: { packet: string; receiver: number }) => note.packet === 'PROPOSAL' && note.receiver === 0;
  const announced = notes.flatMap((note) =>
    note.type === 'packet-dropped' && isProposal(note) ? [[note.zxid, note.retriesAt.length]] : [],
  );
  const arrived = notes.flatMap((note) =>
    note.type === 'packet-retransmitted' && isProposal(note) ? [[note.zxid, note.drops]] : [],
  );
  expect(announced.length).toBeGreaterThan(5);
  expect(arrived).toEqual(announced);
});

test.each([
  ['alone', 200, []],
  ['before another write', 20, ['wait: 20ms', '{ a: set /k later, async: true }']],
])('a request that is lost %s is repeated after about %i ms', (_, expectedMs, more) => {
  const lose = [
    '{ a: set /k x, async: true }',
    'until: OP from a to s1 in flight',
    'drop: { type: OP, inFlight: true, resend: true }',
  ];

  const { notes } = runText(`timing: realistic\n${SETUP}`, [...READY, ...lose, ...more, 'wait: 1s']);
  const late = notes.find((note) => note.type === 'packet-retransmitted');
  expect(late).toMatchObject({ drops: 1 });
  expect(late!.afterUs / 1000 - expectedMs).toBeGreaterThan(0);
  expect(late!.afterUs / 1000 - expectedMs).toBeLessThan(3);
});

test.each([
  ['realistic', 1000],
  ['simple', 200],
])('with %s timing, a lost SYN is repeated after %i ms', (timing, expectedMs) => {
  const waitsMs = Array.from({ length: 20 }, (_, i) => String(i)).map((seed) => {
    const head = `timing: ${timing}\nensemble: { servers: 1 }\nclients: [{ name: a, start: none }]`;
    const script = ['until: all serving', 'link: { from: a, to: s1, loss: 40% }', 'start: a', 'wait: 2s'];
    let acceptedAt = Infinity;
    const { notes } = runText(head, script, { seed }, ({ world }) => {
      if (world.record.actor === 'link') acceptedAt = Math.min(acceptedAt, world.now);
    });
    return (acceptedAt - notes.find((note) => note.type === 'client-dials')!.atUs) / 1000;
  });
  expect(Math.min(...waitsMs.filter((ms) => ms > 10)) - expectedMs).toBeCloseTo(0, -1);
});

test('loss together with other faults raises no false alarm', async () => {
  const fault = fc.constantFrom(
    'isolate: s3',
    'cut: s3 > s2',
    'cut-off: a',
    'kill: s3',
    'power-loss: s2',
    'pause: s1',
    'hold: { type: COMMIT, optional: true }',
  );
  const faults = fc.array(fc.tuple(fault, fc.constantFrom('50ms', '1s', '4s', '14s')), { minLength: 1, maxLength: 3 });

  const property = fc.property(faults, fc.constantFrom(1, 10, 30, 60), fc.nat(99), (drawn, loss, seed) => {
    const lines = drawn.flatMap(([line, lasts]) => [`{ ${line}, for: ${lasts} }`, 'wait: 2s']);
    const traffic = [
      'workload: { clients: [a, b], do: set /k $n, rate: 5/s, for: 30s }',
      `network: { loss: ${loss}% }`,
      'wait: 1s',
    ];

    const script = [...READY, ...traffic, ...lines, 'calm: all', 'wait: 400s', 'check: all serving'];
    const { result } = runText(`timing: realistic\n${SETUP}`, script, { seed: String(seed), traced: false });
    expect(result).toMatchObject({ ok: true, violation: null });
  });
  await fc.assert(property, { numRuns: repeats(100, 2), endOnFailure: true });
});

test.for([
  ['network: { loss: 60% }', 'wait: 1s', 'calm: all'],
  ['network: { loss: 90% }', 'wait: 1s', 'network: { loss: 0% }'],
  ['{ network: { loss: 60% }, for: 1s }', 'wait: 1s'],
  ['{ link: { from: a, to: s1, loss: 60% }, for: 1s }', 'wait: 1s'],
])("after %s ends, a write waits only for TCP's next timeout", ([loss = '', ...rest]) => {
  const setup = 'timing: realistic\nensemble: { servers: 1 }\nclients: [{ name: a, timeout: 40s }]';
  const writes = [1, 2, 3].map((n) => `{ a: create /k${n}, async: true }`);
  // A timeout doubles, so the one that's pending after a second of losses ends within another 1.2 s.
  const script = [
    'until: a is connected',
    'a: create /k',
    loss,
    ...writes,
    ...rest,
    'wait: 1500ms',
    'check: /k3 exists on all',
  ];
  for (let seed = 1; seed <= repeats(200, 10); seed++) {
    expect(runText(setup, script, { seed: String(seed), traced: false }).result.ok, `seed ${seed}`).toBe(true);
  }
});

/**
 * Returns how long after the last of these rates, each of which lasts for a second, three writes have reached the
 * server.
 */
function arrivalAfterBurstMs(timing: string, rates: readonly string[], seed: number): number {
  const setup = `timing: ${timing}\nensemble: { servers: 1 }\nclients: [{ name: a, timeout: 40s }]`;
  const [first, ...later] = rates.map((rate) => `link: { from: a, to: s1, loss: ${rate} }`);
  const writes = [1, 2, 3].map((n) => `{ a: create /k${n}, async: true }`);
  const script = [
    'until: a is connected',
    'a: create /k',
    first!,
    ...writes,
    ...later.flatMap((line) => ['wait: 1s', line]),
    'wait: 20s',
  ];

  const { notes } = runText(setup, script, { seed: String(seed), traced: false });

  const changedAt = notes.findLast(({ type }) => type === 'acted')!.atUs;
  const arrivedAt = notes.filter(({ type }) => type === 'broadcast')[4]?.atUs ?? Infinity;
  return (arrivedAt - changedAt) / 1000;
}

const SEEDS = Array.from({ length: repeats(100, 12) }, (_, i) => i + 1);

const TIMINGS = ['realistic', 'simple'];
const BURSTS = TIMINGS.flatMap((timing) =>
  ['90%', '99%', '99% 80%', '95% 90% 85%'].map((burst) => [timing, burst] as const),
);

test.for(sampleWhere(BURSTS, ([timing, burst]) => timing === 'realistic' || burst === '99% 80%'))(
  'with %s timing, after bursts of %s, writes wait longer only as the loss rises',
  { tags: ['release'] },
  ([timing, burst]) => {
    const rates = burst.split(' ');
    const shares = ['0%', '0.1%', '1%', '10%', '40%'].map((rate) => {
      // TCP's next timeout ends within this time.
      const limitMs = timing === 'simple' ? 210 : 1200 * rates.length;
      const isPrompt = (seed: number): boolean => arrivalAfterBurstMs(timing, [...rates, rate], seed) < limitMs;
      return SEEDS.filter(isPrompt).length / SEEDS.length;
    });

    expect(shares).toEqual(shares.toSorted((a, b) => b - a));
    expect(shares[0]).toBe(1);
    expect(shares[2]).toBeGreaterThan(0.9);
    expect(shares[4]).toBeLessThan(0.9);
  },
);

test.for(TIMINGS)(
  'with %s timing, a packet that waits for its retransmission meets a loss that has risen since',
  (timing) => {
    const countLate = (rate: string): number =>
      SEEDS.map((seed) => arrivalAfterBurstMs(timing, ['80%', rate], seed)).filter((ms) => ms > 1 && ms < Infinity)
        .length;
    expect(countLate('99%')).toBeLessThan(countLate('80.1%') / 3);
  },
);

/** Returns how long it takes until the last thing that's on its way over a working connection has arrived. */
function longestWaitMs(world: World): number {
  const arrivals = openLinks(world).flatMap(({ dueFor, dueAt, attempts, answer, ends, flows }) => [
    dueFor === 'syn' && attempts === 0 ? dueAt : 0,
    answer?.at ?? 0,
    ...ends.map(({ state, reset }) => (state === 'open' ? (reset?.at ?? 0) : 0)),
    ...flows.flatMap(({ queue, end }, side) =>
      ends[1 - side]!.state === 'open' ? [end?.at ?? 0, ...queue.items.slice(queue.head).map(({ at }) => at)] : [],
    ),
  ]);
  return (Math.max(...arrivals) - world.now) / 1000;
}

test.for([
  'wait: 1s',
  'kill: s3',
  'kill: a',
  'break: s1 - s3',
  'isolate: s3',
  '{ isolate: s3, for: 500ms }',
  'network: { loss: 95% }',
  'network: { loss: 70% }',
])('with simple timing, everything that a burst with "%s" has held up arrives 200 ms after its repair', (line) => {
  const writes = ['{ a: set /k 1, async: true }', '{ b: set /k 2, async: true }'];
  const script = [
    ...READY,
    'network: { loss: 85% }',
    ...writes,
    'wait: 1s',
    line,
    'wait: 3s',
    'calm: all',
    'wait: 10ms',
  ];

  const waitsMs = sampleOf(SEEDS, 3).map((seed) => {
    let waitMs = NaN;
    runText(`timing: simple\n${SETUP}`, script, { seed: String(seed), traced: false }, ({ world }) => {
      if (notesOf(world.record).some(({ type }) => type === 'calm')) waitMs = longestWaitMs(world);
    });
    return waitMs;
  });
  expect(Math.max(...waitsMs)).toBeCloseTo(200, -1);
});

test('with simple timing, a repair leaves alone the delays of other faults', () => {
  const faults = [
    'delay: { type: OP, from: b, by: 3s }',
    '{ b: set /k 1, async: true }',
    'wait: 10ms',
    'break: { between: s1 - s3, keep: [0, 0], notice: [2s, 2s] }',
  ];
  const timesOf = (...burst: string[]): unknown[] => {
    const { notes } = runText(`timing: simple\n${SETUP}`, [...READY, ...faults, ...burst, 'wait: 4s']);
    return [
      notes.find(({ type }) => type === 'left-role')!.atUs,
      notes.findLast(({ type }) => type === 'client-returned')!.atUs,
    ];
  };
  expect(timesOf('network: { loss: 90% }', 'network: { loss: 0% }')).toEqual(timesOf());
});

const kept = (name: string): string => readFileSync(`test/kept/${name}`, 'utf8').trim();

test("a vote doesn't stay lost after the loss has ended", () => {
  expect(runToEnd(openRun(parseScenario(kept('ended-loss-0.11.0.yaml'), 'run'))).violation).toBeNull();
});

test("a burst doesn't outlast its repair under simple timing", async () => {
  const { link } = (await readFragment(kept('simple-burst-0.13.0.fragment')))!;
  const text = 'text' in link.scenario ? link.scenario.text : '';
  expect(runToEnd(openRun(parseScenario(text, 'run'))).ok).toBe(true);
});
