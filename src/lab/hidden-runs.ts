/** Hidden runs test the student's code under random faults that the student hasn't seen. */

import { assert } from '../base/assert.ts';
import type { PropertyReport } from '../properties/checker.ts';
import { formatScenarioYaml } from '../scenario/format.ts';
import { parseScenario } from '../scenario/parse-scenario.ts';
import { withSimpleTiming } from '../scenario/timing.ts';
import { runSeedRange } from '../search/hunt/campaign.ts';
import { runHuntPlan } from '../search/hunt/hunt-run.ts';
import { decisionsForBugs } from '../search/hunt/required-mutations.ts';
import { readRunKeys } from '../search/shrink/document.ts';
import { prepareShrinkJob, currentShrinkResult } from '../search/shrink/shrink.ts';
import type { FixedEnsemble } from '../search/strategies/plan.ts';
import { makeHuntPlan } from '../search/strategies/strategy.ts';
import { runToEnd } from '../simulation/result.ts';
import { openRun, type RunOptions } from '../simulation/run-scenario.ts';
import { isStudentError } from './check-answers.ts';
import { findSubmissionFailure, type SubmissionFailure } from './failure.ts';
import type { GradeTask } from './grade.ts';
import { GRADED_RUN } from './graded-run.ts';
import { PRACTICE_RUNS, type BehaviorJudge, type CodeLab, type HiddenRunSetting, type JudgedFailure } from './lab.ts';
import { countMessages } from './message-count.ts';
import { cachedResult, type RecordedCode, type RunCache } from './run-cache.ts';
import type { Submission } from './submission.ts';
import { harmOf, type Harm, type RunVerdict } from './worst-failure.ts';

/** Combined result of a series of runs. */
export interface HiddenRunResults {
  readonly runs: number;
  readonly held: number;
  /** Seeds of the failed runs. `error` is the message if the code itself failed, and null if a property was violated. */
  readonly failed: readonly { readonly seed: number; readonly error: string | null }[];
  /**
   * Messages between servers as a percentage of the reference's, measured in some successful runs. Null if no run
   * succeeded or the lab does not count messages.
   */
  readonly messages: number | null;
  /** The fewest runs that a grade can ask for and still meet every situation. Set if that depends on the submission. */
  readonly runsNeeded?: number;
}

/** A submission whose function results are recorded, along with the cached runs of earlier submissions. */
export interface RecordedSubmission extends Submission {
  readonly code: RecordedCode;
  readonly known: RunCache;
}

const STRATEGY = 'mixed';
const FAILING_RUN_FILE = 'failing-run.yaml';

function settingForSeed({ grounds }: Pick<CodeLab, 'grounds'>, seed: number): HiddenRunSetting {
  const ground = grounds[seed % grounds.length];
  assert(ground !== undefined, 'a lab has grounds');
  return ground;
}

/** After this many runs with errors in the student's code, the remaining runs are skipped and count as failed. */
const ERRORS_MAX = 10;

/**
 * Runs the seeds `first` to `last`. Yields the number of runs so far before each one. `verdicts` has the runs that
 * weren't skipped.
 */
export function* runHiddenTests(
  submission: RecordedSubmission,
  first: number,
  last: number,
): Generator<number, { readonly results: HiddenRunResults; readonly verdicts: readonly RunVerdict[] }> {
  const { lab, code, known } = submission;
  const failed: { seed: number; error: string | null }[] = [];
  const verdicts: RunVerdict[] = [];

  // Errors in some situations mustn't hide a worse failure in another.
  const firstToSkip = lab.hidden === 'by worst failure' ? first + lab.grounds.length : first;
  for (let seed = first; seed <= last; seed++) {
    const errors = failed.filter(({ error }) => error !== null);
    if (errors.length >= ERRORS_MAX && seed >= firstToSkip) {
      failed.push({ seed, error: errors[0]?.error ?? null });
      continue;
    }

    yield seed - first;
    const setting = settingForSeed(lab, seed);
    try {
      const harm = cachedResult(known.verdicts, code, `${lab.id} ${seed}`, () => findHarm(submission, setting, seed));
      verdicts.push({ seed, setting, harm, error: null });
      if (harm !== null) failed.push({ seed, error: null });
    } catch (error) {
      if (!isStudentError(code, error)) throw error;
      verdicts.push({ seed, setting, harm: 'stuck', error: error.message });
      failed.push({ seed, error: error.message });
    }
  }

  const followUps = runFollowUp(submission, last + 1);
  verdicts.push(...followUps);
  failed.push(...followUps.map(({ seed, error }) => ({ seed, error })));

  const runs = last - first + 1 + followUps.length;
  return {
    results: {
      runs,
      held: runs - failed.length,
      failed,
      messages: relativeMessageCount(submission, first, last, failed),
    },
    verdicts,
  };
}

/** Returns the verdict of the lab's follow-up run, if the submission needs one and fails it. */
function runFollowUp(submission: Submission, seed: number): RunVerdict[] {
  const { lab, code } = submission;
  try {
    const setting = lab.followUp?.(code) ?? null;
    if (setting === null) return [];

    const harm = findHarm(submission, setting, seed);
    return harm === null ? [] : [{ seed, setting, harm, error: null }];
  } catch (error) {
    if (isStudentError(code, error)) return []; // the samples' own item reports it
    throw error;
  }
}

/** Like `runHiddenTests`, for a lab with a judge. Of equally bad failures, `worst` is the one that shows soonest. */
export function* runJudgedTests(
  submission: Submission,
  judge: BehaviorJudge,
  { seed: first, seeds, isPractice }: Pick<GradeTask, 'seed' | 'seeds' | 'isPractice'>,
): Generator<number, { readonly results: HiddenRunResults; readonly worst: JudgedFailure | null }> {
  const lab = { ...submission.lab, grounds: [...submission.lab.grounds, ...judge.groundsFor(submission)] };
  // The number of situations depends on the submission, and a full practice has to meet them all.
  const runsNeeded = isPractice === true ? Math.min(PRACTICE_RUNS, lab.grounds.length) : lab.grounds.length;
  const last = first - 1 + (seeds >= runsNeeded ? Math.max(seeds, lab.grounds.length) : seeds);
  const failed: { seed: number; error: string | null }[] = [];
  let worst: JudgedFailure | null = null;
  for (let seed = first; seed <= last; seed++) {
    yield seed - first;
    let text: string | null;
    try {
      text = scenarioToJudge({ ...submission, lab }, seed);
    } catch (error) {
      if (!isStudentError(submission.code, error)) throw error;
      failed.push({ seed, error: error.message });
      continue;
    }

    if (text === null) continue;
    const failure = judge.findFailure(submission, text, FAILING_RUN_FILE);
    if (failure === null || !judge.passesWithReference(lab, text)) continue;

    failed.push({ seed, error: failure.error });
    if (worst === null || (failure.share - worst.share || failure.event - worst.event) < 0) worst = failure;
  }

  const runs = last - first + 1;
  return { results: { runs, held: runs - failed.length, failed, messages: null, runsNeeded }, worst };
}

/** A run with random faults has a scenario only if it violates an invariant. */
function scenarioToJudge(submission: Submission, seed: number): string | null {
  const ground = settingForSeed(submission.lab, seed);
  if (typeof ground === 'function') return withSimpleTiming(ground(seed));

  const repro = findCounterexample(submission, ground, seed);
  if (repro === null) return null;

  const { mutations: _, code: __, ...keys } = readRunKeys(parseScenario(repro, 'hidden.yaml'));
  return formatScenarioYaml(keys);
}

/** Number of successful runs in which messages are counted. */
const MESSAGE_SAMPLE_RUNS = 10;

function relativeMessageCount(
  { lab, mutation, code, known }: RecordedSubmission,
  first: number,
  last: number,
  failed: HiddenRunResults['failed'],
): number | null {
  const [counts, others]: [number[], number[]] = [[], []];
  for (let seed = first; lab.countsMessages && seed <= last && counts.length < MESSAGE_SAMPLE_RUNS; seed++) {
    if (failed.some((each) => each.seed === seed)) continue;
    const ground = settingForSeed(lab, seed);
    const run = typeof ground === 'function' ? ground(seed) : makeHuntPlan(STRATEGY, String(seed), ground);
    counts.push(cachedResult(known.messages, code, `${lab.id} ${seed}`, () => countMessages(run, [mutation])));
    others.push(cachedResult(known.messages, null, `${lab.id} ${seed}`, () => countMessages(run, [])));
  }
  const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
  return counts.length === 0 ? null : Math.floor((100 * sum(counts)) / Math.max(1, sum(others)));
}

/** How the scenario fails with these options. Null if it succeeds, or if it fails with the reference's rules too. */
export function findScriptedHarm(text: string, options: RunOptions): Harm | null {
  const scenario = parseScenario(withSimpleTiming(text), 'hidden.yaml');
  const { ok, unexpected } = runToEnd(openRun(scenario, { ...options, ...GRADED_RUN }));
  return !ok && runToEnd(openRun(scenario, GRADED_RUN)).ok ? harmOf(unexpected) : null;
}

function findHarm({ lab, mutation }: Submission, setting: HiddenRunSetting, seed: number): Harm | null {
  if (typeof setting === 'function') return findScriptedHarm(setting(seed), { mutations: [mutation] });
  const reportsOf = (mutations: readonly string[]): readonly PropertyReport[] =>
    runHuntPlan(
      makeHuntPlan(STRATEGY, String(seed), setting),
      decisionsForBugs({ preset: 'fixed', mutations, without: [] }),
      {
        stops: true,
        properties: lab.properties,
      },
    ).properties;

  const reports = reportsOf([mutation]);
  const violated = reports.filter(({ status }) => status === 'violated');
  return violated.length > 0 || (isExcused(reports) && !isExcused(reportsOf([]))) ? harmOf(violated) : null;
}

/** Whether the liveness invariant (I-LIVE) couldn't be checked, because too many servers had stopped permanently. */
function isExcused(reports: readonly PropertyReport[]): boolean {
  return reports.some(({ excuse }) => excuse !== null);
}

/** Maximum number of candidates to try when a run is minimized. */
const CANDIDATES_MAX = 600;

/** Minimizes the failed run of a seed. Returns null if it cannot be written as a scenario file. */
export function minimizeFailedRun(
  submission: Submission,
  ground: HiddenRunSetting,
  seed: number,
): SubmissionFailure | null {
  if (typeof ground === 'function') return findSubmissionFailure(submission, ground(seed), FAILING_RUN_FILE);
  const repro = findCounterexample(submission, ground, seed);
  const open = repro === null ? null : prepareShrinkJob(repro, 'hidden.yaml');
  if (open === null) return null;

  for (let tried = 0; tried < CANDIDATES_MAX && open.passes.next().done !== true; tried++);
  return findSubmissionFailure(submission, currentShrinkResult(open).text, FAILING_RUN_FILE);
}

function findCounterexample({ lab, mutation }: Submission, ensemble: FixedEnsemble, seed: number): string | null {
  const settings = {
    preset: 'fixed',
    mutations: [mutation],
    without: [],
    strategy: STRATEGY,
    properties: lab.properties,
    ensemble,
  } as const;
  const ran = runSeedRange(settings, seed, seed).next();
  return ran.done === true ? null : (ran.value.find?.repro ?? null);
}
