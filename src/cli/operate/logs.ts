/** `zablab logs`: diagnoses an incident from the logs of real servers and clients. */

import { pluralize } from '../../base/english.ts';
import { InputError } from '../../scenario/input-error.ts';
import { buildIncidentReport } from '../../serverlog/report.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { isAbridged, isDetailed, type OutputFlags } from '../io/printer.ts';
import type { Terminal } from '../io/terminal.ts';
import { defaultLogEventLimit, readLogs } from './log-input.ts';
import { streamLogReportJson } from './logs-json.ts';
import { streamLogReportText } from './logs-text.ts';

export interface LogsFlags extends OutputFlags {
  readonly maxEvents?: string;
}

const OUTPUT_BATCH_CHARS = 0x1_0000;

export async function logsCommand(paths: readonly string[], flags: LogsFlags, terminal: Terminal): Promise<ExitCode> {
  const { logs, isInterrupted } = await readLogs(paths, parseMaxEvents(flags.maxEvents), terminal);
  if (isInterrupted) {
    if (!logs.files.some(({ isLog }) => isLog)) return EXIT_CODE.interrupted;
    const lines = logs.files.reduce((sum, file) => sum + file.lines, 0);
    terminal.err(
      `zablab: interrupted, so this report covers only the first ${pluralize(lines, 'line')} of the input\n`,
    );
  }

  const report = isInterrupted ? buildIncidentReport(logs) : await terminal.atOnce(() => buildIncidentReport(logs));
  const events = report.events.filter(({ pattern }) => isDetailed(flags) || pattern?.isDetail !== true);
  let batch = '';
  const isShort = isAbridged(flags, terminal);
  for (const piece of flags.json === true
    ? streamLogReportJson(report, events)
    : streamLogReportText(report, events, isShort, terminal)) {
    batch += piece;
    // The first piece of the text is the answer.
    if (flags.quiet === true && flags.json !== true) break;
    if (batch.length < OUTPUT_BATCH_CHARS) continue;

    terminal.out(batch);
    batch = '';
    if ((await terminal.breathe()) && !isInterrupted) return EXIT_CODE.interrupted;
  }

  terminal.out(batch);
  return isInterrupted ? EXIT_CODE.interrupted : EXIT_CODE.ok;
}

function parseMaxEvents(flag: string | undefined): number {
  if (flag === undefined) return defaultLogEventLimit();
  if (/^[1-9]\d{0,8}$/.test(flag)) return Number(flag);
  throw new InputError(
    { file: '--max-events', line: 0, column: 0 },
    `must be a positive whole number, but got "${flag}". For example: --max-events 2000000`,
  );
}
