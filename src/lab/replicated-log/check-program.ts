/**
 * Determines which of the seven steps of lab 7 a program passes. The first failure is minimized to the smallest run
 * that still shows it.
 */

import type { ProgramLab } from '../lab.ts';
import { makeRuleViolation, type LogRule } from './invariants.ts';
import { findFirstDifference, type RunDifference } from './nondeterminism.ts';
import { generateRunPlan, PRACTICE_SEEDS, seedsForStep } from './plan.ts';
import type { StudentProcessProvider } from './protocol.ts';
import { executePlan } from './run.ts';
import { faultSeeds } from './search/cases.ts';
import { shrinkRun } from './shrink.ts';
import { sizedSeeds } from './sized-runs.ts';
import { requestStacks } from './source-lines.ts';
import type { RunOutcome } from './state.ts';

export interface ProcessSource {
  /** Processes that are reused for several servers in turn, because starting a process takes longer than a run. */
  readonly used: StudentProcessProvider;
  /** Starts a new process each time a server starts, so no memory survives a crash. */
  readonly fresh: StudentProcessProvider;
}

/** Options for a student who is debugging. */
export interface RerunFilter {
  /** Makes only the run with this seed. */
  readonly seed?: number;
  /** Whether to narrate every event. */
  readonly isFull?: boolean;
  /** A seed that failed last time, which runs before the others. */
  readonly suspect?: number;
  /** Whether to skip minimizing and narrating a failure, because the student already has one to read. */
  readonly isBrief?: boolean;
}

export interface ProgramVerdict {
  /** The graded steps. `failed` and `shown` have one item for each. */
  readonly steps: ProgramLab['steps'];
  /** First failed run of each step; null if the step is passed. */
  readonly failed: readonly (RunOutcome | null)[];
  /** Run whose trace to show; null for none. It has the seed of the failed run. */
  readonly shown: readonly (RunOutcome | null)[];
  readonly isFull: boolean;
  /** Whether the program keeps in-memory state across simulated restarts. If so, each restart needs a new process. */
  readonly remembers: boolean;
}

interface ProgramCheck {
  readonly source: ProcessSource;
  readonly lab: ProgramLab;
  /** Seed of the first run of each step. */
  readonly first: number;
  /** Number of hidden runs that the steps share. */
  readonly seeds: number;
  remembers: boolean;
  /**
   * The run that showed the program to be nondeterministic. Its step and all later ones fail, but still run to find
   * other violations.
   */
  unrepeatable: { readonly outcome: RunOutcome; readonly difference: RunDifference } | null;
  /** Number of seeds that are done. */
  done: number;
}

/**
 * Steps whose first random run is repeated with a new process after each crash. A different result shows that a program
 * remembers more than its disk holds. Step 6 is left out: its many crashes would need too many new processes.
 */
const RESTART_CHECK_STEPS: readonly number[] = [2, 3];
/** Limits on minimizing a failure. The running time depends mostly on the number of lines sent to the program. */
const SHRINK_LIMITS = { runs: 150, lines: 100_000 } as const;
/** A program that needs a new process per restart is slow to test, so it runs only one in this many search cases. */
const FRESH_SEARCH_STRIDE = 5;

/** Rules whose violations are not minimized, because a smaller run would explain nothing more. */
const UNMINIMIZED_RULES: readonly LogRule[] = ['I/O protocol', 'response time limit'];

/**
 * Checks the lab's steps, each with its share of `seeds` runs, starting at seed `first`. Yields the number of finished
 * seeds before each run.
 */
export function* checkProgram(
  source: ProcessSource,
  lab: ProgramLab,
  first: number,
  seeds: number,
  rerun: RerunFilter = {},
): Generator<number, ProgramVerdict> {
  const programCheck: ProgramCheck = { source, lab, first, seeds, remembers: false, unrepeatable: null, done: 0 };
  const { steps } = lab;
  const failed: (RunOutcome | null)[] = [];
  const shown: (RunOutcome | null)[] = steps.map(() => null);
  for (const [i, { step }] of steps.entries()) {
    const last = failed.at(-1) ?? null;
    if (last !== null && wouldFailLaterSteps(last)) {
      failed.push(last);
      continue;
    }

    const wasRepeatable = programCheck.unrepeatable === null;
    yield programCheck.done;
    const outcome =
      rerun.seed === undefined
        ? yield* firstFailure(programCheck, step, rerun.suspect)
        : runAndConfirm(programCheck, step, rerun.seed, RESTART_CHECK_STEPS.includes(step));

    const failure = withDifference(programCheck, outcome?.violation === null ? null : outcome, wasRepeatable);
    failed.push(failure);
    if (rerun.seed !== undefined) shown[i] = failure ?? (steps.length > 1 ? null : outcome);
  }

  const found = failed.find((each) => each !== null) ?? null;
  if (found !== null && rerun.seed === undefined && rerun.isBrief !== true) {
    shown[failed.indexOf(found)] = yield* minimizeFailure(programCheck, found);
  }

  const traced = new Set(failed.flatMap((each, i) => shown[i] ?? each ?? []));
  const located = new Map([...traced].map((outcome) => [outcome, replayWithLines(programCheck, outcome)]));
  const withLines = (outcome: RunOutcome | null): RunOutcome | null =>
    outcome === null ? null : (located.get(outcome) ?? outcome);
  return {
    steps,
    failed: failed.map(withLines),
    shown: shown.map(withLines),
    isFull: rerun.isFull === true,
    remembers: programCheck.remembers,
  };
}

/** Adds the line behind each action. The replay never affects the grade: if it turns out differently, it's discarded. */
function replayWithLines({ source, remembers, unrepeatable }: ProgramCheck, outcome: RunOutcome): RunOutcome {
  if (unrepeatable !== null || outcome.violation?.rule === 'response time limit') return outcome;
  const { hash, entries } = executePlan(outcome.plan, requestStacks(remembers ? source.fresh : source.used));
  return hash === outcome.hash ? { ...outcome, entries } : outcome;
}

/**
 * Merges any nondeterminism into a step's failure. If the step has another violation, only the first such step mentions
 * both.
 */
function withDifference(
  { unrepeatable }: ProgramCheck,
  failure: RunOutcome | null,
  isFirst: boolean,
): RunOutcome | null {
  if (unrepeatable === null) return failure;
  if (failure === null) return unrepeatable.outcome;
  if (failure.violation === null || !isFirst) return failure;

  const text = `${failure.violation.text}\n\nThe program also violates determinism.\n${unrepeatable.difference.text.replaceAll('. ', '.\n')}`;
  return { ...failure, violation: { ...failure.violation, text } };
}

/**
 * Whether later lab steps would only repeat this failure. An exception after step 1 doesn't count: they may never reach
 * that code.
 */
function wouldFailLaterSteps({ violation, plan }: RunOutcome): boolean {
  return (
    violation !== null &&
    UNMINIMIZED_RULES.includes(violation.rule) &&
    (violation.rule !== 'I/O protocol' || plan.step === 1)
  );
}

function* minimizeFailure(
  { source, remembers, unrepeatable, done }: ProgramCheck,
  found: RunOutcome,
): Generator<number, RunOutcome> {
  if (found.violation === null || unrepeatable !== null || UNMINIMIZED_RULES.includes(found.violation.rule)) {
    return found;
  }
  const shrinking = shrinkRun(found, remembers ? source.fresh : source.used, SHRINK_LIMITS);
  for (;;) {
    const next = shrinking.next();
    if (next.done === true) return next.value;
    yield done;
  }
}

function* firstFailure(
  programCheck: ProgramCheck,
  step: number,
  suspect?: number,
): Generator<number, RunOutcome | null> {
  const { first, seeds, remembers, lab } = programCheck;
  const repeated = suspect === undefined ? null : runAndConfirm(programCheck, step, suspect, false);
  if (repeated !== null && repeated.violation !== null) return repeated;

  for (const seed of seedsForStep(step, first, seeds, lab.schedules)) {
    yield programCheck.done;
    const outcome = runAndConfirm(programCheck, step, seed, seed === first && RESTART_CHECK_STEPS.includes(step));
    if (outcome.violation !== null) return outcome;

    // Step 3 is about leaders. A protocol without leaders has to pass the runs of step 4 instead.
    if (outcome.isLeaderless && step === 3) return yield* firstFailure(programCheck, 4);
    if (programCheck.remembers && !remembers) return yield* firstFailure(programCheck, step);

    const searched = faultSeeds(seed, outcome.points, outcome.names.length).filter(
      (_, i) => !remembers || i % FRESH_SEARCH_STRIDE === 0,
    );
    for (const each of [...searched, ...sizedSeeds(outcome, first, seeds / PRACTICE_SEEDS)]) {
      yield programCheck.done;
      const followUp = runAndConfirm(programCheck, step, each, false);
      if (followUp.violation !== null) return followUp;
    }

    programCheck.done += 1;
  }

  return null;
}

/** Executes a run, and confirms a failure with new processes. If `isCompared` is set, a success is confirmed too. */
function runAndConfirm(programCheck: ProgramCheck, step: number, seed: number, isCompared: boolean): RunOutcome {
  const { source, remembers, lab } = programCheck;
  const play = (programs: StudentProcessProvider): RunOutcome =>
    executePlan(generateRunPlan(step, seed, lab.schedules), programs);
  const outcome = play(remembers ? source.fresh : source.used);
  if (outcome.violation?.rule === 'response time limit' || programCheck.unrepeatable !== null) return outcome;
  if (!isCompared && (remembers || outcome.violation === null)) return outcome;

  const certain = play(source.fresh);
  // A new process's standard error holds nothing from earlier runs.
  if (certain.hash === outcome.hash) {
    return outcome.violation?.rule === 'I/O protocol' && certain.violation !== null ? certain : outcome;
  }

  const third = play(source.fresh);
  if (third.hash === certain.hash) {
    programCheck.remembers = true;
    return certain;
  }

  const difference = findFirstDifference(certain, third);
  const violation = makeRuleViolation('determinism', difference.text, [difference.entry]);
  programCheck.unrepeatable = {
    outcome: {
      ...certain,
      entries: certain.entries.slice(0, difference.entry + 1),
      calls: certain.calls.filter(({ entry }) => entry <= difference.entry),
      attempts: certain.attempts.filter(({ entries }) => entries <= difference.entry),
      violation,
    },
    difference,
  };

  return [outcome, certain, third].find((each) => each.violation !== null) ?? outcome;
}
