/** Reads the file that a scenario's `studentFile` names, and says which code a run uses. */

import { basename, dirname, join } from 'node:path';
import { escapeControlChars } from '../../base/text.ts';
import type { StudentSource } from '../../lab/student-file.ts';
import { makeProgramReader } from '../../library/program-files.ts';
import { hasCode } from '../../scenario/carried-code.ts';
import { STUDENT_FILE } from '../../scenario/document.ts';
import { hasPrograms } from '../../scenario/programs/embed.ts';
import { readPlainOrNull, valueAt } from '../../scenario/yaml-text.ts';
import type { RunFlags } from './run-options.ts';
import type { ScenarioInput } from './scenario-input.ts';
import type { Terminal } from './terminal.ts';

/** A command can read several scenarios, or one scenario again after each save. */
const latestNotices = new WeakMap<Terminal, string>();

/**
 * Returns null if the scenario names no file, or if that file doesn't exist. Throws InputError if it can't be read as
 * text.
 */
export function readStudentFile(
  text: string,
  scenarioFile: string,
): (StudentSource & { readonly path: string }) | null {
  const named = findStudentFile(text);
  if (named === null) return null;

  const path = join(dirname(scenarioFile), named);
  const name = basename(path);
  const readOther = makeProgramReader(dirname(path));
  const source = readOther(name);
  return source === null ? null : { path, name, source, readOther };
}

/** Returns the input with the student's file in place of the code that it holds. */
export async function applyStudentFile(input: ScenarioInput): Promise<ScenarioInput> {
  const student = readStudentFile(input.text, input.file);
  if (student === null) return input;

  const { listBugs, withStudentSource } = await import('../../lab/student-file.ts');
  const text = withStudentSource(input.text, student);
  const kept = listBugs(text);
  const droppedBugs = listBugs(input.text).filter((bug) => !kept.includes(bug));
  return { ...input, text, studentFile: student.path, droppedBugs };
}

/** Prints nothing for a scenario that names no student's file, or if a flag chooses the code. */
export function tellWhichCodeRuns(
  input: ScenarioInput,
  flags: Pick<RunFlags, 'bug' | 'program'>,
  terminal: Terminal,
): void {
  const isOverridden = hasPrograms(input.text) ? flags.program !== undefined : flags.bug !== undefined;
  const notice = isOverridden ? null : describeCode(input);
  if (notice === null || notice === latestNotices.get(terminal)) return;

  latestNotices.set(terminal, notice);
  terminal.err(`${escapeControlChars(notice)}\n`);
}

function describeCode({ text, studentFile, droppedBugs = [] }: ScenarioInput): string | null {
  const dropped =
    droppedBugs.length === 0 ? '' : ` As in a grade, the scenario's own bugs are off: ${droppedBugs.join(', ')}.`;
  if (studentFile !== undefined) return `Running your ${studentFile} as it is now.${dropped}`;

  const missing = findStudentFile(text);
  if (missing === null) return null;

  const code = hasCode(text) || hasPrograms(text) ? 'the code that is saved in the scenario' : "ZooKeeper's own code";
  return `Running ${code}, because the file that it names (${missing}) isn't there.`;
}

/** An invalid value is left for the scenario's parser to report. */
function findStudentFile(text: string): string | null {
  const named = text.includes('studentFile') ? valueAt(readPlainOrNull(text), ['studentFile']) : undefined;
  return typeof named === 'string' && STUDENT_FILE.test(named) ? named : null;
}
