/**
 * Loads the built-in scenarios. The default one comes with the page, so that the first frame doesn't wait for the
 * others.
 */
import liveGroup from '../../scenarios/basics/live-group.yaml?raw';
import { createStore } from '../browser/create-store.ts';
import { readIncludedScenarios } from '../store/included.ts';
import { NO_LIBRARY_NOTICE } from '../text/notices.ts';
import { notify } from './notify.ts';
import { fillLibrary } from './scenarios.ts';

export const libraryStore = createStore({ isLoaded: false });

let loading: Promise<void> | undefined;

export function loadDefaultScenario(): void {
  fillLibrary({ 'scenarios/basics/live-group.yaml': liveGroup });
}

export function loadLibrary(): Promise<void> {
  return (loading ??= import('./scenario-files.ts').then(
    ({ scenarioTexts }) => {
      fillLibrary({ ...scenarioTexts, ...readIncludedScenarios() });
      return libraryStore.set({ isLoaded: true });
    },
    () => notify({ id: 'download', of: 'page', kind: 'warning', ...NO_LIBRARY_NOTICE, offers: [] }),
  ));
}

/** Waits for code that reads the library, and for the library. */
export async function withLibrary<T>(code: Promise<T>): Promise<T> {
  const [loaded] = await Promise.all([code, loadLibrary()]);
  return loaded;
}
