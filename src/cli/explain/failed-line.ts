/** The Why? of a failed line, as `run` and `explain` print it. */

import { z } from 'zod';
import { concludeLine, type LineHistory } from '../../explain/line/explain-line.ts';
import { examineLine } from '../../explain/line/history.ts';
import { lineHistoryText, lineVerdictText, failuresText } from '../../explain/line/line-text.ts';
import { QUICK_EVENTS_MAX, replayFailedLine, type LineReplays } from '../../explain/line/replays.ts';
import { earliestViolation } from '../../explain/run-in-slices.ts';
import { failsRun } from '../../simulation/outcome.ts';
import type { RunResult } from '../../simulation/result.ts';
import type { Run, RunOptions } from '../../simulation/run-scenario.ts';
import { groupFailures } from '../../text/failures.ts';
import type { Terminal } from '../io/terminal.ts';
import { finishInterruptibly } from './steps.ts';

const texts = z.array(z.string()).readonly();

/** Why the first failed line failed. */
export const failedLineJson = z.strictObject({
  text: z.string(),
  line: z.int().nonnegative(),
  event: z.int().nonnegative(),
  atUs: z.number().nonnegative(),
  /** What was expected, and what happened. */
  mismatch: z.string(),
  /** One sentence; null unless the history proves it. */
  cause: z.string().nullable(),
  /** The history of what the line is about. `subject` is empty if `text` has its own. */
  history: z.array(
    z.strictObject({
      event: z.int().nonnegative(),
      atUs: z.number().nonnegative(),
      subject: z.string(),
      text: z.string(),
    }),
  ),
  /** The sentences that follow the history. */
  remarks: texts,
  faults: z.array(z.strictObject({ label: z.string(), event: z.int(), isNeeded: z.boolean() })).readonly(),
  /** The line passes with all fixes, and fails with only these bugs. */
  bugs: texts,
  /** False if replays were skipped, so `faults` or `bugs` may be empty for that reason. */
  replaysComplete: z.boolean(),
});

export interface FailedLineReport {
  /** Without colors, and at a fixed width. */
  readonly plain: string;
  /** The line and its cause, in one line. */
  readonly summary: string;
  readonly json: z.output<typeof failedLineJson>;
}

export interface FailedLineRequest {
  /** Gets the failure at once, and its cause when the replays have checked it. */
  readonly print: (text: string) => void;
  /** Gives the replays about a second, and offers `explain` if that's too little. */
  readonly isQuick: boolean;
}

const PLAIN_WIDTH = 100;
const SKIPPED_REPLAYS = 'To find out which faults and bugs it needed, use `zablab explain` in place of `zablab run`.';

/** Prints the Why? below a run's narration, unless the output is JSON. Returns its JSON. */
export async function printFailedLine(
  run: Run,
  options: RunOptions,
  result: RunResult,
  isSilent: boolean,
  terminal: Terminal,
): Promise<FailedLineReport['json'] | null> {
  let gap = '\n';
  const print = (text: string): void => {
    if (!isSilent) terminal.out(gap + text);
    gap = '';
  };

  const report = await explainFailedLine(run, options, result, { print, isQuick: true }, terminal);

  const isPrinted = gap === '';
  if (!isPrinted && result.expectations.some(failsRun)) print(formatFailedLines(result, terminal));
  return report?.json ?? null;
}

/** Returns the failed lines without a Why?; empty if there are none. */
export function formatFailedLines(
  { expectations }: RunResult,
  { colors, columns }: Terminal,
  countMax = Infinity,
): string {
  return failuresText(groupFailures(expectations.filter(failsRun)).slice(0, countMax), colors.bold, columns);
}

/**
 * Returns null on Ctrl-C, if no line failed, or if an unexpected violation came first, because that has its own
 * explanation.
 */
export async function explainFailedLine(
  { scenario }: Run,
  options: RunOptions,
  result: RunResult,
  { print, isQuick }: FailedLineRequest,
  terminal: Terminal,
): Promise<FailedLineReport | null> {
  const findings = await finishInterruptibly(
    examineLine(scenario, options, result.expectations),
    'a failed line',
    terminal,
  );

  const violation = earliestViolation({ properties: result.unexpected });
  if (findings === null || (violation !== null && violation.event <= findings.event)) return null;

  print(lineVerdictText(findings, terminal.colors.bold, terminal.columns));
  const work = replayFailedLine(scenario, options, findings, isQuick ? QUICK_EVENTS_MAX : undefined);
  const replays = await finishInterruptibly(work, 'a failed line', terminal);
  if (replays === null) return null;

  const history = concludeLine(findings, replays);
  const hint = replays.isComplete || !isQuick ? [] : [SKIPPED_REPLAYS];
  print(lineHistoryText(history, hint, terminal.columns));
  return {
    plain: lineVerdictText(history, String, PLAIN_WIDTH) + lineHistoryText(history, hint, PLAIN_WIDTH),
    summary: `${history.line} (line ${history.place.line}): ${history.cause ?? history.mismatch}\n`,
    json: jsonOf(history, replays),
  };
}

function jsonOf(
  { line, place, event, at, mismatch, cause, steps, remarks }: LineHistory,
  replays: LineReplays,
): FailedLineReport['json'] {
  return {
    text: line,
    line: place.line,
    event,
    atUs: at,
    mismatch,
    cause,
    history: steps.map((step) => ({ event: step.event, atUs: step.at, subject: step.subject, text: step.text })),
    remarks,
    faults: replays.faults,
    bugs: replays.bugs,
    replaysComplete: replays.isComplete,
  };
}
