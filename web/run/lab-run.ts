/**
 * The run that a lab opened last, through edits and reloads. Only a scenario that replaces a server's code names its
 * lab itself.
 */
import { hashString } from '../../src/base/hash.ts';
import type { RunOrigin } from '../../src/lab/run-edits.ts';
import { replaceClicksSection } from '../../src/scenario/click.ts';
import { createStore } from '../browser/create-store.ts';
import { readTabStorage, writeTabStorage } from '../browser/tab-storage.ts';
import { useStore } from '../store/store.ts';

interface LabRun extends RunOrigin {
  readonly lab: string;
  readonly file: string;
  /** The student's file after the last valid edit of the scenario. */
  readonly edited: string;
  /** The hashes of the scenario, and of each edit of it that was run. */
  readonly hashes: readonly number[];
}

const store = createStore({ run: readTabStorage<LabRun | null>('lab-run', null) });

export function saveLabRun(run: LabRun): void {
  store.set({ run });
  writeTabStorage('lab-run', run);
}

export function beginLabRun(lab: string, file: string, origin: RunOrigin): void {
  saveLabRun({
    ...origin,
    lab,
    file,
    edited: origin.source,
    hashes: [hashString(replaceClicksSection(origin.scenario, []))],
  });
}

/** Returns null if this scenario didn't come from a lab. */
export function findLabRun(text: string): LabRun | null {
  const { run } = store.get();
  return run?.hashes.includes(hashString(text)) === true ? run : null;
}

/** An edited scenario still belongs to its lab. */
export function followLabRun(before: string, after: string): void {
  const run = findLabRun(before);
  if (run !== null && findLabRun(after) === null) saveLabRun({ ...run, hashes: [...run.hashes, hashString(after)] });
}

/** Returns the lab that the open run came from, or null. */
export function useLabOfRun(): string | null {
  store.use();
  return findLabRun(useStore(({ scenario }) => scenario.text))?.lab ?? null;
}
