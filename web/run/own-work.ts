/** Opens and deletes the user's own scenarios and applications, and says when the browser can't keep them. */
import { listTabKeys, navigationType } from '../browser/tab-storage.ts';
import { EMBEDDED } from '../store/embed.ts';
import { migrateReleasedPrograms } from '../store/released-programs.ts';
import {
  chooseDraft,
  experimentKey,
  keepReplacedDraft,
  reopensEditor,
  scenarioKey,
  setReopensEditor,
} from '../store/saved-draft.ts';
import { deleteWork, followStorage, listWork, readWork, workStore, type Work } from '../store/saved-work.ts';
import { update } from '../store/store.ts';
import { WORK_TEXT } from '../text/own-work.ts';
import { dismiss, notify } from './notify.ts';
import { experimentIdOf, openExperiment, runsAsExperiment } from './open-experiment.ts';
import { replaceOpenRun, type OpenRunOutcome } from './open-run.ts';

const RELEASED_DRAFT_KEY = /^zablab-0\.[56]\.0-(?:draft|program-drafts|experiment-draft|application-draft-.+)$/;

/** Call this when the page starts, before it opens a run. */
export async function restoreWork(): Promise<void> {
  workStore.subscribe(reportUnstored);
  if (EMBEDDED === null) followStorage(keepReplacedDraft);
  migrateReleasedPrograms();
  if (EMBEDDED !== null) return;

  const released = listTabKeys().filter((key) => RELEASED_DRAFT_KEY.test(key));
  // If this code doesn't load, the drafts wait for the next reload.
  if (released.length > 0) {
    await (await import('./released-drafts.ts').catch(() => null))?.migrateReleasedDrafts(released);
  }

  if (reopensEditor() && navigationType() !== 'navigate') {
    update((draft) => void Object.assign(draft, { isEditing: true, recentPanes: ['editor'] }));
  } else setReopensEditor(false);

  const damaged = listWork().filter(({ editedAt }) => editedAt === null).length;
  if (damaged > 0) {
    notify({ id: 'damaged-work', of: 'page', kind: 'warning', ...WORK_TEXT.damagedNotice(damaged), offers: [] });
  }
}

/**
 * The entries and problems that the last notice was about. A notice that was dismissed doesn't return with each
 * keystroke.
 */
let reported = '';

function reportUnstored(): void {
  const { unstored } = workStore.get();
  const summary = unstored.map(({ id, problem }) => `${id} ${problem}`).join();
  if (summary === reported) return;

  reported = summary;
  const { problem = null, program } = unstored.at(-1) ?? {};
  if (problem === null) return dismiss('unstored-work');

  const text = WORK_TEXT.whyNotStored(problem, program !== undefined);
  notify({ id: 'unstored-work', of: 'page', kind: 'warning', title: WORK_TEXT.notStored, text, offers: [] });
}

/** Opens a template. Earlier edits of it keep their own entry. */
export function openNewScenario(text: string): Promise<OpenRunOutcome> {
  chooseDraft(scenarioKey({ id: null, text }), null);
  return openText(text);
}

export async function openWork(id: string): Promise<void> {
  const work = readWork(id);
  if (work === null || work.editedAt === null) return;

  const { text } = work;
  if (await runsAsExperiment(text)) {
    chooseDraft(experimentKey(await experimentIdOf(text)), work);
    return openExperiment(text);
  }

  chooseDraft(scenarioKey({ id: null, text }), work);
  await openText(text, true);
}

function openText(text: string, isSavedWork = false): Promise<OpenRunOutcome> {
  return replaceOpenRun({
    id: null,
    text,
    seed: null,
    event: null,
    clicks: [],
    plays: true,
    isOwn: isSavedWork,
    isSavedWork,
  });
}

/** There's no other copy, so this asks first. */
export function confirmAndDeleteWork(work: Work): void {
  if (!confirm(WORK_TEXT.confirmDeletion(WORK_TEXT.label(work), WORK_TEXT.hint(work)))) return;
  deleteWork(work.id);
  if (listWork().every(({ editedAt }) => editedAt !== null)) dismiss('damaged-work');
}
