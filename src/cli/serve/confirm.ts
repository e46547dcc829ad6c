/** `zablab confirm`: runs a scenario with a real ZooKeeper in place of one simulated server, and reports whether both behave alike. */
import { existsSync, rmdirSync } from 'node:fs';
import { escapeControlChars } from '../../base/text.ts';
import { InputError } from '../../scenario/input-error.ts';
import { buildConfirmJson } from './confirm-json.ts';
import { formatConfirmReport } from './confirm-report.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { ensureWritableDirectory, assertWritableFile, writeOutputFile } from '../io/output.ts';
import { readRunInput } from '../io/run-input.ts';
import { checkRealServerName, resolveClassPath } from './real-flags.ts';
import type { RunFlags } from '../io/run-options.ts';
import { printResult } from '../io/printer.ts';
import { makeProgressLine, type Terminal } from '../io/terminal.ts';
import { warnOfAssumedReleases } from '../io/assumed-releases.ts';

export interface ConfirmFlags extends Pick<RunFlags, 'seed' | 'preset' | 'mutate'> {
  readonly real: string;
  readonly jar?: string;
  readonly record?: string;
  readonly keep?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
  readonly control: boolean;
}

const PHASE_LABELS = {
  model: 'running the model',
  real: 'running the real server',
  again: 'running the real server again, without lockstep',
  control: 'running the real server again as a control',
} as const;

export async function confirmCommand(named: string, flags: ConfirmFlags, terminal: Terminal): Promise<ExitCode> {
  const start = performance.now();
  const { scenario, options } = await readRunInput(named, flags, terminal);
  checkRealServerName(flags.real, scenario);
  warnOfAssumedReleases(terminal, options.preset, scenario);
  const keepIn = flags.keep === undefined ? null : newFolder(flags.keep);
  if (flags.record !== undefined) assertWritableFile('--record', flags.record);
  if (keepIn !== null) tryNewFolder(keepIn);
  const classPath = resolveClassPath(flags.jar);
  const { confirmOnRealServer } = await import('../../real-server/confirm.ts');
  const progress = makeProgressLine(terminal);
  let say = (): string => PHASE_LABELS.model;
  const ticking = setInterval(() => progress.show(say), 1000).unref();
  const interrupt = new AbortController();
  void terminal.untilInterrupted().then(() => interrupt.abort());
  const done = await confirmOnRealServer({
    scenario: scenario.source,
    file: scenario.file,
    real: flags.real,
    classPath,
    options,
    hasControls: flags.control,
    keepIn,
    signal: interrupt.signal,
    onPart: (part, modelMs) => {
      const begun = performance.now();
      say = () =>
        `${PHASE_LABELS[part]}, ${seconds(performance.now() - begun)} s${modelMs === 0 ? '' : ` (${seconds(modelMs)} s in the model)`}`;
    },
    log: (line) => terminal.err(`zablab: ${escapeControlChars(line)}\n`),
  }).finally(() => {
    clearInterval(ticking);
    progress.clear();
  });
  if (flags.record !== undefined) writeOutputFile('--record', flags.record, done.real.recording);
  const wallMs = performance.now() - start;
  const json = buildConfirmJson(named, flags.real, done, wallMs);
  printResult(terminal, flags, { json, ...formatConfirmReport(flags, done, wallMs, terminal.colors) });
  if (interrupt.signal.aborted) return EXIT_CODE.interrupted;
  return json.verdict === 'same' || json.verdict === 'fixed' ? EXIT_CODE.ok : EXIT_CODE.failed;
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(0);
}

function newFolder(path: string): string {
  if (existsSync(path)) throw new InputError({ file: '--out', line: 0, column: 0 }, `${path} already exists. Name a new directory.`);
  return path;
}

/** Leaves the folder itself for the run to create, so that a later error doesn't block the next try. */
function tryNewFolder(path: string): void {
  ensureWritableDirectory('--out', path);
  rmdirSync(path);
}
