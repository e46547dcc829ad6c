// The benchmarks' page. Every number in it comes from the saved measurements.

import { formatCount, joinWithAnd } from '../../src/base/english.ts';
import type { BenchJson } from '../../src/cli/bench/bench-json.ts';
import type { BenchmarkId } from '../../src/cli/bench/benchmarks.ts';
import { describeMachine } from '../../src/cli/bench/machine.ts';
import { quantile } from '../../src/cli/bench/measure.ts';
import { code, table, type Row } from './markdown.ts';
import { assertOneMachine, assertRepeatableCounts, SEEDS_PER_BUG, type Measurements } from './measurements.ts';

type Labels = readonly (readonly [BenchmarkId, string])[];

const SIMULATOR: Labels = [
  ['events-coarse', 'Events per second'],
  ['events-traced', 'The same, keeping a trace and checkpoints'],
  ['writes-coarse', 'Committed writes per second'],
  ['seek-p99', 'Seeking to any of a million events, p99'],
];

const TASKS: Labels = [
  ['process-60s', '`zablab run` of a one-minute scenario, including startup'],
  ['failover-cpu', 'CPU time for the 120 runs of `experiments/failover`'],
  ['lock-test', 'CPU time for a lock test with three clients and 15 rounds'],
  ['large-start', 'CPU time until 99 servers serve'],
  ['large-staggered', 'The same with `stagger: 3ms`'],
  [
    'states-fine',
    'States per CPU second in `explore models/two-writers`, in fine mode, over 500,000 states and without startup',
  ],
  ['znode-bytes', 'Memory per znode, with 100,000 on three servers'],
];

const REAL_CLIENTS: Labels = [
  ['ready-call', 'From `startEnsemble` to serving'],
  ['ready-process', 'From process start to serving'],
  ['reads', '`getData` per second, 10 clients with 100 requests in flight'],
  ['writes', '`setData` per second, under the same load'],
  ['write-p50', 'Median latency of sequential `setData`'],
  ['opened-10000', 'Sessions opened per second, up to 10,000'],
  ['memory-10000', 'Memory with 10,000 sessions, after 100,000 writes'],
];

export function benchmarksPage(measured: Measurements): string {
  assertOneMachine(measured);
  assertRepeatableCounts(measured);
  const { version, machine } = measured.speed;
  const opening = `# Benchmarks

The speeds are from [one measurement](contributing.md#release-checklist) of Zablab ${version} on one machine (${describeMachine(machine)}). They're rounded, because
they can drop by half on a shared machine. Counts of found bugs are the same on every machine.
`;

  return [opening, simulator(measured), workbench(measured), realClients(measured), hunts(measured), GRADING].join(
    '\n',
  );
}

function simulator({ speed }: Measurements): string {
  const rows = (labels: Labels): Row[] => labels.map(([id, label]) => [label, resultCells(speed, id)[0]]);
  return `## Simulator

\`npx zablab bench\` measures both tables below. In the first, five servers handle constant writes in coarse mode, while the default invariants check them. Timing starts after a warm-up.

${table(['Measurement', 'Result'], rows(SIMULATOR))}
${table(['Task', 'Result'], rows(TASKS))}`;
}

function workbench({ page: { figures } }: Measurements): string {
  const { events, memoryMB } = figures.hour;
  const rows = [
    ['Download before the first frame, with gzip', `${roughly(figures['first-frame'].gzipBytes / 1e6)} MB`],
    ['Frames per second, at 100 writes per second', roughly(figures.traffic.traffic.perSecond)],
    [
      `Memory after an hour of the default traffic (${roughly(events)} events)`,
      `${roughly(memoryMB.page + memoryMB.worker)} MB`,
    ],
  ];
  return `## Workbench

\`npm run bench:page\` measures the page and its worker in Chromium. Memory grows with a run's events, and starting over frees it.

${table(['Measurement', 'Result'], rows)}`;
}

function realClients({ speed }: Measurements): string {
  if (speed.zooKeeper === null) throw new Error("The speeds were measured without Debian's ZooKeeper");
  const rows = REAL_CLIENTS.map(([id, label]) => [label, ...resultCells(speed, id)]);
  return `## Real clients

\`npx zablab bench gateway\` drives three simulated servers and three real ones over TCP, with the same client in one run. Neither side waits for a disk.
The real side is ZooKeeper ${speed.zooKeeper}.

${table(['Measurement', 'Zablab', 'ZooKeeper'], rows)}`;
}

function plantedMisses({ planted }: Measurements): string {
  const misses = planted.bugs
    .filter(({ outcome }) => outcome !== 'found')
    .map(
      ({ id, outcome }) =>
        `${id} (${outcome === 'unnoticed' ? 'it changed a run, but violated no invariant' : 'it changed no run'})`,
    );
  return misses.length === 0 ? '' : ` It misses ${joinWithAnd(misses)}.`;
}

function hunts(measured: Measurements): string {
  const { speed, catalog, planted, alarms } = measured;
  const seeds = findingSeeds(catalog);
  const [median, last] = [quantile(seeds, 0.5), Math.max(...seeds)];
  const foundAt = (seed: number): string =>
    catalog.hunts.find((bug) => bug.hunts[0]!.property !== null && bug.hunts[0]!.runs === seed)!.mutation;
  const missed = catalog.hunts.filter((bug) => bug.hunts[0]!.property === null).map(({ mutation }) => mutation);
  const alarmRows = alarms.hunts.map((hunt) => [
    code(hunt.target),
    `${formatCount(hunt.first)} to ${formatCount(hunt.last)}`,
    `${hunt.alarms}`,
  ]);

  return `## How many bugs hunts find

A default hunt lasts one minute, and tries about ${firstMinuteSeeds(speed)} seeds on ${speed.machine.cores} cores. Once Node has optimized the code, each core tries about ${warmSeedsPerMinute(speed)} a minute (\`npx zablab bench simulator\`).

\`npx zablab bench all-bugs --runs ${SEEDS_PER_BUG}\` hunts each cataloged bug that violates an invariant, with seeds 1 to ${SEEDS_PER_BUG}. Of the ${catalog.hunts.length} in ${catalog.version}, it finds ${seeds.length}: half of those
by seed ${median}, and the last, ${foundAt(last)}, at seed ${last}. That takes about an hour, but you can repeat one bug's hunt alone:
\`npx zablab hunt --bug ${foundAt(median)} --runs ${SEEDS_PER_BUG}\` stops at seed ${median}.

Those hunts miss ${missed.length === 0 ? 'no bug' : joinWithAnd(missed)}. Other seeds would miss other bugs.

\`npm run hunt:planted -- unseen --runs ${SEEDS_PER_BUG}\` finds ${countPlanted(measured, 'found')} of ${planted.bugs.length} [bugs outside the catalog](reference/hunts.md#bugs-outside-the-catalog) with the same seeds.${plantedMisses(measured)}
The invariants and strategies were written with all these bugs in view, so expect a lower rate for new ones.

To see how well hunts find mistakes in [applications](applications.md), run \`npx zablab bench applications\`.

\`npm run hunt:release\` counts alarms, which are violations that no known bug explains:

${table(['Preset or scenario', 'Seeds', 'Alarms'], alarmRows)}
The housekeeping scenario is hunted with walks. Other seeds may raise an alarm. It can be a new bug, a flawed check, or a setting that stops ZooKeeper too, such as \`leaderConnectDelayDuringRetryMs: 0\`.
So [confirm](real-servers.md) a counterexample on \`fixed\` before you report it to ZooKeeper.
`;
}

const GRADING = `## Grading

\`npx vitest run changed-answers\` makes small random changes to the correct answers of labs 1 to 5, and grades each changed answer. It then hunts for failures
that the grader missed, and finds none. That sample is small, especially for lab 5, so a rare mistake can still earn 100 points.
[Mutation testing](contributing.md#mutation-testing) tries a larger one.
`;

function figureOf({ figures }: BenchJson, id: BenchmarkId): BenchJson['figures'][number] {
  const figure = figures.find((each) => each.id === id);
  if (figure === undefined) throw new Error(`The saved speeds lack "${id}"`);
  return figure;
}

/** Returns Zablab's result and the real server's. A rate's unit is in its label. */
function resultCells(speed: BenchJson, id: BenchmarkId): [string, string] {
  const { value, realValue, unit } = figureOf(speed, id);
  const cell = (amount: number): string => (unit === '/s' ? roughly(amount) : `${roughly(amount)} ${unit}`);
  return [cell(value), realValue === undefined ? '' : cell(realValue)];
}

function roughly(value: number): string {
  const rounded = Number(value.toPrecision(2));
  return rounded >= 1000 ? formatCount(rounded) : String(rounded);
}

function firstMinuteSeeds(speed: BenchJson): string {
  return roughly(figureOf(speed, 'first-minute').value);
}

function warmSeedsPerMinute(speed: BenchJson): string {
  return roughly(60 * figureOf(speed, 'judged-runs').value);
}

/** Each hunt starts at seed 1, so its number of runs is the seed that found the bug. */
export function findingSeeds(catalog: BenchJson): number[] {
  return catalog.hunts.map((bug) => bug.hunts[0]!).flatMap(({ property, runs }) => (property === null ? [] : runs));
}

function countPlanted({ planted }: Measurements, outcome: string): number {
  return planted.bugs.filter((bug) => bug.outcome === outcome).length;
}
