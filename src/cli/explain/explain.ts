/**
 * `zablab explain`: shows why a line failed or the steps that lead to a violation, and where the run diverges from the
 * same run with the fix.
 */

import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { formatDuration } from '../../base/duration.ts';
import { escapeControlChars } from '../../base/text.ts';
import { findClientDifference } from '../../explain/changed-run/difference.ts';
import { observeScenario } from '../../explain/changed-run/observation.ts';
import { differenceAtDecisiveEvent } from '../../explain/divergence/decisive-difference.ts';
import { findFirstDifference, type FirstDifference } from '../../explain/divergence/first-difference.ts';
import { fixBugs, type Fix } from '../../explain/divergence/fix.ts';
import {
  differenceReport,
  differenceText,
  divergenceLines,
  type DifferenceLevel,
  type DifferenceReport,
} from '../../explain/divergence/report.ts';
import { explainWithReplays } from '../../explain/explain-violation.ts';
import { brokenRuleText, replaysText, stepLines } from '../../explain/explanation-text.ts';
import { findPreventingChanges, type PreventingChanges } from '../../explain/prevention.ts';
import { explainProgramFailure } from '../../explain/program-failure.ts';
import { runToCompletion, violationToExplain } from '../../explain/run-in-slices.ts';
import type { Explanation } from '../../explain/steps/explanation.ts';
import { staysSealed, findFunctionTracer } from '../../mutations/mutation.ts';
import { presetMutations } from '../../mutations/presets.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { failsRun } from '../../simulation/outcome.ts';
import { runToEnd, type RunResult } from '../../simulation/result.ts';
import { openRun, type Run, type RunOptions } from '../../simulation/run-scenario.ts';
import {
  BUG_AND_FIX,
  DIFFERENCE_TEXT,
  PREVENTION_TEXT,
  studentSides,
  WITH_AND_WITHOUT,
  type SideNames,
} from '../../text/explain.ts';
import { nameStudentCode } from '../../text/student-code.ts';
import { shortTimeText } from '../../text/time.ts';
import { warnOfAssumedReleases } from '../io/assumed-releases.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { listOriginalBugs, ORIGINAL } from '../io/original.ts';
import { warnOfOtherVersion } from '../io/other-version.ts';
import { isDetailed, printResult, type OutputFlags } from '../io/printer.ts';
import { readRunInput, type RunInput } from '../io/run-input.ts';
import type { RunFlags } from '../io/run-options.ts';
import type { Terminal } from '../io/terminal.ts';
import { namesTrace } from '../io/trace-input.ts';
import { watchCommand } from '../io/watch-command.ts';
import { loadBuilds, compareBuilds } from './against/compare-builds.ts';
import { nullOnInternalError } from './against/crash.ts';
import { runInOtherBuild, type OtherBuildInput } from './against/other-build.ts';
import { formatBuildComparison } from './against/output.ts';
import { differenceLines } from './difference-lines.ts';
import type { BuildComparisonJson, ExplainJson } from './explain-json.ts';
import { explainTrace } from './explain-trace.ts';
import { explainFailedLine, type FailedLineReport } from './failed-line.ts';
import { explainViolationSteps } from './steps.ts';

export interface ExplainFlags extends Pick<RunFlags, 'seed' | 'set' | 'program' | 'preset' | 'bug'>, OutputFlags {
  readonly against?: string;
}

export async function explainCommand(named: string, flags: ExplainFlags, terminal: Terminal): Promise<ExitCode> {
  if (namesTrace(named)) return explainTrace(named, flags, terminal);

  const { json, quiet, level: _level, against: compared, ...choices } = flags;
  const against = compared === ORIGINAL ? undefined : compared;
  const read = await readRunInput(named, choices, terminal);
  const { scenario, options } = read;
  const run = openRun(scenario, options);
  const original = compared === ORIGINAL ? leaveOutChange(run, options) : null;
  warnOfAssumedReleases(terminal, run.preset, scenario);
  const isSilent = json === true || quiet === true;
  const result = await terminal.atOnce(() =>
    against === undefined ? runOrTellError(run, options, isSilent, terminal) : nullOnInternalError(() => runToEnd(run)),
  );
  warnOfOtherVersion(terminal, read.link, result);

  const violation = result && violationToExplain(scenario, result);
  const line =
    result === null || against !== undefined ? null : await explainLine(run, options, result, isSilent, terminal);
  if (line === 'interrupted') return EXIT_CODE.interrupted;

  const failed = result?.expectations.find(failsRun);
  const hasOtherSubject = line !== null || violation !== null || against !== undefined || run.mutations.length > 0;
  if (failed !== undefined && !hasOtherSubject) {
    const how = failed.isUnfired === true ? failed.found : `failed without a history to show (${failed.found})`;
    throw new InputError(failed.place, `there are no steps to explain, because "${failed.text}" ${how}`);
  }

  // Without a bug, or with --against, the input may still be refused, and a refusal prints nothing on stdout.
  const isHeldBack = against !== undefined || run.mutations.length === 0;
  const steps = await explainViolationSteps(
    run,
    options,
    violation,
    terminal,
    against === undefined ? explainWithReplays : undefined,
  );
  if (violation !== null && steps === null) return EXIT_CODE.interrupted;

  const rule = steps === null ? '' : brokenRuleText(steps.explanation, terminal.colors.bold, terminal.columns);
  const outline = steps === null ? '' : `${line === null ? '' : '\n'}${rule}${steps.text}\n`;
  if (outline !== '' && !isHeldBack && !isSilent) terminal.out(outline);
  const input = sharedInput(named, read, choices);
  const other = against === undefined ? null : await runInOtherBuild(against, input, terminal);
  if (against !== undefined && other === null) return EXIT_CODE.interrupted;

  const {
    found,
    text,
    advice = '',
    isUseful,
  } = await terminal.atOnce(async () => {
    if (original !== null) return analyzeAgainstOriginal(run, options, original, flags);
    if (other === null) return analyze(run, options, steps?.explanation ?? null, line !== null, flags);
    return analyzeAgainstBuild(
      compareBuilds(other, await loadBuilds(other.folder, input, terminal), scenario, options),
    );
  });

  const report = steps?.explanation.replays ?? null;
  const replays = report && { summary: report.summary, rows: report.rows.map(({ branch: _branch, ...row }) => row) };
  const explained = { explanation: steps?.json ?? null, replays, failedLine: line?.json ?? null };
  const whole: ExplainJson = { formatVersion: 1, difference: null, decisive: null, ...found, ...explained };
  const brief = `${line?.summary ?? ''}${steps?.summary ?? ''}` || `${text.split('\n')[0]}\n`;
  const rows = steps === null ? '' : replaysText(steps.explanation, isDetailed(flags), terminal.columns);
  const watch =
    against === undefined && (violation !== null || line !== null) ? watchCommand(named, scenario, choices) : null;
  const lastLine = watch === null ? advice : `To watch: ${watch}\n`;
  printResult(terminal, flags, {
    json: whole,
    answer: quiet === true ? brief : (isHeldBack ? outline : '') + rows + text + lastLine,
  });

  return isUseful || (line !== null && violation === null) ? EXIT_CODE.ok : EXIT_CODE.failed;
}

/** An error in a user's function ends the run, so the calls that led to it are printed before it's reported. */
function runOrTellError(run: Run, options: RunOptions, isSilent: boolean, terminal: Terminal): RunResult {
  try {
    return runToEnd(run);
  } catch (error) {
    const hasFunctions = findFunctionTracer(run.mutations) !== undefined;
    if (error instanceof InputError && hasFunctions && !isSilent) {
      const steps = runToCompletion(
        explainProgramFailure(run.scenario, options, { event: run.ensemble.world.events, title: error.message }),
      );
      for (const line of stepLines(steps.slice(0, -1), terminal.colors.bold, terminal.columns)) {
        terminal.out(`${line}\n`);
      }
    }
    throw error;
  }
}

async function explainLine(
  run: Run,
  options: RunOptions,
  result: RunResult,
  isSilent: boolean,
  terminal: Terminal,
): Promise<FailedLineReport | 'interrupted' | null> {
  const print = (text: string): void => (isSilent ? undefined : terminal.out(text));
  const line = await explainFailedLine(run, options, result, { print, isQuick: false }, terminal);
  return line === null && (await terminal.breathe()) ? 'interrupted' : line;
}

function analyze(
  { scenario, mutations }: Run,
  options: RunOptions,
  explanation: Explanation | null,
  hasLine: boolean,
  flags: OutputFlags,
): Analysis {
  const nothing = { found: {}, text: '', isUseful: true };
  if (explanation?.invariant.id === 'I-APP') return nothing;

  const isLineOnly = hasLine && explanation === null;
  if (mutations.length === 0) {
    return isLineOnly
      ? nothing
      : analyzeWithoutBug(scenario, options, explanation?.replays?.rows.some(({ isNeeded }) => isNeeded) === true);
  }

  const causes = explanation?.causes.flat() ?? [];
  if (staysSealed(mutations, causes)) {
    return { found: {}, text: `${hasLine ? '\n' : ''}${DIFFERENCE_TEXT.sealed}\n`, isUseful: true };
  }

  // A built-in bug's steps already contrast it with its fix. A user's own change has only its rule to go by.
  const hasOwnChange = mutations.some(({ file }) => file !== undefined);
  const hasContrast = isLineOnly || (explanation?.steps.some(({ contrast }) => contrast !== null) ?? false);
  const level = isDetailed(flags) ? 'detail' : hasOwnChange || !hasContrast ? 'rule' : 'outcome';
  // Where the runs first differ seldom has to do with a failed line.
  if (isLineOnly && level === 'outcome' && flags.json !== true) return nothing;

  const fix = fixBugs(scenario, options, causes);
  const studentCode = nameStudentCode(mutations.map(({ id }) => id));
  const otherSides = hasOwnChange ? WITH_AND_WITHOUT : BUG_AND_FIX;
  const sides = studentCode === null ? otherSides : studentSides(studentCode);
  const analysis = analyzeAgainstFix(scenario, options, fix, level, sides);
  if (isLineOnly) return { ...analysis, text: `\n${analysis.text}` };
  return explanation === null ? withClientDifference(analysis, scenario, options, fix, sides) : analysis;
}

/** Throws InputError if the run has no bugs besides its release's. */
function leaveOutChange({ scenario, preset, mutations }: Run, options: RunOptions): Fix {
  const released = presetMutations(preset) ?? [];
  const added = mutations.filter((bug) => !released.includes(bug)).map(({ id }) => id);
  const kept = listOriginalBugs(added);
  return fixBugs(
    scenario,
    options,
    added.filter((id) => !kept.includes(id)),
  );
}

function analyzeAgainstOriginal(
  { scenario, mutations }: Run,
  options: RunOptions,
  original: Fix,
  flags: OutputFlags,
): Analysis {
  if (staysSealed(mutations, [])) return { found: {}, text: `${DIFFERENCE_TEXT.sealed}\n`, isUseful: true };

  const level = isDetailed(flags) ? 'detail' : 'rule';
  const analysis = analyzeAgainstFix(scenario, options, original, level, WITH_AND_WITHOUT);
  const { difference } = analysis.found;

  // Equal outcomes alone would hide that the runs differ. The detailed level says where already.
  const divergence =
    difference && level === 'rule' ? `${divergenceLines(difference, WITH_AND_WITHOUT).join('\n')}\n` : '';
  const text = divergence + analysis.text;
  return withClientDifference({ ...analysis, text }, scenario, options, original, WITH_AND_WITHOUT);
}

/** A run without a violation has no steps that would show the bug's effect on clients. */
function withClientDifference(
  analysis: Analysis,
  scenario: Scenario,
  options: RunOptions,
  fix: Fix,
  sides: SideNames,
): Analysis {
  const client = findClientDifference(observeScenario(scenario, options), observeScenario(scenario, fix.options));
  if (client === null) return analysis;

  const lines = differenceLines(client, [sides.mutated, sides.fixed]).join('\n');
  // What a recipe returns to its application can differ although the events and the state don't.
  if (!analysis.isUseful) return { found: { client }, text: `${lines}\n`, isUseful: true };
  return { ...analysis, found: { ...analysis.found, client }, text: `${lines}\n\n${analysis.text}` };
}

/**
 * A file is passed by name, because its data directories are relative to it. Built-in scenarios are piped, because the
 * other build's may differ.
 */
function sharedInput(named: string, { link, text }: RunInput, choices: OtherBuildInput['choices']): OtherBuildInput {
  if (link !== null) return { named, stdin: '', choices };
  const isFile = named !== '-' && existsSync(named) && statSync(named).isFile();
  if (isFile) return { named: resolve(named), stdin: '', choices };

  // The text has the programs of `--program` already.
  const { program: _, ...others } = choices;
  return { named: '-', stdin: text, choices: others };
}

/** The analysis that is printed after the steps that lead to the violation. */
interface Analysis {
  readonly found: Partial<ExplainJson>;
  readonly text: string;
  /** A last line, for when there's no command to watch the run. */
  readonly advice?: string;
  /** Whether it found a difference, or a change that prevents the violation. */
  readonly isUseful: boolean;
}

function analyzeAgainstBuild(against: BuildComparisonJson): Analysis {
  return {
    found: { against },
    text: formatBuildComparison(against),
    isUseful: against.event !== null || against.state !== null || against.client !== null,
  };
}

/** Without an injected bug, the cause is either in the protocol itself or unknown. */
function analyzeWithoutBug(scenario: Scenario, options: RunOptions, hasNamedFaults: boolean): Analysis {
  const saving = findPreventingChanges(scenario, options);
  if (saving === null) throw new InputError(scenario.placeOf([]), PREVENTION_TEXT.nothingToExplain);

  const { property, event, at } = saving.violation;
  const isUseful = saving.faults.length > 0 || saving.message !== null;
  const found = { saving: { ...saving, violation: { property, event, at } } };
  return { found, text: formatPrevention(saving, hasNamedFaults), advice: `${PREVENTION_TEXT.against}\n`, isUseful };
}

/** Script lines are listed only if the replays haven't named a needed fault. */
function formatPrevention({ faults, message }: PreventingChanges, hasNamedFaults: boolean): string {
  const delay =
    message &&
    PREVENTION_TEXT.later(
      message.title,
      message.from,
      message.to,
      formatDuration(message.laterUs),
      message.event,
      shortTimeText(message.at),
    );
  return [
    PREVENTION_TEXT.noBug,
    ...(hasNamedFaults ? [] : faults.map(PREVENTION_TEXT.without)),
    ...(delay === null ? [] : [PREVENTION_TEXT.saves, delay]),
    ...(delay === null && faults.length === 0 ? [PREVENTION_TEXT.nothing] : []),
    '',
  ]
    .map((line) => escapeControlChars(line))
    .join('\n');
}

function analyzeAgainstFix(
  scenario: Scenario,
  options: RunOptions,
  fix: Fix,
  level: DifferenceLevel,
  sides: SideNames,
): Analysis {
  const difference = reportOf(findFirstDifference(scenario, options, fix.options));
  if (difference === null) return { found: {}, text: `${sides.identical}\n`, isUseful: false };

  const decisive = reportOf(differenceAtDecisiveEvent(scenario, options, fix));
  const advice = level === 'detail' ? '' : `${DIFFERENCE_TEXT.more}\n`;

  const stillFails = fix.hasOtherBugs && difference.fixed.violated.length > 0;
  const needsAllFixes =
    stillFails && runToEnd(openRun(scenario, { ...options, preset: 'fixed', mutations: [] })).violation === null;
  const text =
    differenceText(difference, decisive, level, sides) + (needsAllFixes ? `${DIFFERENCE_TEXT.needsAllFixes}\n` : '');
  return { found: { difference, decisive }, text, advice, isUseful: true };
}

function reportOf(difference: FirstDifference | null): DifferenceReport | null {
  return difference === null ? null : differenceReport(difference);
}
