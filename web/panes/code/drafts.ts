/** Edits of programs that haven't been run yet. They last as long as the browser's tab, also while another scenario is open. */
import { hashString } from '../../../src/base/hash.ts';
import type { ProgramFiles } from '../../../src/programs/program.ts';
import { createStore } from '../../browser/create-store.ts';
import { readTabStorage, writeTabStorage } from '../../browser/tab-storage.ts';
import { carryEditToLab } from '../../store/lab-programs.ts';

/** Edited source, by the name and content of the file that it started from. */
type Drafts = Readonly<Record<string, unknown>>;

const STORAGE_NAME = 'program-drafts';

export const draftStore = createStore({ drafts: readTabStorage<Drafts | null>(STORAGE_NAME, null) ?? {} });

const draftKey = (file: string, original: string): string => `${file} ${hashString(original)}`;

export function applyDrafts(files: ProgramFiles, drafts: Drafts): ProgramFiles {
  const edited = Object.entries(files).map(([file, original]) => {
    const draft = drafts[draftKey(file, original)];
    return [file, typeof draft === 'string' ? draft : original] as const;
  });
  return Object.fromEntries(edited);
}

export function saveProgramDraft(file: string, original: string, source: string, isEdit = true): void {
  const key = draftKey(file, original);
  const { [key]: before, ...others } = draftStore.get().drafts;
  if (isEdit) carryEditToLab(file, typeof before === 'string' ? before : original, source);
  const drafts = source === original ? others : { ...others, [key]: source };
  draftStore.set({ drafts });
  writeTabStorage(STORAGE_NAME, drafts);
}

export function discardDrafts(files: ProgramFiles, isEdit = true): void {
  for (const [file, original] of Object.entries(files)) saveProgramDraft(file, original, original, isEdit);
}

/** Moves the drafts over to the files that now run, so that whatever was typed in the meantime stays. */
export function rebaseDrafts(before: ProgramFiles, running: ProgramFiles): void {
  const edited = applyDrafts(before, draftStore.get().drafts);
  discardDrafts(before, false);
  for (const [file, source] of Object.entries(running)) saveProgramDraft(file, source, edited[file] ?? source, false);
}
