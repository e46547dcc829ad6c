/** `zablab shrink`: reduces a counterexample to a smaller one that violates the same property. */

import { formatCount } from '../../base/english.ts';
import { invariantLabel } from '../../properties/names.ts';
import { replaceClicksSection, type ManualAction } from '../../scenario/click.ts';
import { withSeed } from '../../scenario/edit-entry.ts';
import { isEarlierCounterexample } from '../../scenario/former/meanings-version.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { RunLink } from '../../scenario/link.ts';
import { parseScenario, type Scenario, type ScenarioClick } from '../../scenario/parse-scenario.ts';
import { countSteps } from '../../search/shrink/document.ts';
import { countedStepsText } from '../../search/shrink/document.ts';
import {
  prepareShrinkJob,
  currentShrinkResult,
  type ShrinkJob,
  type ShrinkResult,
} from '../../search/shrink/shrink.ts';
import { violationSentence } from '../../simulation/failure-text.ts';
import { expectedViolations } from '../../simulation/outcome.ts';
import { runToEnd, type RunResult } from '../../simulation/result.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { tenthsText } from '../../text/time.ts';
import { warnOfAssumedReleases } from '../io/assumed-releases.ts';
import { carriedCodeLines, carryCode, replayLines, type CarriedCode } from '../io/carry-code.ts';
import { readCounterexample } from '../io/counterexample-input.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { warnOfOtherVersion } from '../io/other-version.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { assertWritable, writeOutput } from '../io/output.ts';
import { printResult, type CommandResult, type OutputFlags } from '../io/printer.ts';
import { makeProgressLine, type Terminal } from '../io/terminal.ts';
import { formatRunSettings } from '../run/run-report.ts';
import type { ShrinkJson } from './shrink-json.ts';

export interface ShrinkFlags extends OutputFlags {
  readonly out?: string;
}

interface ShrinkOutcome {
  readonly open: ShrinkJob;
  readonly shrunk: ShrinkResult;
  readonly code: CarriedCode;
  readonly isComplete: boolean;
  readonly wallMs: number;
}

export async function shrinkCommand(named: string, flags: ShrinkFlags, terminal: Terminal): Promise<ExitCode> {
  const input = await readCounterexample(named, terminal);
  const { file } = input;
  if (flags.out !== undefined) assertWritable({ flag: '--out', path: flags.out, format: OUTPUT_FORMATS.scenario });
  const text = input.link === null ? input.text : linkToScenarioText(input.text, input.link);
  const start = performance.now();
  const open = await terminal.atOnce(() => prepareShrinkJob(text, file));
  if (open === null) {
    const scenario = parseScenario(text, file);
    const result = await terminal.atOnce(() => runToEnd(openRun(scenario)));
    warnOfOtherVersion(terminal, input.link, result);
    terminal.err(`zablab: ${file}: ${explainRefusal(scenario, result)}\n`);
    return EXIT_CODE.failed;
  }

  const isComplete = await runShrinkPasses(open, terminal);
  const smallest = currentShrinkResult(open);
  warnOfAssumedReleases(terminal, undefined, smallest.scenario);
  const code = await carryCode(smallest.text, smallest.result.mutations);
  const shrunk = { ...smallest, text: code.text };
  const worked: ShrinkOutcome = { open, shrunk, code, isComplete, wallMs: performance.now() - start };
  if (flags.out !== undefined) {
    writeOutput({ flag: '--out', path: flags.out, format: OUTPUT_FORMATS.scenario }, shrunk.text, terminal);
  }

  const json = buildShrinkJson(worked);
  const result = formatShrinkResult(worked, json, flags.out ?? null);
  if (flags.json === true || flags.out !== undefined) printResult(terminal, flags, result);
  else {
    // Only the scenario goes to stdout, so that the output can be redirected to a file.
    terminal.data(shrunk.text);
    if (flags.quiet !== true || !isComplete) terminal.err(`${result.answer}${result.rest ?? ''}`);
  }

  if (json.broke !== null) {
    terminal.err(`zablab: skipped a candidate that hit an internal error (this is a bug in Zablab): ${json.broke}\n`);
  }

  return isComplete ? EXIT_CODE.ok : EXIT_CODE.interrupted;
}

/**
 * Converts a link into the text of a scenario file. Throws InputError if the link overrides a setting other than the
 * seed.
 */
function linkToScenarioText(text: string, { choices, clicks }: RunLink): string {
  const { seed, ...others } = choices;
  const [other] = Object.keys(others);
  if (other !== undefined) {
    throw new InputError(
      { file: `link, ${other}`, line: 0, column: 0 },
      "a link that overrides this setting can't be minimized. Put the setting in the scenario instead.",
    );
  }

  const whole =
    clicks.length === 0
      ? text
      : replaceClicksSection(text, [...parseScenario(text, 'link').clicks.map(asClick), ...clicks]);

  return seed === undefined ? whole : withSeed(whole, seed);
}

function asClick({ after, at, written }: ScenarioClick): ManualAction {
  return { after, at, line: written };
}

/** Runs the shrinking passes. Returns false when Ctrl-C ended them early. */
async function runShrinkPasses({ passes, shrinking, from }: ShrinkJob, terminal: Terminal): Promise<boolean> {
  const progress = makeProgressLine(terminal);
  let isInterrupted = false;
  try {
    while (!isInterrupted && passes.next().done !== true) {
      progress.show(
        () => `minimizing: ${from} → ${countSteps(shrinking.best)} steps, ${formatCount(shrinking.runs)} runs`,
      );
      isInterrupted = await terminal.breathe();
    }
  } finally {
    progress.clear();
  }
  return !isInterrupted;
}

function buildShrinkJson({ open, shrunk, code, isComplete, wallMs }: ShrinkOutcome): ShrinkJson {
  const { scenario, shrinking, from } = open;
  const { result, text, deviations } = shrunk;
  const { property } = shrinking.wanted;
  const violation = result.properties.find(({ id }) => id === property)?.violation ?? null;
  return {
    formatVersion: 1,
    scenario: scenario.document.name,
    file: scenario.file,
    property,
    explanation: violation === null ? '' : violationSentence(openRun(shrunk.scenario), violation),
    seed: result.seed,
    preset: result.preset,
    mutations: [...result.mutations],
    mode: result.mode,
    deviationsBefore: from,
    deviations,
    complete: isComplete,
    runs: shrinking.runs,
    events: shrinking.events,
    wallMs: Math.round(wallMs),
    traceHash: result.traceHash,
    broke: shrinking.broke,
    repro: text,
    includesCode: code.includesCode,
  };
}

function formatShrinkResult(
  { shrunk, code, isComplete }: ShrinkOutcome,
  json: ShrinkJson,
  out: string | null,
): CommandResult {
  const steps = countedStepsText(json.deviations, shrunk.scenario.document.schedule !== undefined);
  const answer =
    `${isComplete ? 'Minimized' : 'Interrupted after minimizing'} from ${json.deviationsBefore} to ${steps} in ${formatCount(json.runs)} runs, ` +
    `${formatCount(json.events)} events, ${tenthsText(json.wallMs * 1000)}\n`;
  const lines = [
    `${invariantLabel(json.property)} is still violated: ${json.explanation}`,
    `  ${formatRunSettings(openRun(shrunk.scenario))}`,
    ...(out === null ? carriedCodeLines(code) : replayLines(out, json.mutations, code)),
  ];
  return { json, answer, rest: `${lines.join('\n')}\n` };
}

function explainRefusal(scenario: Scenario, { properties }: RunResult): string {
  const expected = expectedViolations(scenario);
  if (!properties.some(({ id, violation }) => violation !== null && expected.includes(id))) {
    return "the expected violation doesn't occur, so there is nothing to minimize";
  }

  return isEarlierCounterexample(scenario.document)
    ? "an earlier version saved this counterexample, and its violation doesn't occur under today's rules for waits, so it can't be minimized. \"zablab run\" still reproduces it"
    : "the expected violation occurs, but not in the copy that minimizing starts from, so it can't be minimized";
}
