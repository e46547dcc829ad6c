import { expect, test } from 'vitest';
import { notesOf, type EventNote } from '../../src/actions/note.ts';
import { CHAOS_KINDS } from '../../src/actions/verbs/chaos.ts';
import { hashText } from '../../src/base/hash.ts';
import { qualityOf } from '../../src/kernel/link-path.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { advanceWithChaos } from '../../src/simulation/chaos.ts';
import { readClicks } from '../../src/simulation/parse-line.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';

function runOf(lines: readonly string[], options: RunOptions = {}) {
  const script = ['until: all serving', ...lines].map((line) => `- ${line}\n`).join('');
  return openRun(
    parseScenario(
      `name: lossy\ntiming: simple\nensemble: { servers: 3 }\nclients: [alice]\nscript:\n${script}`,
      'lossy',
    ),
    options,
  );
}

function traced(lines: readonly string[], isTraced = true) {
  const run = runOf(lines);
  const { world } = run.ensemble;
  const notes: (EventNote & { readonly when: number })[] = [];
  world.traced = isTraced;
  runToEnd(run, () => notes.push(...notesOf(world.record).map((note) => ({ ...note, when: world.now }))));
  return { notes, world, hash: hashText(world.hash) };
}

const LOSSY = [
  'link: { from: s3, to: s1, loss: 40% }',
  'alice: create /a 1',
  'wait: 20s',
  'link: { from: s3, to: s1 }',
  'wait: 20s',
];

test('each dropped packet arrives after the retransmissions that its note announced', () => {
  const { notes } = traced(LOSSY);
  const dropped = notes.filter((note) => note.type === 'packet-dropped');
  const arrived = notes.filter((note) => note.type === 'packet-retransmitted');
  expect(dropped.length).toBeGreaterThan(3);
  expect(dropped.filter(({ sender, receiver, why }) => sender !== 2 || receiver !== 0 || why !== 'loss')).toEqual([]);
  expect(arrived.map(({ when, afterUs, drops }) => [when - afterUs, drops])).toEqual(
    dropped.map((d) => [d.when, d.retriesAt.length]),
  );

  for (const [i, { when, retriesAt }] of dropped.entries()) {
    expect(retriesAt.map((at) => at - when)).toEqual(
      [200_000, 600_000, 1_400_000, 3_000_000, 6_200_000].slice(0, retriesAt.length),
    );
    expect(arrived[i]?.when).toBeGreaterThan(retriesAt.at(-1) ?? Infinity);
  }
});

test("the notes don't change the run", () => {
  const plain = traced(LOSSY, false);
  expect(plain.notes.filter(({ type }) => type.startsWith('packet-'))).toEqual([]);
  expect(plain.hash).toBe(traced(LOSSY).hash);
});

test('a cut drops packets, which are retransmitted after it ends', () => {
  const { notes } = traced(['cut: s3 > s1', 'wait: 2s', 'heal: all']);
  expect(notes).toContainEqual(expect.objectContaining({ type: 'packet-dropped', why: 'cut', packet: 'PING' }));
  expect(notes).toContainEqual(expect.objectContaining({ type: 'packet-retransmitted', drops: 0, packet: 'PING' }));
});

test('both ends of a broken connection note the reset', () => {
  const resets = traced(['break: { between: s1 - s3, port: quorum }']).notes.filter(
    (note) => note.type === 'connection-reset',
  );
  expect(resets.map(({ other, why }) => `${other} ${why}`).sort()).toEqual(['0 broken', '2 broken']);
});

test('`network` changes every link that has no settings of its own, until calm', () => {
  const lines = [
    'link: { from: s1, to: s2, loss: 30% }',
    'link: { from: s2, to: s1, loss: 9% }',
    'link: { from: s2, to: s1 }',
  ];

  const losses = (...more: string[]): number[] => {
    const { world } = traced([...lines, 'network: { loss: 2% }', ...more], false);
    return [qualityOf(world, 0, 1), qualityOf(world, 1, 0), qualityOf(world, 3, 2)].map(
      ({ lossPerMillion }) => lossPerMillion,
    );
  };

  expect(losses()).toEqual([300_000, 20_000, 20_000]);
  expect(losses('link: { from: s1, to: s2 }', 'network: {}')).toEqual([0, 0, 0]);
  expect(losses('calm: all')).toEqual([0, 0, 0]);
});

const UNTIL = 20_000_000;

function inChaos(seed: string, events: number) {
  const sim = openSimulation(runOf([], { seed }));
  const chaos = { kinds: CHAOS_KINDS, everyUs: 2_000_000, since: 2_000_000 };
  while (advanceWithChaos(sim, chaos, { until: UNTIL, events }) === 'events');
  return {
    clicks: sim.log.map(({ at, after, written = '' }) => ({ at, after, line: written })),
    hash: hashText(sim.ensemble.world.hash),
  };
}

test('chaos depends on the seed but not on the step size, and its lines replay the run', () => {
  const { clicks, hash } = inChaos('1', Infinity);
  expect(clicks.map(({ at }) => at).slice(0, 4)).toEqual([2_000_000, 3_500_000, 4_000_000, 5_500_000]);
  expect(clicks).toHaveLength(19);
  expect(inChaos('1', 1)).toEqual({ clicks, hash });
  expect(inChaos('2', Infinity).clicks.map(({ line }) => line)).not.toEqual(clicks.map(({ line }) => line));
  const replay = openSimulation(runOf([], { seed: '1', entries: readClicks(clicks) }));
  advanceSimulation(replay, { until: UNTIL });
  expect(hashText(replay.ensemble.world.hash)).toBe(hash);
});
