/** Saves the traces of lab 7 runs, and tells the user how to open them. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { GradedItem } from '../../lab/grade.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { removeOutput, writeOutput } from '../io/output.ts';
import type { Terminal } from '../io/terminal.ts';
import { watchTraceCommand } from '../io/watch-command.ts';
import type { GradeJson } from './json.ts';
import { lastTestFile, type LastTest } from './last-test.ts';
import { fileStem } from './student-names.ts';
import { formatTraceName } from './trace-names.ts';

export interface TraceFolder {
  /** The value of `--out`; null without it. */
  readonly traces: string | null;
  /** Whether a student is debugging one step or seed. */
  readonly isRerun: boolean;
}

/** The number in the names of a graded item's files. For lab 7, it's the step, with which the title starts. */
export function itemNumber({ marks }: GradeJson, mark: number): number {
  return Number(/^(\d)\. /.exec(marks[mark]?.title ?? '')?.[1] ?? mark + 1);
}

/** A rerun has its own file, so that it doesn't replace a trace that belongs to a saved grade. */
function fileOf(folder: string, isRerun: boolean, grade: GradeJson, mark: number): string {
  return join(folder, formatTraceName({ stem: fileStem(grade), step: itemNumber(grade, mark), isRerun }));
}

/** Also removes the traces of steps that now pass, so that nobody debugs a mistake that's already fixed. */
export function saveTraces(
  { traces, isRerun }: TraceFolder,
  grade: GradeJson,
  marks: readonly GradedItem[],
  terminal: Terminal,
): void {
  if (traces === null) return;
  marks.forEach(({ trace }, i) => {
    const file = { flag: '--out', path: fileOf(traces, isRerun, grade, i), format: OUTPUT_FORMATS.labTrace };
    if (trace !== undefined) writeOutput(file, trace, terminal);
    else removeOutput(file, terminal);
  });

  const steps = marks.map(({ points, of, trace }, i) => ({
    step: itemNumber(grade, i),
    hasPassed: points === of,
    hasTrace: trace !== undefined,
  }));
  writeOutput(
    { flag: '--out', path: lastTestFile(traces, fileStem(grade)), format: OUTPUT_FORMATS.lastTest },
    JSON.stringify({ isRerun, steps } satisfies LastTest),
    terminal,
  );
}

/** Returns the lines that follow a grade; empty if it has no run to show. */
export function formatTraceInstructions({ traces, isRerun }: TraceFolder, grade: GradeJson): string {
  if (!grade.marks.some(({ story }) => story !== undefined)) return '';
  if (traces === null) return '  To step through a run in the web UI, save its trace by adding --out runs\n\n';

  const files = new Set(
    grade.marks.map((_, i) => fileOf(traces, isRerun, grade, i)).filter((file) => existsSync(file)),
  );
  const commands = [...files].map((file) => `    ${watchTraceCommand(file)}\n`).join('');
  if (commands === '') return '';
  return `  To step through a run in your browser, and follow it through your next tests:\n${commands}\n`;
}
