/**
 * Runs one test under many seeds, each with its own faults. The first failure is repeated with fewer faults as long as
 * it still occurs.
 *
 * The first seed runs twice, to detect tests that depend on anything outside the simulation. The error names the first
 * call that differs.
 */

import { formatDuration } from '../base/duration.ts';
import { makeNameLookup } from '../ensemble/names.ts';
import { findMeantRange } from '../scenario/seed-range.ts';
import { deltaDebug } from '../search/shrink/delta-debugging.ts';
import { describeAction } from '../text/narration/ensemble.ts';
import { listRestartable, OPTIONAL_FAULT_KINDS } from './client-faults.ts';
import { checkFunctionArgument } from './client/arguments.ts';
import { Violation, type ViolationRecord } from './errors.ts';
import { failureKey } from './failure-key.ts';
import {
  randomFaultSource,
  FAULT_KINDS,
  isRecoveryAction,
  describeLinkFault,
  replayFaultSource,
  type TimedFault,
} from './faults.ts';
import { readOptions } from './options.ts';
import type { ProgramRuntime } from './runtime.ts';
import { loadPrograms } from './sandbox/load-programs.ts';
import type { SeedsSetup, Simulation } from './simulate-types.d.ts';
import { ProgramSimulation, createRuntime, buildViolation } from './simulate.ts';
import { findCaller } from './stack-frames.ts';
import { takeTimeoutExplanation } from './timeout.ts';
import { addExposure, NO_EXPOSURE, unmetFaultsWarning } from './unmet-faults.ts';
import { makeWarningPrinter, printWarning } from './warning-printer.ts';

type Seeds = number | Iterable<number | string>;

/** A simulation opened for one run of a test. */
export interface SeedRun<S> {
  readonly stage: ProgramRuntime;
  readonly sim: S;
  readonly violationOf: (violated: ViolationRecord, cause: unknown) => Promise<Violation>;
  /** Called when the test has finished. */
  readonly end?: () => void;
}

interface TestAttempt extends Pick<SeedRun<unknown>, 'stage' | 'violationOf'> {
  /** Error that the test threw; null if the test passed. */
  readonly failure: { readonly error: unknown } | null;
}

export async function forSeeds(
  seeds: Seeds,
  given: SeedsSetup,
  test: (sim: Simulation) => Promise<void>,
): Promise<void> {
  const { faults, ...options } = readOptions(given, ['faults']);
  const caller = findCaller();
  if (typeof options.scenario === 'string') await loadPrograms(options.scenario);
  const open = (seed: number | string): SeedRun<Simulation> => {
    const runtime = createRuntime({ ...options, seed });
    const violation = (violated: ViolationRecord, cause: unknown): Promise<Violation> =>
      buildViolation(runtime, violated, options.page, cause);
    return { stage: runtime, sim: new ProgramSimulation(runtime, options.page), violationOf: violation };
  };

  return searchSeeds({ seeds, faults, caller }, open, test);
}

interface SeedSearchOptions {
  readonly seeds: Seeds;
  /** Kinds of faults to draw; undefined for the default ones. */
  readonly faults: SeedsSetup['faults'];
  /** The test's file and line. */
  readonly caller: string;
}

/** Implements `forSeeds` for any kind of simulation. `open` creates one for a seed. */
export async function searchSeeds<S extends Pick<Simulation, 'check'>>(
  { seeds, faults, caller }: SeedSearchOptions,
  open: (seed: number | string) => SeedRun<S>,
  test: (sim: S) => Promise<void>,
): Promise<void> {
  checkFunctionArgument('forSeeds', test);
  validateFaultKinds(faults);
  const printer = makeWarningPrinter();
  let exposure = NO_EXPOSURE;
  let runWithoutFaults: (() => Promise<TestAttempt>) | null = null;
  let isAlwaysUnfired = true;

  for (const seed of listSeeds(seeds)) {
    const run = (repeated: readonly TimedFault[] | null): Promise<TestAttempt> => {
      const opened = open(seed);
      const { stage: runtime } = opened;

      // A run with fewer faults isn't one that the author asked for.
      runtime.testWarnings.printer = repeated === null ? printer : null;
      runtime.setFaultSource(repeated === null ? randomFaultSource(runtime, faults) : replayFaultSource(repeated));
      return tryOnce(opened, test);
    };

    const tried = await run(null);
    if (exposure.runs === 0) await checkDeterminism(tried.stage, async () => (await run(null)).stage);
    if (tried.failure !== null) throw await minimizeFaults(tried, run);

    if (faults?.includes('crash-client') === true) warnIfNothingCanCrash(tried.stage);
    exposure = addExposure(exposure, tried.stage);
    isAlwaysUnfired &&= tried.stage.testWarnings.hasUnfiredFault;
    runWithoutFaults ??= () => run([]);
  }

  if (exposure.runs === 0) {
    throw new TypeError('forSeeds: got no seeds, so the test never ran. Pass a count such as 20, or a list of seeds.');
  }

  // A drawn fault excuses the test's own in one seed, but a fault that fires in none needs a run without that excuse.
  const undisturbed = isAlwaysUnfired ? await runWithoutFaults?.() : undefined;
  if (undisturbed?.stage.violation?.property === 'scenario') throw await failureOf(undisturbed);

  const warning = unmetFaultsWarning(exposure, faults);
  if (warning !== null) printWarning({ ...warning, caller });
}

function listSeeds(seeds: Seeds): Iterable<number | string> {
  if (typeof seeds === 'string') return listSeedsInText(seeds);
  return typeof seeds === 'number' ? Array.from({ length: seeds }, (_, i) => i + 1) : seeds;
}

/** A string, as from an environment variable, is iterable too, but nobody means its letters. */
function listSeedsInText(text: string): Iterable<number | string> {
  // On Windows, `set SEEDS=20 && npm test` leaves a space after the number.
  if (/^\d*$/.test(text.trim())) return listSeeds(Number(text));
  if (findMeantRange(text) === null) return [text];

  throw new TypeError(`forSeeds: "${text}" would be a single seed. Pass a count such as 20, or an array of seeds.`);
}

/** Throws a TypeError for an unknown kind. */
function validateFaultKinds(faults: SeedsSetup['faults'] = []): void {
  const kinds = [...FAULT_KINDS, ...OPTIONAL_FAULT_KINDS];
  const unknown = [...faults].find((kind) => !kinds.includes(kind));
  if (unknown !== undefined) {
    throw new TypeError(`faults: unknown kind "${unknown}". The kinds are ${kinds.join(', ')}.`);
  }
}

function warnIfNothingCanCrash(runtime: ProgramRuntime): void {
  if (listRestartable(runtime).length > 0) return;
  const text =
    "crash-client had no client to crash. Start a client's code with program(), so that it runs again after a restart";
  runtime.testWarnings.add({ kind: 'no-effect', text });
}

async function tryOnce<S extends Pick<Simulation, 'check'>>(
  { stage: runtime, sim, violationOf: violation, end }: SeedRun<S>,
  test: (sim: S) => Promise<void>,
): Promise<TestAttempt> {
  const tried = { stage: runtime, violationOf: violation };
  try {
    await test(sim);
    await runtime.finishChecks();
    if (runtime.violation === null) runtime.testWarnings.endTest();
    await sim.check();
    return { ...tried, failure: null };
  } catch (error) {
    return { ...tried, failure: { error } };
  } finally {
    end?.();
  }
}

/**
 * Throws an Error if the second run differs from the first. The message names the first call that differs. A third run
 * tells whether state outlived the first run.
 */
async function checkDeterminism(first: ProgramRuntime, again: () => Promise<ProgramRuntime>): Promise<void> {
  const one = callsOf(first);
  const other = callsOf(await again());
  const place = firstDifferenceIndex(one, other);
  if (place === -1) return;

  const hasSettled = firstDifferenceIndex(other, callsOf(await again())) === -1;
  throw new Error(
    `the test isn't deterministic: two runs of seed ${first.run.seed} differ at call ${place + 1}\n` +
      `  first   ${one[place] ?? '(no more calls)'}\n  second  ${other[place] ?? '(no more calls)'}\n` +
      (hasSettled
        ? 'A third run matched the second, so some state survived the first run, such as a module-level connection or cache. ' +
          'Create it inside the test, or clean it up when the test ends.'
        : 'Either module-level state such as a shared connection survived the first run, or a program depends on ' +
          'something outside the simulation, such as a real clock, real I/O, or Math.random.'),
  );
}

/** Index of the first difference; -1 if there is none. */
function firstDifferenceIndex(one: readonly string[], other: readonly string[]): number {
  const at = one.findIndex((call, i) => call !== other[i]);
  return at === -1 && one.length < other.length ? one.length : at;
}

/** Entries of the run's log as text, for comparison. */
function callsOf({ simulation }: ProgramRuntime): string[] {
  return simulation.log.map(({ at, written, what }) => `${formatDuration(at)} ${written ?? JSON.stringify(what)}`);
}

/**
 * Removes faults as long as the same failure occurs. Entries that end a fault are always kept, so that no remaining
 * fault lasts longer than before.
 */
async function minimizeFaults(
  tried: TestAttempt,
  run: (faults: readonly TimedFault[]) => Promise<TestAttempt>,
): Promise<Violation> {
  const wanted = keyOf(tried);
  const { faults } = tried.stage;
  let best = tried;
  let requested: readonly TimedFault[] = [];
  let isEnough = false;

  // Delta debugging as a generator: it proposes a set of faults, and each proposal takes one asynchronous run.
  const search = deltaDebug(
    faults.filter((fault) => !isRecoveryAction(fault)),
    function* (part): Generator<void, boolean> {
      requested = faults.filter((fault) => isRecoveryAction(fault) || part.includes(fault));
      yield;
      return isEnough;
    },
  );

  for (let runs = 0; runs < RUNS_MAX && search.next().done !== true; runs++) {
    const again = await run(requested);
    isEnough = again.failure !== null && keyOf(again) === wanted;
    if (isEnough) best = again;
  }

  return failureOf(best);
}

/** Maximum number of runs to reduce the faults. After that, the failure is reported with the faults that are left. */
const RUNS_MAX = 200;

function keyOf({ failure, stage: { violation: violated } }: TestAttempt): string {
  return failureKey({ violation: violated, error: failure?.error });
}

function failureOf({ stage: runtime, failure, violationOf: violation }: TestAttempt): Promise<Violation> {
  const error = failure?.error;
  const { now, ensemble, faults, violation: violated } = runtime;
  const text = error instanceof Error ? error.message : String(error);
  const found: ViolationRecord = violated ?? {
    property: 'test',
    sentence: text,
    event: ensemble.world.events,
    at: now / 1000,
  };

  const names = makeNameLookup(ensemble);
  const faultLines = faults.map(
    ({ at, what }) =>
      `${formatDuration(at)} ${typeof what === 'string' ? describeLinkFault(what) : describeAction(what, names)}`,
  );

  const sentence = `${found.sentence}\n${faultLines.length === 0 ? 'No faults were needed' : `Faults: ${faultLines.join(', ')}`}`;
  const why = takeTimeoutExplanation(violated === null ? error : violated.cause);
  runtime.violation = found;
  return violation({ ...found, sentence, why }, error instanceof Violation ? undefined : error); // as a cause, a Violation would repeat the same message
}
