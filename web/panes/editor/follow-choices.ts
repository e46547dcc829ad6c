/** Keeps an entry of Your work in step with the run bar, also while no editor is open. */
import { findRevision } from '../../run/revisions.ts';
import { readDraft, scenarioKey } from '../../store/saved-draft.ts';
import type { State } from '../../store/state.ts';
import { getState, subscribe } from '../../store/store.ts';

export function followChoices(): void {
  let seen = getState();
  subscribe(() => {
    const before = seen;
    seen = getState();
    if (seen.scenario === before.scenario && seen.run === before.run) return;

    const isRevised = findRevision(before.scenario.text, seen.scenario.text) !== null;
    if (isStored(seen) || (isRevised && isStored(before))) void syncDraft();
  });
}

function isStored({ scenario }: State): boolean {
  return readDraft(scenarioKey(scenario)) !== null;
}

async function syncDraft(): Promise<void> {
  const { syncDraftWithRun } = await import('./draft.ts');

  // A rejected file waits for the editor, which shows its error.
  syncDraftWithRun({ ...getState(), rejectedText: null });
}
