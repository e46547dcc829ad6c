/** `zablab bench`: measures this machine and prints each figure beside its target and the figures of other tools. */

import { formatCount } from '../../base/english.ts';
import { VERSION } from '../../base/version.ts';
import type { Mutation } from '../../mutations/mutation.ts';
import { InputError } from '../../scenario/input-error.ts';
import { parseBudget } from '../hunt/options.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { parseIntegerFlag } from '../io/integer-flag.ts';
import { isDetailed, printResult, type CommandResult, type OutputFlags } from '../io/printer.ts';
import { parseChoice } from '../io/run-options.ts';
import { formatTable, type Terminal } from '../io/terminal.ts';
import { runInterruptibly } from '../workers/watchdog.ts';
import {
  measureClassicMistakes,
  measureFalseAlarms,
  measurePlantedMistakes,
  measureRaces,
  measureTimeGrowth,
} from './applications.ts';
import type { BenchJson, FindRateJson, HuntBenchJson } from './bench-json.ts';
import type { BenchmarkResult } from './benchmarks.ts';
import { measureCheckedRuns } from './checked-runs.ts';
import { DEFAULT_BENCH_DURATION } from './duration.ts';
import { measureFailoverCost, measureOutages, measurePaperDeviation } from './experiments.ts';
import { measureStates } from './explore.ts';
import { measureFindRate, detectableReleaseBugs, formatFindRateTable } from './find-rate.ts';
import { measureFork } from './fork.ts';
import { measureGatewayLoads, measureInProcessStartup, measureProcessStartup } from './gateway.ts';
import { measureHistory } from './history.ts';
import { formatHuntMarkdown, formatHuntSummary, formatHuntTable } from './hunt-table.ts';
import {
  bugsToBenchmark,
  hasSameLimits,
  measureHunts,
  measureSecondsPerBug,
  SEED_RANGE_SPACING,
  type HuntBenchLimits,
} from './hunts.ts';
import { measureLock, measureSeeds, measureWrites } from './library.ts';
import { currentMachine, describeMachine } from './machine.ts';
import { assertSameConditions, mergeBenchResults, readBenchResults, writeBenchResults } from './results-file.ts';
import { measureLargeEnsemble, measureManyWrites, measureServers, measureZnodes } from './scale.ts';
import { findZooKeeper, JVM_FLAGS, type ZooKeeperInstallation } from './server-process.ts';
import { measureUncheckedThroughput, measureThroughput, measureTracedThroughput } from './throughput.ts';
import { measureCliRun, measureDefaultHunt } from './whole-process.ts';

export interface BenchFlags extends OutputFlags {
  readonly quick?: boolean;
  readonly markdown?: boolean;
  readonly results?: string;
  readonly cpuLimit?: string;
  readonly runs?: string;
}

/** Parts of the benchmark that can be measured separately. */
const BENCH_PARTS = [
  'simulator',
  'scale',
  'library',
  'experiments',
  'gateway',
  'applications',
  'hunt',
  'all-bugs',
  'releases',
] as const;
type BenchPart = (typeof BENCH_PARTS)[number];

interface BenchStep {
  readonly part: BenchPart;
  readonly what: string;
  readonly measure: () => readonly BenchmarkResult[] | Promise<readonly BenchmarkResult[]>;
}

function simulatorSteps(isQuick: boolean): Omit<BenchStep, 'part'>[] {
  const size = isQuick
    ? { events: 10_000, repetitions: 1, warmUpMs: 0 }
    : { events: 300_000, repetitions: 7, warmUpMs: 3000 };
  return [
    { what: 'events, coarse', measure: () => measureThroughput('coarse', size) },
    { what: 'events, fine', measure: () => measureThroughput('fine', size) },
    { what: 'events, bare', measure: () => [measureUncheckedThroughput(size)] },
    {
      what: 'random runs',
      measure: () => [isQuick ? measureCheckedRuns(2, 1, 0) : measureCheckedRuns(200, 7, 10_000)],
    },
    { what: 'a default hunt', measure: () => measureDefaultHunt(isQuick) },
    { what: 'seconds per bug', measure: () => [measureSecondsPerBug(isQuick)] },
    { what: 'events with history', measure: () => [measureTracedThroughput(size)] },
    { what: 'seeks', measure: () => measureHistory(isQuick ? 20_000 : 1_000_000, isQuick ? 20 : 400) },
    { what: 'forks', measure: () => [measureFork(isQuick ? 100 : 4000)] },
    { what: 'states', measure: () => [isQuick ? measureStates(2000, 1) : measureStates(500_000, 3)] },
    { what: 'process startup and run', measure: () => measureCliRun(isQuick ? 1 : 9) },
  ];
}

function scaleSteps(isQuick: boolean): Omit<BenchStep, 'part'>[] {
  return [
    { what: 'many znodes', measure: () => measureZnodes(isQuick ? 100 : 10_000) },
    { what: 'many writes', measure: () => [measureManyWrites(isQuick ? 100 : 10_000)] },
    { what: 'many servers', measure: () => [isQuick ? measureServers(3, 5) : measureServers(31, 99)] },
    { what: 'large ensemble', measure: () => measureLargeEnsemble(isQuick ? 5 : 99) },
  ];
}

function librarySteps(isQuick: boolean, { signal }: Terminal): Omit<BenchStep, 'part'>[] {
  const repetitions = isQuick ? 1 : 5;
  return [
    { what: 'lock test', measure: async () => [await measureLock(isQuick ? 1 : 100, signal)] },
    {
      what: 'writes from a program',
      measure: async () => [await measureWrites(repetitions, isQuick ? 50 : 3000, signal)],
    },
    { what: 'many seeds', measure: async () => [await measureSeeds(repetitions, isQuick ? 2 : 100, signal)] },
  ];
}

function experimentSteps(isQuick: boolean, { signal }: Terminal): Omit<BenchStep, 'part'>[] {
  return [
    { what: 'the failover experiment', measure: () => measureFailoverCost(isQuick ? 1 : 20, signal) },
    { what: 'outages', measure: () => measureOutages(isQuick ? 1 : 100, signal) },
    { what: "the paper's Table 1", measure: async () => [await measurePaperDeviation(isQuick, signal)] },
  ];
}

function applicationSteps(isQuick: boolean, { atOnce }: Terminal): Omit<BenchStep, 'part'>[] {
  const runs = isQuick ? 1 : 300;
  return [
    { what: 'classic mistakes', measure: () => atOnce(() => measureClassicMistakes(runs)) },
    { what: 'planted mistakes', measure: () => atOnce(() => measurePlantedMistakes(runs)) },
    { what: 'mistakes that take two faults', measure: () => atOnce(() => measureRaces(runs)) },
    {
      what: 'long runs',
      measure: () => atOnce(() => (isQuick ? measureTimeGrowth(1_000_000, 1) : measureTimeGrowth(60_000_000, 3))),
    },
    { what: 'correct applications', measure: () => atOnce(() => measureFalseAlarms(isQuick ? 1 : 1000)) },
  ];
}

/** A small load for `--quick`, which skips the idle sessions and the real ZooKeeper. */
const QUICK_GATEWAY_SIZE = {
  starts: 1,
  pipelined: { reads: 1000, writes: 500 },
  sequential: 100,
  crowds: [],
  idleMs: 0,
};
const FULL_GATEWAY_SIZE = {
  starts: 9,
  pipelined: { reads: 200_000, writes: 45_000 },
  sequential: 10_000,
  crowds: [1000, 10_000],
  idleMs: 15_000,
};

function gatewaySteps(isQuick: boolean, real: ZooKeeperInstallation | null): Omit<BenchStep, 'part'>[] {
  const size = isQuick ? QUICK_GATEWAY_SIZE : FULL_GATEWAY_SIZE;
  return [
    { what: 'startup from the library', measure: () => measureInProcessStartup(size) },
    { what: 'startup as a process', measure: () => measureProcessStartup(size, real) },
    { what: 'clients', measure: () => measureGatewayLoads(size, real) },
  ];
}

export async function benchCommand(
  named: string | undefined,
  flags: BenchFlags,
  terminal: Terminal,
): Promise<ExitCode> {
  const part = named === undefined ? undefined : parseChoice(named, BENCH_PARTS, 'bench', 'part');
  checkFlags(part, flags);
  const isQuick = flags.quick === true;
  const real = isQuick ? null : findZooKeeper();
  const steps = listSteps(part, isQuick, real, terminal);
  const figures: BenchmarkResult[] = [];
  const hunts: HuntBenchJson[] = [];
  const rates: FindRateJson[] = [];
  const benchOf = (complete: boolean): BenchJson =>
    buildBenchJson({ figures, hunts, rates }, { quick: isQuick, complete }, real);

  const { results } = flags;
  const earlier = results === undefined ? null : readBenchResults(results);

  // Hunts alone may continue on another machine, because a seed finds the same bug everywhere.
  if (results !== undefined && earlier !== null && steps.length + earlier.figures.length > 0) {
    assertSameConditions(results, earlier, benchOf(false));
  }

  const save = (complete: boolean): void => {
    if (results !== undefined) writeBenchResults(results, mergeBenchResults(benchOf(complete), earlier), terminal);
  };
  const saveProgress = (): void => save(false);

  if (part === undefined && !isQuick && flags.quiet !== true) {
    terminal.err(`This takes ${DEFAULT_BENCH_DURATION}. For rough figures sooner, add --quick.\n`);
  }

  let isComplete: boolean;
  if (part === 'releases') {
    isComplete = await measureEachBug(rates, findRateMeasurement(flags, earlier), saveProgress, terminal);
  } else if (part === 'hunt' || part === 'all-bugs') {
    isComplete = await measureEachBug(hunts, huntMeasurement(part, flags, earlier), saveProgress, terminal);
  } else {
    isComplete = await measureEachStep(figures, steps, saveProgress, terminal);
  }

  if (isComplete) save(true);

  if (terminal.errIsTerminal) terminal.err('\r\u001B[2K');
  const bench = benchOf(isComplete);
  if (flags.markdown === true && flags.json !== true) {
    terminal.data(formatHuntMarkdown(bench, markdownCommand(part, flags)));
  } else printResult(terminal, flags, formatBenchReport(bench, isDetailed(flags)));

  return isComplete ? EXIT_CODE.ok : EXIT_CODE.interrupted;
}

/** The command that repeats a measurement, with its limits. */
function markdownCommand(part: BenchPart | undefined, { quick, runs, cpuLimit }: BenchFlags): string {
  const limits = [
    ...(quick === true ? ['--quick'] : []),
    ...(runs === undefined ? [] : ['--runs', runs]),
    ...(cpuLimit === undefined ? [] : ['--cpu-limit', cpuLimit]),
  ];
  return ['npx zablab bench', part, ...limits, '--markdown'].join(' ');
}

function checkFlags(part: BenchPart | undefined, { markdown, cpuLimit, runs }: BenchFlags): void {
  const refuse = (flag: string, parts: string): never => {
    const message = `only works with the ${parts} benchmark${part === undefined ? '' : `, not with ${part}`}.`;
    throw new InputError({ file: flag, line: 0, column: 0 }, message);
  };

  const isHunted = part === 'hunt' || part === 'all-bugs';
  if (markdown === true && !isHunted) refuse('--markdown', 'hunt or all-bugs');
  if (runs !== undefined && !isHunted) refuse('--runs', 'hunt or all-bugs');
  if (cpuLimit !== undefined && !isHunted && part !== 'releases') refuse('--cpu-limit', 'hunt, all-bugs, or releases');
}

/** Returns the steps of a part. Without a part, it leaves out the applications, which take much longer than the rest. */
function listSteps(
  part: BenchPart | undefined,
  isQuick: boolean,
  real: ZooKeeperInstallation | null,
  terminal: Terminal,
): BenchStep[] {
  const all: BenchStep[] = [
    ...simulatorSteps(isQuick).map((step) => ({ part: 'simulator', ...step }) as const),
    ...scaleSteps(isQuick).map((step) => ({ part: 'scale', ...step }) as const),
    ...librarySteps(isQuick, terminal).map((step) => ({ part: 'library', ...step }) as const),
    ...experimentSteps(isQuick, terminal).map((step) => ({ part: 'experiments', ...step }) as const),
    ...gatewaySteps(isQuick, real).map((step) => ({ part: 'gateway', ...step }) as const),
    ...(part === 'applications' ? applicationSteps(isQuick, terminal).map((step) => ({ part, ...step })) : []),
  ];
  return all.filter((step) => part === undefined || step.part === part);
}

/** Measures each step and appends its figures to `done`. Returns false when Ctrl-C ended it early. */
async function measureEachStep(
  done: BenchmarkResult[],
  steps: readonly BenchStep[],
  onMeasured: () => void,
  terminal: Terminal,
): Promise<boolean> {
  for (const [i, { part, what, measure }] of steps.entries()) {
    if (terminal.errIsTerminal) terminal.err(`\r\u001B[2K${i + 1} of ${steps.length}: ${what}`);
    // breakOnSigint would lose a signal that's still queued, and it takes two turns of the event loop to deliver one.
    if ((await terminal.breathe()) || (await terminal.breathe())) return false;

    // breakOnSigint stops a step before its first await, and the signal stops it later. The gateway's steps have
    // servers to stop first.
    const figures = await runInterruptibly(measure, { breakOnSigint: part !== 'gateway' });
    if (figures === null || terminal.signal.aborted) return false;

    done.push(...figures);
    onMeasured();
  }
  return true;
}

/** A measurement that is repeated for each bug. */
interface PerBugMeasurement<T> {
  readonly mutations: readonly Mutation[];
  readonly measure: (mutation: Mutation) => Generator<void, T>;
  /** Results from the results file; these bugs are not measured again. */
  readonly earlier: readonly T[];
}

function cpuLimitMs({ cpuLimit }: BenchFlags, usualMs: number): number {
  return cpuLimit === undefined ? usualMs : parseBudget(cpuLimit, '--cpu-limit');
}

function huntMeasurement(
  part: 'hunt' | 'all-bugs',
  flags: BenchFlags,
  earlier: BenchJson | null,
): PerBugMeasurement<HuntBenchJson> {
  const usual = { ranges: part === 'hunt' ? 20 : 1, budgetMs: 180_000 };
  const { ranges, budgetMs } = flags.quick === true ? { ranges: 1, budgetMs: 500 } : usual;
  const runsMax = flags.runs === undefined ? Infinity : parseIntegerFlag(flags.runs, '--runs', SEED_RANGE_SPACING);
  const size: HuntBenchLimits = {
    ranges,
    runsMax,
    budgetMs: cpuLimitMs(flags, runsMax < Infinity ? Infinity : budgetMs),
  };

  return {
    mutations: bugsToBenchmark(part === 'all-bugs'),
    measure: (mutation) => measureHunts(mutation, size),
    earlier: (earlier?.hunts ?? []).filter((bug) => hasSameLimits(bug, size)),
  };
}

/**
 * Prepares to measure how often a hunt finds each bug. If the results file is incomplete, the measurement resumes;
 * otherwise it starts over.
 */
function findRateMeasurement(flags: BenchFlags, earlier: BenchJson | null): PerBugMeasurement<FindRateJson> {
  const { budgetMs, finds } = flags.quick === true ? { budgetMs: 100, finds: 1 } : { budgetMs: 120_000, finds: 20 };
  const size = { budgetMs: cpuLimitMs(flags, budgetMs), finds };
  return {
    mutations: detectableReleaseBugs(),
    measure: (mutation) => measureFindRate(mutation, size),
    earlier: earlier === null || earlier.complete ? [] : (earlier.findRates ?? []),
  };
}

/** Measures each bug and appends its result to `done`. Returns false when Ctrl-C ended it early. */
async function measureEachBug<T extends { readonly mutation: string }>(
  done: T[],
  { mutations, measure, earlier }: PerBugMeasurement<T>,
  onMeasured: () => void,
  terminal: Terminal,
): Promise<boolean> {
  for (const [i, mutation] of mutations.entries()) {
    const known = earlier.find((each) => each.mutation === mutation.id);
    if (known !== undefined) {
      done.push(known);
      continue;
    }

    if (terminal.errIsTerminal) terminal.err(`\r\u001B[2K${i + 1} of ${mutations.length}: ${mutation.id}`);
    const measuring = measure(mutation);
    for (let next = measuring.next(); ; next = measuring.next()) {
      if (next.done === true) {
        done.push(next.value);
        onMeasured();
        break;
      }
      if (await terminal.breathe()) return false;
    }
  }
  return true;
}

interface BenchConditions {
  readonly quick: boolean;
  readonly complete: boolean;
}

interface Measurements {
  readonly figures: readonly BenchmarkResult[];
  readonly hunts: readonly HuntBenchJson[];
  readonly rates: readonly FindRateJson[];
}

function buildBenchJson(
  { figures, hunts, rates }: Measurements,
  { quick, complete }: BenchConditions,
  real: ZooKeeperInstallation | null,
): BenchJson {
  const listed = figures.map(({ id, what, mode, value, unit, runs, target, peers, realValue }) => ({
    id,
    what,
    mode,
    value: rounded(value),
    unit,
    runs: runs.map(rounded),
    target,
    peers,
    ...(realValue === undefined ? {} : { realValue: rounded(realValue) }),
  }));
  return {
    formatVersion: 1,
    version: VERSION,
    machine: currentMachine(),
    // Hunts are not compared with the real ZooKeeper.
    zooKeeper: real === null || figures.length === 0 ? null : describeZooKeeperSetup(real),
    quick,
    complete,
    figures: listed,
    hunts: [...hunts],
    ...(rates.length === 0 ? {} : { findRates: [...rates] }),
  };
}

/** Returns the release and JVM flags of the real ZooKeeper behind the figures. */
function describeZooKeeperSetup({ release }: ZooKeeperInstallation): string {
  return `${release}, three JVMs: java ${JVM_FLAGS.load.join(' ')} (plus ${JVM_FLAGS.quickStart.join(' ')} for startup times)`;
}

/** Rounds to four significant digits. */
function rounded(value: number): number {
  return Number(value.toPrecision(4));
}

function formatBenchReport(json: BenchJson, isFull: boolean): CommandResult {
  const { version, machine, zooKeeper, quick, complete, figures, hunts, findRates } = json;
  const notes = [
    `Zablab ${version}, ${describeMachine(machine)}`,
    ...(zooKeeper === null ? [] : [`ZooKeeper ${zooKeeper}`]),
    ...(quick ? ['These were short runs, so the figures are rough.'] : []),
  ];

  const partial = complete ? '' : 'The benchmark was interrupted, so these results are partial.\n';
  const rest = `\n${notes.join('\n')}\n`;
  if (findRates !== undefined) return { json, answer: partial + formatFindRateTable(findRates), rest };

  if (!complete && hunts.length + figures.length === 0) {
    return { json, answer: 'The benchmark was interrupted before its first result.\n', rest };
  }

  if (hunts.length > 0 || figures.length === 0) {
    return { json, answer: partial + formatHuntSummary(hunts).trimStart(), rest: `\n${formatHuntTable(hunts)}${rest}` };
  }

  const rows = figures.map(({ what, mode, value, unit, runs, target, peers }) => [
    `${formatAmount(value)} ${unit}`.trim(),
    ...(isFull ? [formatRange(runs)] : []),
    mode === null ? what : `${what} (${mode})`,
    ...(isFull ? [target, peers] : []),
  ]);

  if (isFull) {
    return {
      json,
      answer: partial + formatTable([['median', 'runs', 'figure', 'target', 'peers'], ...rows], ''),
      rest,
    };
  }

  return {
    json,
    answer: partial + formatTable(rows, ''),
    rest: `${rest}For each figure's range, target, and peers, add --level detail\n`,
  };
}

/** Returns the range of the repetitions as text. A busy machine shows a wide one. */
function formatRange(runs: readonly number[]): string {
  return runs.length < 2 ? '' : `${formatAmount(Math.min(...runs))} to ${formatAmount(Math.max(...runs))}`;
}

function formatAmount(value: number): string {
  return value >= 1000 ? formatCount(value) : String(value);
}
