/**
 * Notices that scenarios were saved. It compares their content instead of watching them, because many editors save by
 * renaming.
 */

import { readScenarioWithPrograms } from '../../library/program-files.ts';
import { filesIn, isFolder, isScenarioFile, statOf } from './scenario-files.ts';
import { SCENARIO_BYTES_MAX } from './scenario-input.ts';
import { readStudentFile } from './student-file.ts';

/** Returns a text that changes when any of the files is saved, created or deleted. */
export function modificationFingerprint(named: readonly string[]): string {
  const files = named.flatMap((path) => (isFolder(path) ? filesIn(path).filter(isScenarioFile) : [path]));
  return files.map((path) => `${path} ${statOf(path)?.mtimeMs ?? ''} ${readWithPrograms(path)}`).join('\n');
}

/** A scenario also changes when one of its programs does, or the student's file that it names. */
function readWithPrograms(path: string): string {
  const stat = statOf(path);
  try {
    const text = stat?.isFile() === true && stat.size <= SCENARIO_BYTES_MAX ? readScenarioWithPrograms(path) : '';
    return text + (readStudentFile(text, path)?.source ?? '');
  } catch (error) {
    return String(error);
  }
}
