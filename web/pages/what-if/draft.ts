/** Keeps an experiment's edited text among the user's work. */
import { showPage } from '../../run/navigate.ts';
import { experimentIdOf } from '../../run/open-experiment.ts';
import { experimentKey, markDraftAsShown, moveDraft, readDraft, saveDraft } from '../../store/saved-draft.ts';

let openedToEdit: string | null = null;

export async function openExperimentInEditor(text: string): Promise<void> {
  openedToEdit = await experimentIdOf(text);
  showPage('experiment', openedToEdit);
}

export function startsInEditor(id: string): boolean {
  return readExperimentDraft(id) !== null || id === openedToEdit;
}

/** Null unless it has changes that weren't run. */
export function readExperimentDraft(id: string): string | null {
  markDraftAsShown(experimentKey(id));
  const draft = readDraft(experimentKey(id));
  return draft?.isEdited === true ? draft.text : null;
}

export function saveExperimentDraft(id: string, ran: string, text: string): void {
  saveDraft(experimentKey(id), ran, text, { isEdited: text !== ran });
}

/** A control's change goes into the user's own text, but doesn't make a built-in experiment their work. */
export function saveControlEdit(id: string, ran: string, text: string): void {
  if (readDraft(experimentKey(id)) !== null) saveExperimentDraft(id, ran, text);
}

/** An edited experiment runs under a new address, where later edits continue the same entry. */
export async function markExperimentAsRun(id: string, text: string): Promise<void> {
  moveDraft(experimentKey(id), experimentKey(await experimentIdOf(text)), { isEdited: false });
}
