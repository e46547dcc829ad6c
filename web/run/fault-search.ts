/** Runs workers that search for a violation in continuations of the run from the cursor (src/search/hunt/fault-search.ts). */
import type { FaultSearchResult } from '../../src/search/hunt/fault-search.ts';
import { createStore } from '../browser/create-store.ts';
import { searchInWorkers } from './fault-search-workers.ts';
import { runJobInput, runKey } from './job-input.ts';
import { sendRequest } from './controller.ts';
import { showPage } from './navigate.ts';
import { buildFrameRequest } from './frame-request.ts';
import { getState } from '../store/store.ts';

interface FaultSearchView {
  /** The event that the search continues the run from; null before the first search. */
  readonly event: number | null;
  /** Key of the run up to `event`, from `runKey`. */
  readonly run: string;
  readonly isRunning: boolean;
  readonly tries: number;
  readonly found: FaultSearchResult | null;
  readonly problem: string;
}

const INITIAL_STATE: FaultSearchView = { event: null, run: '', isRunning: false, tries: 0, found: null, problem: '' };

const searchStore = createStore(INITIAL_STATE);
export const useFaultSearch = searchStore.use;

let stopWorkers: (() => void) | null = null;

export function startFaultSearch(): void {
  stopFaultSearch();
  const { event } = getState().cursor;
  const run = runJobInput(getState(), event);
  searchStore.set({ ...INITIAL_STATE, event, run: runKey(getState(), event), isRunning: true });
  stopWorkers = searchInWorkers(
    { ...run, event, first: 1 },
    ({ tries }) => searchStore.set({ tries }),
    (end) => searchStore.set({ ...end, isRunning: false }),
  );
}

export function stopFaultSearch(): void {
  stopWorkers?.();
  searchStore.set({ isRunning: false });
}

/** Shows the continuation that was found as a new branch. The original run doesn't change. */
export async function showFaultSearchResult(event: number, { clicks, event: until }: FaultSearchResult): Promise<void> {
  await sendRequest({ type: 'future', event, clicks, until, frameRequest: buildFrameRequest(getState()) });
  showPage('workbench');
}
