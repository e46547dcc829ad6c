/** Opens the run that the page's address names, or the default scenario. */
import { isOpenRunFragment, readFragment, writeAddress } from './address-bar.ts';
import { requestedRunCount } from './controller.ts';
import { loadLibrary } from './load-library.ts';
import { showPage } from './navigate.ts';
import { openDefaultScenario, openRun } from './open-run.ts';
import { takeRunBeforeReload } from '../store/saved-run.ts';
import { EMBEDDED } from '../store/embed.ts';
import { DEFAULT_ADDRESS, routeOf, showsRun, WORKBENCH } from '../store/route.ts';
import { getState, update } from '../store/store.ts';

function namesDefault(fragment: string): boolean {
  return fragment.length <= 1 || (fragment === DEFAULT_ADDRESS && EMBEDDED === null);
}

/** A run that the user opens while the address is waiting for the library or for code takes precedence. */
export async function openFromAddress(): Promise<void> {
  const before = requestedRunCount();
  // Only the default scenario comes with the page, and an embedded page doesn't have that.
  const hasScenario = location.hash === DEFAULT_ADDRESS && EMBEDDED === null;
  if (!hasScenario && routeOf(location.hash) === null) await loadLibrary();
  const fragment = readFragment();
  if (requestedRunCount() === before) await openFragment(fragment);
  else writeAddress();
}

async function openFragment(fragment: string): Promise<void> {
  const route = routeOf(fragment);
  if (route !== null) {
    if (getState().run === null) update((draft) => void (draft.phase = 'empty'));
    showPage(route.page, route.id);
    return;
  }
  // Going back from another page returns to the open run, so its branches aren't lost.
  if (!showsRun(getState().route.page) && isOpenRunFragment(fragment)) {
    showPage('workbench');
    return;
  }
  update((draft) => {
    draft.phase = 'opening';
    if (!showsRun(draft.route.page)) draft.route = WORKBENCH;
  });
  const saved = takeRunBeforeReload(fragment);
  if (saved !== null && (await openRun(saved)) !== 'refused') return;
  if (namesDefault(fragment)) openDefaultScenario();
  else {
    const before = requestedRunCount();
    const { openLink } = await import('./open-link.ts');
    if (requestedRunCount() === before) await openLink(fragment);
  }
}
