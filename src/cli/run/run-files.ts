/** `zablab run` as a test runner for files and folders: a summary, the failures, and one line for each other scenario. */

import { stripVTControlCharacters } from 'node:util';
import { joinFirstFew, pluralize } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { formatJUnitXml, interruptedTestCase, type JUnitTestCase } from '../../explain/report/junit.ts';
import { InputError } from '../../scenario/input-error.ts';
import { formatWarning } from '../../simulation/warnings/warning.ts';
import { makeSharedThreads } from '../experiment/threads.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { writeOutput } from '../io/output.ts';
import { printResult, type CommandResult } from '../io/printer.ts';
import { isFolder, otherFilesIn, scenariosIn } from '../io/scenario-files.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import { makeProgressLine, type Terminal } from '../io/terminal.ts';
import { listSummaries } from './failure-report.ts';
import { runFile, type FileFailure, type FileResult, type SuiteFlags } from './file-result.ts';
import type { RunJson, RunsJson } from './run-json.ts';

export interface RunSeveralFlags extends SuiteFlags {
  readonly watch?: boolean;
  readonly against?: string;
}

const SCREEN_LINES = 20;
/** How many failing files the terminal explains. JUnit explains them all. */
const EXPLAINED_MAX = 3;
const INDENT = '  ';

export async function runFiles(
  named: readonly string[],
  flags: RunSeveralFlags,
  terminal: Terminal,
): Promise<ExitCode> {
  const files = named.flatMap(scenariosIn);
  for (const flag of ['level', 'trace', 'client', 'csv', 'plot'] as const) {
    if (flags[flag] !== undefined && files.length > 1) {
      throw new InputError(wholeFileLocation(`--${flag}`), 'only works with a single scenario.');
    }
  }

  const explainedMax = flags.json === true || flags.quiet === true ? 0 : EXPLAINED_MAX;
  const { results, isInterrupted } = await runEach(files, flags, explainedMax, terminal);
  writeJUnit(results, files.slice(results.length), flags, terminal);

  const flagError = findSharedFlagError(results);
  if (flagError !== undefined && flags.json !== true) throw flagError;

  const skipped = named.filter(isFolder).flatMap(otherFilesIn);
  const text = formatResults(results, skipped, flags.presets ?? [], explainedMax, terminal);
  if (isInterrupted) {
    terminal.err(`zablab: interrupted after ${results.length} of ${pluralize(files.length, 'scenario')}\n`);
    if (flags.json !== true && results.length > 0) printResult(terminal, flags, text);
    return EXIT_CODE.interrupted;
  }

  printResult(terminal, flags, text);
  if (results.some(({ json }) => json === null)) return EXIT_CODE.badInput;
  return results.every(({ failure }) => failure === null) ? EXIT_CODE.ok : EXIT_CODE.failed;
}

async function runEach(
  files: readonly string[],
  flags: SuiteFlags,
  explainedMax: number,
  terminal: Terminal,
): Promise<{ readonly results: readonly FileResult[]; readonly isInterrupted: boolean }> {
  const results: FileResult[] = [];
  const progress = makeProgressLine(terminal);

  // A single scenario's narration and progress line would collide with this one.
  const quiet = files.length > 1 ? { ...terminal, errIsTerminal: false } : terminal;
  const suite = {
    flags,
    threads: makeSharedThreads(),
    terminal: { ...quiet, columns: terminal.columns - INDENT.length },
  };

  try {
    for (const file of files) {
      const isExplained = flags.junit !== undefined || results.filter(hasFailed).length < explainedMax;
      const one = await runFile(file, suite, isExplained);
      if (one !== null) results.push(one);

      // A short run ends without looking for Ctrl-C.
      if (one === null || (await terminal.breathe())) return { results, isInterrupted: true };

      if (files.length > 1) {
        progress.show(() => `${results.length} of ${files.length} scenarios: ${summaryOf(results)}`);
      }
    }
    return { results, isInterrupted: false };
  } finally {
    progress.clear();
    await suite.threads.close();
  }
}

function hasFailed({ json, failure }: FileResult): boolean {
  return json !== null && failure !== null;
}

/** Returns the error in a flag that kept every file from running. Some flags can only be checked against a file. */
function findSharedFlagError(results: readonly FileResult[]): InputError | undefined {
  if (results.some(({ error }) => error === undefined)) return undefined;

  const errors = results.flatMap(({ error }) => (error?.place.file.startsWith('--') === true ? error : []));
  return errors.length > 1 && errors.every(({ message }) => message === errors[0]?.message) ? errors[0] : undefined;
}

/**
 * Opens with the summary and the failures. After a long list, the summary is repeated, because the first one has
 * scrolled away.
 */
function formatResults(
  results: readonly FileResult[],
  skipped: readonly string[],
  presets: readonly string[],
  explainedMax: number,
  terminal: Terminal,
): CommandResult {
  const explained = results.filter(hasFailed).slice(0, explainedMax);
  const linesOf = (isPassed: boolean): string =>
    results
      .flatMap((one) => ((one.failure === null) === isPassed ? formatFile(one, explained.includes(one), terminal) : []))
      .join('');

  const summary = `${summaryOf(results)}\n${summarizePresets(results, presets)}`;
  const [failed, passed] = [linesOf(false), linesOf(true)];
  const note =
    skipped.length === 0
      ? ''
      : `Skipped ${escapeControlChars(joinFirstFew(skipped))}, because a scenario's file name ends in .yaml or .yml.\n`;

  const isLong = (failed + passed).split('\n').length > SCREEN_LINES;
  return { json: jsonOf(results), answer: summary + failed, rest: `${passed}${note}${isLong ? `\n${summary}` : ''}` };
}

function summarizePresets(results: readonly FileResult[], presets: readonly string[]): string {
  if (!results.some(hasFailed)) return '';

  const valid = results.filter(({ json }) => json !== null);
  const lines = presets.map((preset) => {
    const failed = valid.filter(({ failingPresets = [] }) => failingPresets.includes(preset)).length;
    return `${INDENT}${preset}: ${valid.length - failed} passed, ${failed} failed\n`;
  });
  return lines.join('');
}

/** Explains that many of the file's reported runs, and summarizes the rest. */
function formatFailure(failure: FileFailure, explainedMax: number): string {
  const { others = [], omitted = 0 } = failure;
  const reports = [failure, ...others].map(({ counts = [], summaries, text, command }, i) =>
    [...counts, i < explainedMax ? text : listSummaries(summaries), command].join('\n'),
  );

  const more = omitted === 0 ? [] : [`--json lists ${pluralize(omitted, 'more failure')}.`];
  return [...reports, ...more].join(explainedMax === 0 ? '\n' : '\n\n').trimEnd();
}

function formatFile({ file, json, failure }: FileResult, isExplained: boolean, { colors }: Terminal): string {
  const verdict =
    json === null ? colors.red('ERROR ') : failure === null ? colors.green('ok    ') : colors.red('FAILED');
  const time = json === null ? '' : colors.dim(`  ${secondsOf(json).toFixed(2)} s`);
  const indent = failure === null ? '          ' : INDENT;
  const lines = [
    ...formatWarnings(file, json).map((line) => escapeControlChars(line)),
    ...(failure === null ? [] : formatFailure(failure, isExplained || json === null ? 1 : 0).split('\n')),
    ...(isExplained ? [''] : []),
  ];

  return `${verdict}  ${escapeControlChars(file)}${time}\n${lines.map((line) => `${(indent + line).trimEnd()}\n`).join('')}`;
}

function formatWarnings(file: string, json: FileResult['json']): string[] {
  return warningsOf(json).map(({ text, line, column }) => formatWarning({ text, place: { file, line, column } }));
}

/** A problem's key takes no run. */
function secondsOf(json: FileResult['json']): number {
  return json !== null && 'wallMs' in json ? json.wallMs / 1000 : 0;
}

function warningsOf(json: FileResult['json']): RunJson['warnings'] {
  return json !== null && 'warnings' in json ? json.warnings : [];
}

function summaryOf(results: readonly FileResult[]): string {
  const unread = results.filter(({ json }) => json === null).length;
  const passed = results.filter(({ failure }) => failure === null).length;
  const warned = results.filter(({ json }) => warningsOf(json).length > 0).length;
  return `${passed} passed, ${results.length - passed - unread} failed${unread === 0 ? '' : `, ${unread} invalid`}${warned === 0 ? '' : `, ${warned} with warnings`}`;
}

function jsonOf(results: readonly FileResult[]): RunsJson {
  return {
    formatVersion: 1,
    ok: results.every(({ failure }) => failure === null),
    runs: results.flatMap(({ json }) => (json !== null && 'traceHash' in json ? [json] : [])),
    experiments: results.flatMap(({ json }) => (json !== null && 'experiment' in json ? [json] : [])),
    problems: results.flatMap(({ json }) => (json === null || 'wallMs' in json ? [] : [json])),
    unread: results.flatMap(({ file, mistakes: [message, ...others] = [] }) =>
      message === undefined ? [] : { file, message, ...(others.length > 0 && { others }) },
    ),
  };
}

function writeJUnit(
  results: readonly FileResult[],
  unfinished: readonly string[],
  { junit }: RunSeveralFlags,
  terminal: Terminal,
): void {
  if (junit === undefined) return;

  const skipped = unfinished.map((file) => interruptedTestCase(file, 'scenario'));
  const warnings = results.flatMap(({ file, json }) =>
    formatWarnings(file, json).map((text) => ({ subject: file, text })),
  );
  writeOutput(
    { flag: '--junit', path: junit, format: OUTPUT_FORMATS.junit },
    formatJUnitXml([...results.map(toJunitResult), ...skipped], warnings),
    terminal,
  );
}

function toJunitResult({ file, json, failure }: FileResult): JUnitTestCase {
  return {
    name: file,
    property: 'scenario',
    message: failure && [...(failure.counts ?? []), failure.summaries.join('; ')].join(' '),
    seconds: secondsOf(json),
    repro: failure === null ? '' : stripVTControlCharacters(formatFailure(failure, Infinity)),
    warnings: formatWarnings(file, json),
  };
}
