/** The source files that come with a lab, and which of them is open. */
import { isLabSource } from '../../../src/lab/application/files.ts';
import { withoutHiddenFiles, type LoadedLab } from '../../../src/lab/directory/load.ts';
import { createStore } from '../../browser/create-store.ts';

export interface GivenPlace {
  readonly lab: string;
  readonly file: string;
  /** The line to mark, or 0. */
  readonly line: number;
}

const store = createStore<{ readonly open: GivenPlace | null }>({ open: null });
/** Finding the files means parsing the lab's scenarios, and every line of a report asks for them. */
const namesByLab = new Map<LoadedLab, readonly string[]>();

export function givenFileNames(lab: LoadedLab): readonly string[] {
  const names = namesByLab.get(lab) ?? Object.keys(withoutHiddenFiles(lab)).filter(isLabSource);
  namesByLab.set(lab, names);
  return names;
}

export function useGivenPlace(lab: LoadedLab): GivenPlace | null {
  const { open } = store.use();
  return open?.lab === lab.name ? open : null;
}

export const showGivenFile = (lab: LoadedLab, file: string, line = 0): void =>
  store.set({ open: { lab: lab.name, file, line } });
export const closeGivenFile = (): void => store.set({ open: null });
