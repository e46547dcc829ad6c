/** Opens a file that a lab's Save wrote. The text that it replaces stays among the other versions. */
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { submissionFileName } from '../../../src/lab/lab.ts';
import { normalizeSource, SCRIPT_FILE } from '../../../src/programs/files.ts';
import { chooseFiles } from '../../browser/choose-files.ts';
import { readFileText, reportFileError } from '../../panes/editor/open-file.ts';
import { openVersion } from '../../panes/editor/stored-program.ts';
import { dismiss } from '../../run/notify.ts';
import { getState } from '../../store/store.ts';
import { LABS_TEXT } from '../../text/labs.ts';
import { programOf } from './program.ts';
import { findLab } from './selected-lab.ts';

export function pickProgram(lab: LoadedLab): void {
  const own = submissionFileName(lab);
  const ending = own.replace(/^.*\./, '.');
  chooseFiles({ accept: ending }, ([file]) => {
    if (file === undefined) return;

    if (file.name.endsWith(ending)) void openProgramFile(lab, file);
    else reportFileError(LABS_TEXT.otherKind(file.name, own));
  });
}

/** Resolves to false if the file isn't meant for the shown lab, such as a scenario. */
export async function openDroppedProgram(file: File): Promise<boolean> {
  const lab = findLab(getState().route.id);
  if (lab === undefined) return false;

  // A browser numbers repeated downloads, as in "vote (1).ts".
  const name = file.name.replace(/ ?\(\d+\)(?=\.\w+$)/, '');
  if (name === submissionFileName(lab)) await openProgramFile(lab, file);
  else if (SCRIPT_FILE.test(name)) reportFileError(LABS_TEXT.otherFile(file.name, submissionFileName(lab)));
  else return false;

  return true;
}

async function openProgramFile(lab: LoadedLab, file: File): Promise<void> {
  const text = await readFileText(file);
  // The editor may belong to another lab by now.
  if (text === null || findLab(getState().route.id) !== lab) return;

  dismiss('file');
  openVersion(programOf(lab), normalizeSource(text));
}
