/** Reads the flags of `zablab lab grade`. */

import { availableParallelism } from 'node:os';
import { DURATION_FORM, parseDuration } from '../../base/duration.ts';
import { isProgramLab, type Lab } from '../../lab/lab.ts';
import type { RerunFilter } from '../../lab/replicated-log/check-program.ts';
import { LOG_LAB_STEPS } from '../../lab/replicated-log/steps.ts';
import type { LabTask } from '../../lab/sandbox/grade-task.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { OutputFlags } from '../io/printer.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { wrapperSyntaxError } from '../workers/student-wrapper.ts';
import { assignBugs, readTeacherBugs, type AssignedBug } from './assign-bugs.ts';
import type { PracticeRuns } from './practice-runs.ts';
import type { TraceFolder } from './traces.ts';

export interface LabGradeFlags extends OutputFlags {
  readonly lab?: string;
  readonly studentDepth?: string;
  readonly step?: string;
  readonly seed?: string;
  readonly secret?: string;
  readonly runs?: string;
  readonly jobs?: string;
  readonly queue?: string;
  readonly budget?: string;
  readonly with?: string;
  readonly out?: string;
  readonly junit?: string;
  readonly csv?: string;
  readonly excel?: boolean;
  readonly bugs?: string;
  readonly words?: string;
  readonly gradescope?: string;
  readonly moodle?: string;
  readonly github?: boolean;
}

export interface Settings extends TraceFolder {
  readonly secret: string;
  readonly seeds: number;
  readonly jobs: number;
  /** Address of the Redis server whose workers grade; null to grade in this process. */
  readonly queue: string | null;
  readonly limitMs: number | null;
  /** Command line that wraps programs of lab 7, such as `docker run`; empty for none. */
  readonly around: string;
  readonly sandbox: LabTask['sandbox'];
  readonly out: string | null;
  /** The steps of lab 7 to grade; null for all. */
  readonly steps: readonly number[] | null;
  readonly rerun: RerunFilter;
  /** Returns the bugs assigned to a student; null without a secret. */
  readonly bugsOf: (student: string) => readonly AssignedBug[] | null;
  /** Null unless a student is testing their own code, with `--out`. */
  readonly practice: PracticeRuns | null;
}

const DEFAULT_SEED_COUNT = 400;

export function parseGradeSettings(flags: LabGradeFlags, terminal: Terminal): Settings {
  const { secret } = flags;
  const syntaxError = flags.with === undefined ? null : wrapperSyntaxError(flags.with);
  if (syntaxError !== null) throw new InputError(wholeFileLocation('--with'), syntaxError);

  for (const flag of ['jobs', 'with'] as const) {
    if (flags.queue !== undefined && flags[flag] !== undefined) {
      throw new InputError(
        { file: `--${flag}`, line: 0, column: 0 },
        "this option can't be combined with --queue. Pass it to `zablab work` instead.",
      );
    }
  }

  const own = flags.bugs === undefined ? [] : readTeacherBugs(flags.bugs, terminal);
  return {
    secret: secret ?? '',
    seeds: flags.runs === undefined ? DEFAULT_SEED_COUNT : parseWholeNumber(flags.runs, '--runs', 100_000),
    limitMs: flags.budget === undefined ? null : parseTimeLimit(flags.budget),
    jobs: flags.jobs === undefined ? availableParallelism() : parseWholeNumber(flags.jobs, '--jobs', 256),
    queue: flags.queue ?? null,
    ...parseRerunSettings(flags, false),
    traces: flags.out ?? null,
    around: flags.with ?? '',
    sandbox: undefined,
    bugsOf: (student) => (secret === undefined ? null : assignBugs(student, secret, own)),
    practice: null,
  };
}

export function parseRerunSettings(
  flags: LabGradeFlags,
  needsEveryEvent: boolean,
): Pick<Settings, 'out' | 'isRerun' | 'steps' | 'rerun'> {
  const rerun = parseRerun(flags, needsEveryEvent);
  const steps = flags.step === undefined ? null : parseSteps(flags.step);
  const isRerun = flags.seed !== undefined || steps?.length === 1 || needsEveryEvent;
  // A rerun is not a grade, so it neither reads nor replaces a saved one.
  return { out: isRerun ? null : (flags.out ?? null), isRerun, steps, rerun };
}

function parseRerun(flags: LabGradeFlags, needsEveryEvent: boolean): RerunFilter {
  const isFull = needsEveryEvent ? { isFull: true } : {};
  if (flags.seed === undefined) return isFull;
  for (const flag of ['junit', 'csv', 'gradescope', 'moodle', 'github'] as const) {
    if (flags[flag] !== undefined) {
      throw new InputError(wholeFileLocation(`--${flag}`), "can't export the grade of a single run. Remove --seed.");
    }
  }
  return { ...isFull, seed: parseWholeNumber(flags.seed, '--seed', Number.MAX_SAFE_INTEGER) };
}

function parseSteps(text: string): number[] {
  const steps = text.split(',').flatMap((part) => {
    const [, from = '', to = from] = /^ *(\d)(?:(?:\.\.|-)(\d))? *$/.exec(part) ?? [];
    if (Number(from) >= 1 && from <= to && Number(to) <= LOG_LAB_STEPS.length) {
      return Array.from({ length: Number(to) - Number(from) + 1 }, (_, i) => Number(from) + i);
    }
    throw new InputError(
      wholeFileLocation('--step'),
      `must list steps from 1 to ${LOG_LAB_STEPS.length}, such as 4 or 1,2,3 or 1..3, but got "${text}".`,
    );
  });
  return [...new Set(steps)].sort((a, b) => a - b);
}

export function assertStepsExist(labs: readonly Lab[], steps: readonly number[]): void {
  for (const lab of labs.filter(isProgramLab)) {
    const known = lab.steps.map(({ step }) => step);
    const other = steps.find((step) => !known.includes(step));
    if (other !== undefined) {
      throw new InputError(wholeFileLocation('--step'), `this lab has no step ${other}. It has ${known.join(', ')}.`);
    }
  }
}

export function parseWholeNumber(text: string, flag: string, most: number): number {
  const number = Number(text);
  if (/^\d+$/.test(text) && number >= 1 && number <= most) return number;
  throw new InputError({ file: flag, line: 0, column: 0 }, `must be a number from 1 to ${most}, but got "${text}".`);
}

function parseTimeLimit(text: string): number {
  const us = parseDuration(text);
  if (us !== null && us > 0) return us / 1000;
  throw new InputError({ file: '--budget', line: 0, column: 0 }, `must be ${DURATION_FORM}, but got "${text}".`);
}
