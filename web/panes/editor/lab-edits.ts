/** Carries edits of a scenario back to the lab that it came from. */
import { applyRunEdit, listUnreturnedKeys } from '../../../src/lab/run-edits.ts';
import { readProgramFiles } from '../../../src/scenario/programs/embed.ts';
import { readPlainOrNull } from '../../../src/scenario/yaml-text.ts';
import { findLabRun, saveLabRun } from '../../run/lab-run.ts';
import { dismiss, notify } from '../../run/notify.ts';
import { carryEditToLab, isLabText } from '../../store/saved-program.ts';
import { getState } from '../../store/store.ts';
import { LAB_EDIT_TEXT } from '../../text/labs.ts';

export function carryScenarioEdit(before: string, after: string): void {
  const files = readProgramFiles(after);
  for (const [file, source] of Object.entries(readProgramFiles(before))) {
    carryEditToLab(file, source, files[file] ?? source);
  }

  const run = findLabRun(getState().scenario.text);
  const edited = run && (files[run.file] ?? applyRunEdit(run, after));
  if (run === null || edited === null) return;

  // Typing passes through invalid YAML, during which the lab keeps the last valid text.
  const previous = applyRunEdit(run, before) ?? run.edited;
  if (edited !== previous) carryEditToLab(run.file, previous, edited);
  saveLabRun({ ...run, edited });
}

/**
 * Shows a notice for as long as the scenario has an edit that the lab didn't get. The editor reports invalid YAML
 * itself.
 */
export function reportUnreturnedEdit(scenario: string): void {
  const run = findLabRun(getState().scenario.text);
  if (run === null || readPlainOrNull(scenario) === null) return;

  const warn = (text: string): void =>
    notify({ id: 'lab-edit', of: 'run', kind: 'info', title: LAB_EDIT_TEXT.title, text, offers: [] });
  const edited = readProgramFiles(scenario)[run.file] ?? applyRunEdit(run, scenario);
  const hasStudentPart = run.file in readProgramFiles(run.scenario) || applyRunEdit(run, run.scenario) !== null;
  const [key] = listUnreturnedKeys(run, scenario);

  if (!hasStudentPart) return;
  if (edited === null) warn(LAB_EDIT_TEXT.noPlace(run.file));
  else if (edited !== run.source && !isLabText(run.file, edited)) warn(LAB_EDIT_TEXT.outdated(run.file));
  else if (key === undefined) dismiss('lab-edit');
  else warn(LAB_EDIT_TEXT.unknownKey(run.file, key));
}
