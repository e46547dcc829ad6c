import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { hashText } from '../../src/base/hash.ts';
import { forkEnsemble } from '../../src/ensemble/ensemble.ts';
import {
  startOnsetSearch,
  steepestRise,
  type OnsetAnalysisProgress,
  type OnsetOptions,
  type OnsetPoint,
} from '../../src/explain/onset.ts';
import { startReportCollector } from '../../src/explain/report/collect.ts';
import { onsetSvg } from '../../src/explain/report/onset-chart.ts';
import { runUntil } from '../../src/kernel/run.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

/** Only the log of s3 contains the write. The seed decides whether the write survives the power loss. */
const HALF_LOST = `name: Half lost
mutations: ack-before-fsync
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - alice: create /a before
  - until: all has synced 1.2
  - kill: s1
  - disk: { server: 's2,s3', slow: 1000 }
  - alice: set /a done
  - power-loss: s2
  - power-loss: { server: s3, keep: drawn }
  - disk: { server: 's2,s3', slow: 1 }
  - start: s2,s3
  - until: leader elected
    within: 10s
expect: [{ violates: I-LOSS }]
`;

/** The scenario with the first seed that loses the write. */
const lost = ['1', '2', '3', '4', '5', '6', '7', '8']
  .map((seed) => parseScenario(`${HALF_LOST}seed: ${seed}\n`, 'x.yaml'))
  .find((scenario) => startOnsetSearch(scenario, 'I-LOSS') !== null);
const scenario = lost ?? parseScenario(HALF_LOST, 'x.yaml');
const FEW: OnsetOptions = { runs: 10, coarse: 6 };

function onsetOf(options: OnsetOptions = FEW): OnsetAnalysisProgress {
  const open = startOnsetSearch(scenario, 'I-LOSS', options);
  if (open === null) throw new Error('no seed of eight loses it');
  for (const _ of open.steps);
  return open.onset;
}

const onset = onsetOf();
const open = startReportCollector(openRun(scenario, { traced: true }));
for (const _ of open.slices);
const report = open.report();

test('the failure rate rises at the power loss, after which every run fails', () => {
  const dark = report.events.filter(({ notes }) => notes.some(({ type }) => type === 'node-down')).map(({ id }) => id);
  const rise = steepestRise(onset.points);
  expect(rise?.to.event).toBe(dark.at(-1));
  expect(rise?.from.event).toBe((rise?.to.event ?? 0) - 1);
  const before = onset.points.filter(({ event }) => event < (rise?.to.event ?? 0));
  const after = onset.points.filter(({ event }) => event >= (rise?.to.event ?? 0));
  expect(before.length).toBeGreaterThan(3);
  for (const { fails, runs } of before) expect(fails > 0 && fails < runs).toBe(true);
  for (const { fails, runs } of after) expect(fails).toBe(runs);
  expect(onset.points.at(0)?.event).toBe(0);
  expect(onset.points.at(-1)?.event).toBe(report.violation?.event);
});

test('the onset curve is reproducible and counts its runs', () => {
  expect(onsetOf()).toEqual(onset);
  expect(onset.runs).toBe(onset.points.length * 10);
  expect(onset.runs).toBeLessThanOrEqual(onset.runsMax);
  for (const point of onset.points) expect(point.at).toBe(report.events[point.event - 1]?.at ?? 0);
});

test('a stopped search keeps the points it has measured', () => {
  const stopped = startOnsetSearch(scenario, 'I-LOSS', FEW);
  for (let i = 0; i < 25; i++) stopped?.steps.next();
  expect(stopped?.onset.points).toEqual(onset.points.slice(0, 2));
});

test("there's no onset if the requested invariant isn't violated", () => {
  expect(
    startOnsetSearch(parseScenario(HALF_LOST.replace('mutations: ack-before-fsync\n', ''), 'x.yaml'), null),
  ).toBeNull();
  expect(startOnsetSearch(scenario, 'I-DIG')).toBeNull();
});

test('a script that always fails has a flat curve with no rise', () => {
  const text = readFileSync(new URL('../../scenarios/bugs/zookeeper-4643.yaml', import.meta.url), 'utf8');
  const flat = startOnsetSearch(parseScenario(text, 'x.yaml'), null, { runs: 3, coarse: 3 });
  for (const _ of flat?.steps ?? []);
  expect(flat?.onset.points.map(({ fails }) => fails)).toEqual([3, 3, 3, 3]);
  expect(steepestRise(flat?.onset.points ?? [])).toBeNull();
});

test('steepestRise picks the first of equal rises and respects the minimum distance', () => {
  const points = [0, 4, 9, 9, 10].map((fails, i): OnsetPoint => ({
    event: [0, 10, 11, 20, 30][i] ?? 0,
    at: 0,
    fails,
    runs: 10,
  }));
  expect(steepestRise(points)?.to).toBe(points[2]);
  expect(steepestRise(points, 2)?.to).toBe(points[1]);
  expect(steepestRise([...points].reverse())).toBeNull();
});

test('a fork with a new seed keeps its past and draws its future from that seed', () => {
  // Realistic timing draws the origins of the servers' ticks beforehand, so a fork keeps them.
  const simple = parseScenario(`${HALF_LOST}timing: simple\n`, 'x.yaml');
  const seeded = openRun(simple, { seed: 'other' }).ensemble;
  const redrawn = forkEnsemble(openRun(simple).ensemble, 'other');
  for (const { world } of [seeded, redrawn]) runUntil(world, Infinity, 500);
  expect(hashText(redrawn.world.hash)).toBe(hashText(seeded.world.hash));
  const run = openRun(scenario).ensemble;
  runUntil(run.world, Infinity, 300);
  const forked = forkEnsemble(run, 'other');
  expect(hashText(forked.world.hash)).toBe(hashText(run.world.hash));
  for (const { world } of [run, forked]) runUntil(world, Infinity, 200);
  expect(hashText(forked.world.hash)).not.toBe(hashText(run.world.hash));
});

test('the onset chart shows a dot per point, the violation, and the event at the rise', () => {
  const svg = onsetSvg(onset, report);
  expect(svg.match(/class="dot"/g)).toHaveLength(onset.points.length);
  expect(svg).toContain('I-LOSS violated');
  expect(svg).toContain('s3 loses power');
  expect(svg).toContain('prefers-color-scheme: dark');
  expect(svg).not.toContain('NaN');
});
