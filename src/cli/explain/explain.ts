/** `zablab explain`: shows the steps that lead to a violation, and where the run diverges from the same run with the fix. */
import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { formatDuration } from '../../base/duration.ts';
import { escapeControlChars } from '../../base/text.ts';
import type { Violation } from '../../properties/catalog.ts';
import { differenceAtDecisiveEvent } from '../../explain/divergence/decisive-difference.ts';
import { differenceReport, differenceText, type DifferenceReport } from '../../explain/divergence/report.ts';
import { findFirstDifference, type FirstDifference } from '../../explain/divergence/first-difference.ts';
import { fixBugs, type Fix } from '../../explain/divergence/fix.ts';
import { brokenRuleText, replaysText } from '../../explain/explanation-text.ts';
import { findPreventingChanges, type PreventingChanges } from '../../explain/prevention.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { violationToExplain } from '../../explain/run-in-slices.ts';
import { expectedViolations, failsRun } from '../../simulation/outcome.ts';
import { openRun, runToEnd, type RunOptions } from '../../simulation/run-scenario.ts';
import { DIFFERENCE_TEXT, PREVENTION_TEXT } from '../../text/explain.ts';
import { shortTimeText } from '../../text/time.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { formatBuildComparison } from './against/output.ts';
import { loadBuilds, compareBuilds } from './against/compare-builds.ts';
import { nullOnInternalError } from './against/crash.ts';
import { runInOtherBuild, type OtherBuildInput } from './against/other-build.ts';
import { explainViolationSteps } from './steps.ts';
import type { BuildComparisonJson, ExplainJson } from './explain-json.ts';
import { readRunInput, type RunInput } from '../io/run-input.ts';
import { isDetailed, printResult, type OutputFlags } from '../io/printer.ts';
import type { RunFlags } from '../io/run-options.ts';
import type { Terminal } from '../io/terminal.ts';
import { explainWithReplays } from '../../explain/explain-violation.ts';

export interface ExplainFlags extends Pick<RunFlags, 'seed' | 'set' | 'program' | 'preset' | 'mutate'>, OutputFlags {
  readonly against?: string;
}

export async function explainCommand(named: string, flags: ExplainFlags, terminal: Terminal): Promise<ExitCode> {
  const { json, quiet, level: _level, against, ...choices } = flags;
  const read = await readRunInput(named, choices, terminal);
  const { scenario, options } = read;
  const run = openRun(scenario, options);
  // Without a bug, or with --against, the input may still be refused, and a refusal prints nothing on stdout.
  const isHeldBack = against !== undefined || run.mutations.length === 0;
  let heldBack = '';
  const print = (text: string): void => {
    if (isHeldBack) heldBack += text;
    else if (json !== true && quiet !== true) terminal.out(text);
  };
  const violated = (): Violation | null => violationToExplain(scenario, runToEnd(run));
  const violation = await terminal.atOnce(against === undefined ? violated : () => nullOnInternalError(violated));
  const steps = await explainViolationSteps(run, options, violation, terminal, against === undefined ? explainWithReplays : undefined);
  if (violation !== null && steps === null) return EXIT_CODE.interrupted;
  const outline = steps === null ? '' : `${brokenRuleText(steps.explanation, terminal.colors.bold, terminal.columns)}${steps.text}\n`;
  if (outline !== '') print(outline);
  const input = sharedInput(named, read, choices);
  const other = against === undefined ? null : await runInOtherBuild(against, input, terminal);
  if (against !== undefined && other === null) return EXIT_CODE.interrupted;
  const report = steps?.explanation.replays ?? null;
  const { found, text, isUseful, hasMore } = await terminal.atOnce(async () => {
    if (other !== null)
      return analyzeAgainstBuild(compareBuilds(other, await loadBuilds(other.folder, input, terminal), scenario, options));
    if (violation?.property === 'I-APP') return { found: {}, text: '', isUseful: true };
    if (run.mutations.length === 0) return analyzeWithoutBug(scenario, options, report?.rows.some(({ isNeeded }) => isNeeded) === true);
    return analyzeAgainstFix(scenario, options, fixBugs(scenario, options, steps?.explanation.causes.flat() ?? []), isDetailed(flags));
  });
  const replays = report && { summary: report.summary, rows: report.rows.map(({ branch: _branch, ...row }) => row) };
  const whole: ExplainJson = { formatVersion: 1, difference: null, decisive: null, ...found, explanation: steps?.json ?? null, replays };
  const brief = steps?.summary ?? `${text.split('\n')[0]}\n`;
  const rows = steps === null ? '' : replaysText(steps.explanation, terminal.columns);
  const isFolded = hasMore === true && rows !== '' && !fitsScreen(outline + rows + text, terminal);
  const more = hasMore === true ? `${isFolded ? DIFFERENCE_TEXT.moreWithFaults : DIFFERENCE_TEXT.more}\n` : '';
  printResult(terminal, flags, { json: whole, answer: quiet === true ? brief : heldBack + (isFolded ? '' : rows) + text + more });
  return isUseful ? EXIT_CODE.ok : EXIT_CODE.failed;
}

/** A screen has 40, and wrapping at words can take a few more than this counts. */
const LINES_MAX = 38;

function fitsScreen(text: string, { columns, outIsTerminal }: Terminal): boolean {
  if (!outIsTerminal) return true;
  return text.split('\n').reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / columns)), 0) <= LINES_MAX;
}

/** A file is passed by name, because its data directories are relative to it. Built-in scenarios are piped, because the other build's may differ. */
function sharedInput(named: string, { link, text }: RunInput, choices: OtherBuildInput['choices']): OtherBuildInput {
  if (link !== null) return { named, stdin: '', choices };
  const isFile = named !== '-' && existsSync(named) && statSync(named).isFile();
  return isFile ? { named: resolve(named), stdin: '', choices } : { named: '-', stdin: text, choices };
}

/** The analysis that is printed after the steps that lead to the violation. */
interface Analysis {
  readonly found: Partial<ExplainJson>;
  readonly text: string;
  /** Whether it found a difference, or a change that prevents the violation. */
  readonly isUseful: boolean;
  /** Whether `--level detail` would add to it. */
  readonly hasMore?: boolean;
}

function analyzeAgainstBuild(against: BuildComparisonJson): Analysis {
  return { found: { against }, text: formatBuildComparison(against), isUseful: against.event !== null || against.state !== null };
}

/** Without an injected bug, the cause is either in the protocol itself or unknown. */
function analyzeWithoutBug(scenario: Scenario, options: RunOptions, hasNamedFaults: boolean): Analysis {
  const saving = findPreventingChanges(scenario, options);
  if (saving === null) throw noViolationError(scenario, options);
  const { property, event, at } = saving.violation;
  const isUseful = saving.faults.length > 0 || saving.message !== null;
  return { found: { saving: { ...saving, violation: { property, event, at } } }, text: formatPrevention(saving, hasNamedFaults), isUseful };
}

function noViolationError(scenario: Scenario, options: RunOptions): InputError {
  const unmet = runToEnd(openRun(scenario, options)).expectations.find(failsRun);
  return unmet === undefined || expectedViolations(scenario).length > 0
    ? new InputError(scenario.placeOf([]), PREVENTION_TEXT.nothingToExplain)
    : new InputError(unmet.place, PREVENTION_TEXT.onlyUnmet(unmet.text));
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
    PREVENTION_TEXT.against,
    '',
  ]
    .map((line) => escapeControlChars(line))
    .join('\n');
}

function analyzeAgainstFix(scenario: Scenario, options: RunOptions, fix: Fix, showsState: boolean): Analysis {
  const difference = reportOf(findFirstDifference(scenario, options, fix.options));
  if (difference === null) return { found: {}, text: `${DIFFERENCE_TEXT.none}\n`, isUseful: false };
  const decisive = reportOf(differenceAtDecisiveEvent(scenario, options, fix));
  return { found: { difference, decisive }, text: differenceText(difference, decisive, showsState), isUseful: true, hasMore: !showsState };
}

function reportOf(difference: FirstDifference | null): DifferenceReport | null {
  return difference === null ? null : differenceReport(difference);
}
