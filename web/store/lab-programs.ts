/** Students' programs. If the browser can't store one, it stays in memory, and the page asks before it closes. */
import { normalizeSource } from '../../src/programs/files.ts';
import { readTabStorage, writeTabStorage } from '../browser/tab-storage.ts';
import { createStore } from '../browser/create-store.ts';
import { readSetting, saveSetting } from './saved-settings.ts';

/** The programs that only this page has, by their setting's name. It's replaced at every edit. */
export const labProgramStore = createStore<{ readonly unstored: ReadonlyMap<string, string> }>({ unstored: new Map() });

/** `discarded-lab` is the program that Start over has replaced, and `given-lab` the last one that came from a link. */
type Slot = 'lab' | 'discarded-lab' | 'given-lab';

export function readLabProgram(lab: string, slot: Slot = 'lab'): string | null {
  return labProgramStore.get().unstored.get(`${slot}-${lab}`) ?? readSetting(`${slot}-${lab}`);
}

export function saveLabProgram(lab: string, source: string, slot: Slot = 'lab'): void {
  const name = `${slot}-${lab}`;
  const unstored = new Map(labProgramStore.get().unstored);
  saveSetting(name, source);
  if (readSetting(name) === source) unstored.delete(name);
  else unstored.set(name, source);
  labProgramStore.set({ unstored });
  if (unstored.size > 0) addEventListener('beforeunload', askBeforeClosing);
  else removeEventListener('beforeunload', askBeforeClosing);
}

interface OpenLab {
  readonly name: string;
  readonly file: string;
  readonly starter: string;
}

let openLab = readTabStorage<OpenLab | null>('open-lab', null);

export function rememberOpenLab(lab: OpenLab): void {
  openLab = lab;
  writeTabStorage('open-lab', lab);
}

/** Applies an edit in the workbench to the lab's program, if that's the very text that was edited. An older run mustn't replace newer work. */
export function carryEditToLab(file: string, before: string, after: string): void {
  if (openLab?.file === file && normalizeSource(readLabProgram(openLab.name) ?? openLab.starter) === normalizeSource(before))
    saveLabProgram(openLab.name, after);
}

function askBeforeClosing(event: Event): void {
  event.preventDefault();
}
