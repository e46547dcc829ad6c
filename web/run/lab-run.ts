/** The scenario that a lab opened last. Only a scenario that replaces a server's code names its lab itself. */
import { createStore } from '../browser/create-store.ts';
import { useStore } from '../store/store.ts';

export const labRunStore = createStore<{ readonly lab: string | null; readonly text: string }>({ lab: null, text: '' });

/** Returns the lab that the open run came from, or null. */
export function useLabOfRun(): string | null {
  const { lab, text } = labRunStore.use();
  return useStore(({ scenario }) => (scenario.text === text ? lab : null));
}
