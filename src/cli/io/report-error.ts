/** Prints the message for a failed command and returns its exit code. */

import { InputError } from '../../scenario/input-error.ts';
import { RunCrashedError } from '../run/execute.ts';
import { formatRunSettings } from '../run/run-report.ts';
import { EXIT_CODE, type ExitCode } from './exit-code.ts';
import { listMistakes } from './mistakes.ts';
import { reproduceCommand } from './run-options.ts';
import type { Terminal } from './terminal.ts';

const STACK_LINES = 4;

export function reportError(error: unknown, terminal: Terminal): ExitCode {
  if (error instanceof InputError) {
    for (const message of listMistakes(error, terminal)) terminal.err(`zablab: ${message}\n`);
    return EXIT_CODE.badInput;
  }
  if (error instanceof RunCrashedError) terminal.err(formatCrashReport(error));
  else terminal.err(`zablab: internal error (this is a bug in Zablab)\n${stackOf(error)}`);
  return EXIT_CODE.bug;
}

function formatCrashReport({ run, named, event, cause }: RunCrashedError): string {
  return [
    'zablab: the run ended with an internal error (this is a bug in Zablab)\n',
    `  ${event}\n`,
    `  ${run.scenario.file}: ${formatRunSettings(run)}\n`,
    stackOf(cause),
    `  To reproduce: ${reproduceCommand(run, named)} --trace events.ndjson\n`,
  ].join('');
}

function stackOf(error: unknown): string {
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  const lines = text.split('\n').slice(0, STACK_LINES);
  return lines.map((line) => `  ${line}\n`).join('');
}
