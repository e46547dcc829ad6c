/** Carries edits of a scenario back to the lab that it came from. */
import { applyRunEdit } from '../../../src/lab/run-edits.ts';
import { readProgramFiles } from '../../../src/scenario/programs/embed.ts';
import { findLabRun, saveLabRun } from '../../run/lab-run.ts';
import { carryEditToLab } from '../../store/saved-program.ts';
import { getState } from '../../store/store.ts';

export function carryScenarioEdit(before: string, after: string): void {
  const files = readProgramFiles(after);
  for (const [file, source] of Object.entries(readProgramFiles(before))) carryEditToLab(file, source, files[file] ?? source);

  const run = findLabRun(getState().scenario.text);
  const edited = run && (files[run.file] ?? applyRunEdit(run, after));
  if (run === null || edited === null) return;

  // Typing passes through invalid YAML, during which the lab keeps the last valid text.
  const previous = applyRunEdit(run, before) ?? run.edited;
  if (edited !== previous) carryEditToLab(run.file, previous, edited);
  saveLabRun({ ...run, edited });
}
