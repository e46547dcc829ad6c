/**
 * `zablab confirm`: runs scenarios with a real ZooKeeper in place of one simulated server, and reports whether both
 * behave alike.
 */

import { existsSync, rmdirSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { escapeControlChars } from '../../base/text.ts';
import { detectRelease, type ZooKeeperRelease } from '../../real-server/release.ts';
import { InputError } from '../../scenario/input-error.ts';
import { warnOfAssumedReleases } from '../io/assumed-releases.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { assertWritable, ensureWritableDirectory, writeOutput } from '../io/output.ts';
import { printResult } from '../io/printer.ts';
import { readRunInput } from '../io/run-input.ts';
import type { RunFlags } from '../io/run-options.ts';
import { HUNT_FILE, isFolder, scenariosIn } from '../io/scenario-files.ts';
import type { Terminal } from '../io/terminal.ts';
import { warnOfUnplayedSteps } from '../io/unplayed-steps.ts';
import {
  confirmFiles,
  listRealRuns,
  outcomeOfFile,
  type FileOutcome,
  type FileResult,
  type TrialRunner,
} from './confirm-files.ts';
import { buildConfirmJson } from './confirm-json.ts';
import { formatConfirmReport } from './confirm-report.ts';
import { confirmWithProgress } from './confirm-run.ts';
import { buildConfirmFilesJson, formatConfirmedFile, formatConfirmTable } from './confirm-table.ts';
import { keptBugDirectory, keptDirectory } from './kept-directories.ts';
import { checkRealServerName, resolveClassPath, warnOfIgnoredJavaHome } from './real-flags.ts';

export interface ConfirmFlags extends Pick<RunFlags, 'seed' | 'preset' | 'bug'> {
  readonly real?: string;
  readonly jar?: string;
  readonly record?: string;
  readonly out?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
  readonly baseline: boolean;
}

const AGREEING_OUTCOMES: readonly FileOutcome[] = ['confirmed', 'same', 'fixed'];

export async function confirmCommand(named: string, flags: ConfirmFlags, terminal: Terminal): Promise<ExitCode> {
  const files = scenariosIn(named);
  // A hunt's directory stands for its only counterexample.
  const isOneFile = !isFolder(named) || (files.length === 1 && existsSync(join(named, HUNT_FILE)));
  if (flags.real !== undefined && isOneFile) return confirmWithServer(named, flags.real, flags, terminal);

  return isFolder(named) ? confirmDirectory(named, files, flags, terminal) : confirmFile(named, flags, terminal);
}

async function confirmWithServer(
  named: string,
  real: string,
  flags: ConfirmFlags,
  terminal: Terminal,
): Promise<ExitCode> {
  const start = performance.now();
  const { scenario, options } = await readRunInput(named, flags, terminal);
  checkRealServerName(real, scenario);
  warnOfAssumedReleases(terminal, options.preset, scenario);
  warnOfUnplayedSteps(terminal, scenario);
  const classPath = checkFlags(flags);
  const { signal } = terminal;

  const log = (line: string): void => terminal.err(`zablab: ${escapeControlChars(line)}\n`);
  const run = { scenario: scenario.source, file: scenario.file, options, real, classPath, signal, log };
  const done = await confirmWithProgress(
    {
      ...run,
      findRelease: () => readRelease(classPath, terminal),
      hasControls: flags.baseline,
      keepIn: flags.out ?? null,
    },
    '',
    terminal,
  );

  if (flags.record !== undefined) {
    writeOutput(
      { flag: '--record', path: flags.record, format: OUTPUT_FORMATS.recording },
      done.real.recording,
      terminal,
    );
  }

  const wallMs = performance.now() - start;
  const json = buildConfirmJson(named, real, done, wallMs);
  printResult(terminal, flags, { json, ...formatConfirmReport({ ...flags, real }, done, wallMs, terminal.colors) });
  if (signal.aborted) return EXIT_CODE.interrupted;
  return json.verdict === 'same' || json.verdict === 'fixed' ? EXIT_CODE.ok : EXIT_CODE.failed;
}

async function confirmFile(named: string, flags: ConfirmFlags, terminal: Terminal): Promise<ExitCode> {
  const start = performance.now();
  // A file that can't be read is an error here, and stdin can be read only once.
  const input = await readRunInput(named, flags, terminal);
  warnOfAssumedReleases(terminal, input.options.preset, input.scenario);
  warnOfUnplayedSteps(terminal, input.scenario);
  const classPath = checkFlags(flags);
  const { signal } = terminal;
  const release = await readRelease(classPath, terminal);
  const findRelease = (): Promise<ZooKeeperRelease> => Promise.resolve(release);

  const log = (line: string): void => terminal.err(`zablab: ${escapeControlChars(line)}\n`);
  const runner: TrialRunner = {
    preset: release.preset,
    real: undefined,
    isInterrupted: () => terminal.breathe(),
    read: async (name, isFallback) => (isFallback ? readRunInput(name, {}, terminal) : input),
    run: (name, { scenario, options }, real, isFallback) => {
      if (flags.quiet !== true) {
        log(`running ${isFallback ? `the bug's own scenario, ${name},` : 'it'} with a real ${real}`);
      }
      const keepIn = flags.out === undefined ? null : join(flags.out, isFallback ? basename(name) : '');
      const run = { scenario: scenario.source, file: scenario.file, options, real, classPath, signal, log };
      return confirmWithProgress({ ...run, findRelease, hasControls: flags.baseline, keepIn }, '', terminal);
    },
  };

  const { value: result } = await confirmFiles([named], runner).next();
  if (result === undefined) return EXIT_CODE.interrupted;

  const results = [result];
  const [recorded] = listRealRuns(result);
  if (recorded === undefined && 'refusal' in result.own) {
    throw new InputError({ file: named, line: 0, column: 0 }, result.own.refusal);
  }

  if (recorded !== undefined && flags.record !== undefined) {
    writeOutput(
      { flag: '--record', path: flags.record, format: OUTPUT_FORMATS.recording },
      recorded.done.real.recording,
      terminal,
    );
  }

  const json = buildConfirmFilesJson({
    named,
    release: release.version,
    results,
    fileCount: 1,
    wallMs: performance.now() - start,
  });

  printResult(terminal, flags, { json, ...formatConfirmedFile(result, flags.record, terminal.colors) });
  return exitCodeOf(results);
}

/**
 * Returns the exit code for all files. It makes no control runs, because they would double the time, and change no
 * outcome.
 */
async function confirmDirectory(
  named: string,
  files: readonly string[],
  flags: ConfirmFlags,
  terminal: Terminal,
): Promise<ExitCode> {
  const start = performance.now();
  if (flags.record !== undefined) {
    throw new InputError(
      { file: '--record', line: 0, column: 0 },
      `a recording has one run, so name one file, such as ${files[0]}.`,
    );
  }

  const classPath = checkFlags(flags);
  const { signal } = terminal;
  const release = await readRelease(classPath, terminal);
  const findRelease = (): Promise<ZooKeeperRelease> => Promise.resolve(release);
  const paths = files.map((file) => relative(named, file));

  const tell = (line: string): void => {
    if (flags.quiet !== true) terminal.err(`${escapeControlChars(line)}\n`);
  };
  const runner: TrialRunner = {
    preset: release.preset,
    real: flags.real,
    isInterrupted: () => terminal.breathe(),
    read: async (name, isFallback) => {
      const heading = isFallback
        ? `  its bug's own scenario, ${name}`
        : `${files.indexOf(name) + 1} of ${files.length}: ${relative(named, name)}`;
      tell(heading);

      const input = await readRunInput(name, isFallback ? {} : flags, terminal);
      warnOfUnplayedSteps(terminal, input.scenario);
      return input;
    },
    run: (name, { scenario, options }, real, isFallback) => {
      const directory = isFallback ? keptBugDirectory(name, paths) : keptDirectory(relative(named, name), paths);
      const keepIn = flags.out === undefined ? null : join(flags.out, directory);
      const run = {
        scenario: scenario.source,
        file: scenario.file,
        options,
        real,
        classPath,
        signal,
        log: (line: string) => tell(`  ${line}`),
      };
      return confirmWithProgress(
        { ...run, findRelease, hasControls: false, keepIn },
        `  with a real ${real}: `,
        terminal,
      );
    },
  };

  const results: FileResult[] = [];
  const printRows = (): void => {
    const wallMs = performance.now() - start;
    const all = { named, release: release.version, results, fileCount: files.length, wallMs };
    printResult(terminal, flags, { json: buildConfirmFilesJson(all), ...formatConfirmTable(all, terminal) });
  };

  try {
    for await (const result of confirmFiles(files, runner)) results.push(result);
  } catch (error) {
    if (results.length > 0) printRows();
    throw error;
  }

  printRows();
  return results.length < files.length ? EXIT_CODE.interrupted : exitCodeOf(results);
}

/** Returns the jars' release. Ctrl-C also ends the Java that reads it, which mustn't be blamed on the jars. */
async function readRelease(classPath: string, terminal: Terminal): Promise<ZooKeeperRelease> {
  warnOfIgnoredJavaHome(terminal);
  const release = await terminal.atOnce(() => detectRelease(classPath));
  warnOfAssumedReleases(terminal, release.version);
  return release;
}

function exitCodeOf(results: readonly FileResult[]): ExitCode {
  return results.every((result) => AGREEING_OUTCOMES.includes(outcomeOfFile(result))) ? EXIT_CODE.ok : EXIT_CODE.failed;
}

/** Returns the real server's class path, after checking the flags before any work is done. */
function checkFlags({ out, record, jar }: ConfirmFlags): string {
  if (out !== undefined && existsSync(out)) {
    throw new InputError({ file: '--out', line: 0, column: 0 }, `${out} already exists. Name a new directory.`);
  }
  if (record !== undefined) assertWritable({ flag: '--record', path: record, format: OUTPUT_FORMATS.recording });
  if (out !== undefined) tryNewFolder(out);
  return resolveClassPath(jar);
}

/** Leaves the folder itself for the run to create, so that a later error doesn't block the next try. */
function tryNewFolder(path: string): void {
  ensureWritableDirectory('--out', path);
  rmdirSync(path);
}
