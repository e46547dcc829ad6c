/** Students' programs. If the browser can't store one, it stays in memory, and the page asks before it closes. */
import { createStore } from '../browser/create-store.ts';
import { readSetting, saveSetting } from './saved-settings.ts';

/** The programs that only this page has, by their setting's name. It's replaced at every edit. */
export const labProgramStore = createStore<{ readonly unstored: ReadonlyMap<string, string> }>({ unstored: new Map() });

/** `discarded-lab` is the program that Start over has replaced. */
type Slot = 'lab' | 'discarded-lab';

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

function askBeforeClosing(event: Event): void {
  event.preventDefault();
}
