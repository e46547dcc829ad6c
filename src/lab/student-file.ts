/**
 * A scenario's `studentFile` names the file that a student is editing, so that the scenario runs it instead of the code
 * that it holds.
 */

import { customMutationName } from '../mutations/custom-mutations.ts';
import { collectFiles } from '../programs/files.ts';
import { removeEntry, setEntry } from '../scenario/edit-entry.ts';
import { listEmbedded, readProgramFiles, withProgram, type ProgramReader } from '../scenario/programs/embed.ts';
import { readPlainOrNull, valueAt } from '../scenario/yaml-text.ts';
import { parseNameList } from '../search/shrink/document.ts';
import { codeKeyOf } from './embed-code.ts';
import { isCodeLab } from './lab.ts';
import { findLab } from './labs.ts';

export interface StudentSource {
  /** Such as lock.ts. Without its extension, it's the lab's ID. */
  readonly name: string;
  readonly source: string;
  /** Reads the lab's other files, which the student may have begun to import. */
  readonly readOther: ProgramReader;
}

/** Returns the scenario with a `studentFile`. The path is relative to the scenario. */
export function nameStudentFile(text: string, path: string): string {
  return setEntry(text, 'studentFile', path, 'name');
}

/**
 * Returns a scenario that holds this source and names no file, so that a link or a counterexample made from it repeats
 * the same run. Its other lines keep their numbers.
 */
export function withStudentSource(named: string, student: StudentSource): string {
  const text = removeEntry(named, ['studentFile']);
  return Object.hasOwn(readProgramFiles(text), student.name)
    ? withStudentProgram(text, student)
    : withStudentRules(text, student);
}

/** Replaces the student's file in each of an application's programs that has it. */
export function withStudentProgram(text: string, { name, source, readOther }: StudentSource): string {
  const held = new Map(Object.entries({ ...readProgramFiles(text), [name]: source }));
  const read: ProgramReader = (file) => held.get(file) ?? readOther(file);

  return listEmbedded(text).reduce((changed, { path, files }) => {
    const [main] = files;
    if (main === undefined || !files.some(([file]) => file === name)) return changed;
    return withProgram(changed, path, collectFiles(main[0], main[0] === name ? source : main[1], read));
  }, text);
}

/** Returns the scenario's `mutations` without the hashes of users' code, which change with every edit. */
export function listBugs(text: string): string[] {
  return parseNameList(valueAt(readPlainOrNull(text), ['mutations'])).map((name) => name.replace(/@.*/, ''));
}

function withStudentRules(text: string, { name, source }: StudentSource): string {
  const id = name.replace(/\.ts$/, '');
  const builtIn = findLab(id);
  const key = codeKeyOf({ id, isInstructors: builtIn === null || !isCodeLab(builtIn) });

  const mutated = setEntry(text, 'mutations', customMutationName(id, source));
  return withProgram(setEntry(mutated, 'code', '{}'), ['code'], { [key]: source });
}
