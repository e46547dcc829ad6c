/**
 * Lab 6: finding and explaining bugs. For each of four bugs, the student writes a script that reveals it, a near miss
 * and an explanation. A near miss is the same script with one line changed, so that it no longer reveals the bug.
 */

import { customMutationName } from '../mutations/custom-mutations.ts';
import { invariantLabel } from '../properties/names.ts';
import { formatScenarioYaml } from '../scenario/format.ts';
import { InputError } from '../scenario/input-error.ts';
import { parseScenario, type Scenario } from '../scenario/parse-scenario.ts';
import { readYaml, type ParsedYaml } from '../scenario/yaml-text.ts';
import { failsRun } from '../simulation/outcome.ts';
import type { RunResult } from '../simulation/result.ts';
import { openRun } from '../simulation/run-scenario.ts';
import { LAB_TEXT } from '../text/labs.ts';
import { runAndLocateFailure } from './failure-event.ts';
import type { GradeTask, GradedItemTimer, GradedItem, WrittenAnswer } from './grade.ts';
import { GRADED_RUN } from './graded-run.ts';
import type { BugFindingLab } from './lab.ts';
import { NEAR_MISS_SUFFIX, SETUP_KEYS } from './run-edits.ts';
import type { SandboxedCode } from './sandboxed-code.ts';
import { loadSealedBug, unsealBug } from './sealed-bug.ts';

export const BUG_FINDING_LAB: BugFindingLab = {
  id: 'find',
  number: 6,
  title: 'Finding consensus bugs',
  folder: '06-find-it-explain-it',
  hiddenBugs: ['bug-1', 'bug-2', 'bug-3', 'bug-4'],
};

const POINTS = { breaks: 8, short: 4, nearMiss: 8 } as const;
/** Points that the grader awards. The written answers are graded manually. */
export const FIND_LAB_MAX_POINTS = BUG_FINDING_LAB.hiddenBugs.length * (POINTS.breaks + POINTS.short + POINTS.nearMiss);
const SEEDS = 20;
/** Minimum number of the SEEDS runs in which a script must reveal the bug. It excludes scripts that depend on luck. */
const REVEALING_SEEDS_MIN = 18;
const WORDS_MAX = 100;

/** Maximum number of runs to grade one submission. */
export const FIND_LAB_MAX_RUNS = BUG_FINDING_LAB.hiddenBugs.length * SEEDS * 3;

/** A student's answer for one bug. */
interface BugAnswer {
  readonly sealed: string;
  readonly head: Readonly<Record<string, unknown>>;
  readonly script: readonly unknown[];
  /** Changed lines with their line numbers, from 1. */
  readonly nearMiss: readonly (readonly [line: number, changed: unknown])[];
  readonly why: string;
}

interface SeedResult {
  /** The event at which to show the run. */
  readonly event: number;
  readonly violated: readonly string[];
  /** The first script line that failed or had no effect, counting from 1; null for none. */
  readonly failure: { readonly line: number; readonly problem: string } | null;
}

/** Returns the encoded ("sealed") bugs in the student's file. Throws an InputError if the list was changed. */
export function readSealedBugs(source: string, file: string): readonly string[] {
  const { plain, placeOf } = readYaml(source, file);
  const bugs = fieldOf(plain, 'bugs');
  if (
    Array.isArray(bugs) &&
    bugs.length === BUG_FINDING_LAB.hiddenBugs.length &&
    bugs.every((each) => typeof each === 'string')
  ) {
    return bugs;
  }
  throw new InputError(
    placeOf(['bugs']),
    `"bugs" must list the ${BUG_FINDING_LAB.hiddenBugs.length} encoded bugs that came with this file. Restore those lines.`,
  );
}

/** Script lines of a scenario. Throws an InputError if it has none. */
export function readScriptLines(text: string, file: string): readonly unknown[] {
  const { plain, placeOf } = readYaml(text, file);
  const script = fieldOf(plain, 'script');
  if (Array.isArray(script)) return script;
  throw new InputError(placeOf([]), 'this file needs a "script" with a list of lines.');
}

/** Converts the answer for one bug to a scenario that contains this bug. Throws an InputError for an invalid answer. */
export function scenarioForBugAnswer(name: string, source: string, file: string): string {
  return formatScenario(name, parseBugAnswer(name, source, file));
}

/** Grades all answers. Yields the number of each run before it starts. */
export function* gradeFindLab(
  { hiddenBugs }: BugFindingLab,
  { source, file, bugs }: GradeTask,
  open: (source: string, file: string) => SandboxedCode,
  lap: GradedItemTimer,
): Generator<number, readonly GradedItem[]> {
  const marks: GradedItem[] = [];
  for (const [i, name] of hiddenBugs.entries()) {
    const before = i * SEEDS * 3;
    try {
      const found = parseBugAnswer(name, source, file);
      if (bugs !== undefined && !bugs.includes(found.sealed)) {
        throw new InputError({ file, line: 0, column: 0 }, LAB_TEXT.otherBugs);
      }
      const code = loadSealedBug(BUG_FINDING_LAB.id, found.sealed, open);
      try {
        marks.push(...(yield* gradeBugAnswer(name, found, before)).map(lap));
      } finally {
        code.close();
      }
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      const item = makeGradedItem(
        name,
        'violates an invariant',
        0,
        POINTS.breaks + POINTS.short + POINTS.nearMiss,
        error.message,
        null,
      );
      marks.push(lap({ ...item, heading: LAB_TEXT.invalidAnswer(name) }));
    }
  }
  return marks;
}

/** Returns the student's written explanations, which a teacher grades. */
export function readWrittenAnswers({ hiddenBugs }: BugFindingLab, { source, file }: GradeTask): WrittenAnswer[] {
  return hiddenBugs.flatMap((title) => {
    try {
      const { why } = parseBugAnswer(title, source, file);
      return { title, text: why.split(/\s+/).slice(0, WORDS_MAX).join(' ').trim() };
    } catch (error) {
      if (error instanceof InputError) return [];
      throw error;
    }
  });
}

function* gradeBugAnswer(name: string, found: BugAnswer, before: number): Generator<number, readonly GradedItem[]> {
  const mutation = customMutationName(BUG_FINDING_LAB.id, found.sealed);
  const plain = formatScenario(name, found);
  const broken = yield* runEachSeed(name, plain, [mutation], before);
  const withoutIt = firstViolation(yield* runEachSeed(name, plain, [], before + SEEDS));
  const times = broken.filter(({ violated }) => violated.length > 0).length;
  const seldom = times < REVEALING_SEEDS_MIN ? LAB_TEXT.breaksSeldom(times, SEEDS, REVEALING_SEEDS_MIN) : null;
  const flaw = withoutIt === undefined ? seldom : LAB_TEXT.brokenWithout(invariantLabel(withoutIt));
  const isRight = flaw === null;
  const { lines } = unsealBug(found.sealed, name);
  const own = found.script.length;
  const short = isRight ? Math.max(0, POINTS.short - Math.max(0, own - lines)) : 0;
  const missed: NearMissResult = isRight
    ? yield* checkNearMiss(name, found, mutation, before + 2 * SEEDS)
    : { why: LAB_TEXT.firstTheScript, text: null };
  const scenario = formatScenario(name, found, firstViolation(broken));
  const main = makeGradedItem(
    name,
    'violates an invariant',
    isRight ? POINTS.breaks : 0,
    POINTS.breaks,
    flaw,
    scenario,
  );

  const why = seldom === null ? main.why : [...main.why, ...describeFailedLine(broken)];
  const heading = LAB_TEXT.notTriggered(name, times > 0 && withoutIt === undefined);

  const tooLong = isRight && short < POINTS.short ? LAB_TEXT.longer(own, lines) : null;
  const length = makeGradedItem(name, 'has a short script', short, POINTS.short, tooLong, null);
  const nearMiss = makeGradedItem(
    name,
    'has a near miss',
    missed.why === null ? POINTS.nearMiss : 0,
    POINTS.nearMiss,
    missed.why,
    missed.text,
  );

  return [
    isRight ? main : { ...main, why, heading, event: broken[0]?.event },
    { ...length, heading: LAB_TEXT.needsShorterScript(name) },
    { ...nearMiss, heading: LAB_TEXT.needsNearMiss(name), event: missed.event },
  ];
}

interface NearMissResult {
  /** Why the near miss (the script with one line changed) earns no points; null if it's correct. */
  readonly why: string | null;
  readonly text: string | null;
  readonly event?: number | undefined;
}

function* checkNearMiss(
  name: string,
  found: BugAnswer,
  mutation: string,
  before: number,
): Generator<number, NearMissResult> {
  const [changed, ...more] = found.nearMiss;
  const at = (changed?.[0] ?? 0) - 1;
  const line = found.script[at];
  if (
    changed === undefined ||
    more.length > 0 ||
    line === undefined ||
    JSON.stringify(line) === JSON.stringify(changed[1])
  ) {
    return { why: LAB_TEXT.noNearMiss(found.script.length), text: null };
  }

  const title = name + NEAR_MISS_SUFFIX;
  const text = formatScenario(title, { ...found, script: found.script.with(at, changed[1]) });
  try {
    const results = yield* runEachSeed(title, text, [mutation], before);
    const property = firstViolation(results);
    if (property === undefined) return { why: null, text };
    return { why: LAB_TEXT.brokenToo(invariantLabel(property)), text, event: results[0]?.event };
  } catch (error) {
    if (error instanceof InputError) return { why: error.message, text: null };
    throw error;
  }
}

function* runEachSeed(
  name: string,
  text: string,
  mutations: readonly string[],
  before: number,
): Generator<number, SeedResult[]> {
  const scenario = parseScenario(text, name);
  const results: SeedResult[] = [];
  for (let seed = 1; seed <= SEEDS; seed++) {
    yield before + seed;
    const { result, event } = runAndLocateFailure(openRun(scenario, { seed: String(seed), mutations, ...GRADED_RUN }));
    const violated = result.properties.flatMap(({ id, status }) => (status === 'violated' ? [id] : []));
    results.push({ event, violated, failure: findFailedLine(scenario, result) });
  }
  return results;
}

function firstViolation(results: readonly SeedResult[]): string | undefined {
  return results.flatMap(({ violated }) => violated)[0];
}

function findFailedLine({ document, placeOf }: Scenario, { expectations, warnings }: RunResult): SeedResult['failure'] {
  const failed = expectations
    .filter(failsRun)
    .map(({ place, text, found }) => ({ place, text: found === '' ? text : `${text}: ${found}` }));
  const idle = warnings.filter(({ kind }) => kind === 'no-effect');
  const [first] = [...failed, ...idle]
    .filter(({ place }) => place.line > 0)
    .toSorted((a, b) => a.place.line - b.place.line);
  if (first === undefined) return null;

  // The place is in the generated scenario, which the student hasn't seen.
  const line = (document.script ?? []).filter((_, i) => placeOf(['script', i]).line <= first.place.line).length;
  return line === 0 ? null : { line, problem: first.text };
}

/** Names a line that went wrong in the runs that missed the bug, if any did. */
function describeFailedLine(results: readonly SeedResult[]): string[] {
  const failures = results.flatMap(({ violated, failure }) => (violated.length === 0 ? (failure ?? []) : []));
  const [first] = failures;
  if (first === undefined) return [];

  const times = failures.filter(({ line }) => line === first.line).length;
  return [LAB_TEXT.failedLine(first.line, first.problem, times, SEEDS)];
}

const ANSWER_KEYS = [...SETUP_KEYS, 'script', 'near-miss', 'why'];

function parseBugAnswer(name: string, source: string, file: string): BugAnswer {
  const sealed = readSealedBugs(source, file)[BUG_FINDING_LAB.hiddenBugs.indexOf(name)] ?? '';
  const yaml = readYaml(source, file);
  const found = fieldOf(yaml.plain, name);
  const script = fieldOf(found, 'script');
  if (!Array.isArray(script)) {
    throw new InputError(yaml.placeOf([name]), `${name} needs a "script" with a list of lines.`);
  }

  rejectUnknownKeys(
    name,
    entriesOf(found).map(([key]) => key),
    yaml,
  );

  const why = fieldOf(found, 'why');
  return {
    sealed,
    head: Object.fromEntries(
      SETUP_KEYS.flatMap((key) => (fieldOf(found, key) === undefined ? [] : [[key, fieldOf(found, key)]])),
    ),
    script,
    nearMiss: entriesOf(fieldOf(found, 'near-miss')).map(([line, changed]) => [Number(line), changed]),
    why: typeof why === 'string' ? why : '',
  };
}

function rejectUnknownKeys(name: string, keys: readonly string[], { keyPlaceOf }: ParsedYaml): void {
  const other = keys.find((key) => !ANSWER_KEYS.includes(key));
  if (other !== undefined) {
    throw new InputError(
      keyPlaceOf([name, other]),
      `"${other}" isn't allowed here. The keys are ${ANSWER_KEYS.join(', ')}.`,
    );
  }
}

function entriesOf(value: unknown): [string, unknown][] {
  return typeof value === 'object' && value !== null ? Object.entries(value) : [];
}

function fieldOf(value: unknown, key: string): unknown {
  return typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;
}

/** Writes a scenario. `property` is the id of a property that it expects to be violated. */
function formatScenario(name: string, { sealed, head, script }: BugAnswer, property?: string): string {
  return formatScenarioYaml({
    name,
    mutations: customMutationName(BUG_FINDING_LAB.id, sealed),
    timing: 'simple',
    ...head,
    script,
    ...(property === undefined ? {} : { expect: [{ violates: property }] }),
    code: { [BUG_FINDING_LAB.id]: sealed },
  });
}

function makeGradedItem(
  name: string,
  what: string,
  points: number,
  of: number,
  why: string | null,
  scenario: string | null,
): GradedItem {
  return { title: `${name} ${what}`, points, of, why: why === null ? [] : [why], scenario };
}
