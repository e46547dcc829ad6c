/** Opens the run that the page's address names, or the default scenario. */
import { FILE_ADDRESS, FOLLOWED_FILE } from '../../src/scenario/followed-file.ts';
import { isOpenRunFragment, readFragment } from './address-bar.ts';
import { loadLibrary } from './load-library.ts';
import { loadRun } from './load-run.ts';
import { showPage } from './navigate.ts';
import { takeRunBeforeReload } from '../store/saved-run.ts';
import { EMBEDDED } from '../store/embed.ts';
import { DEFAULT_ADDRESS, routeOf, showsRun, WORKBENCH } from '../store/route.ts';
import { getState, update } from '../store/store.ts';
import { defaultRun, enqueueOpening } from './open-run.ts';
import type { Turn } from './queue.ts';

function namesDefault(fragment: string): boolean {
  return fragment.length <= 1 || (fragment === DEFAULT_ADDRESS && EMBEDDED === null);
}

export async function openFromAddress(): Promise<void> {
  const followed = EMBEDDED === null ? document.getElementById(FOLLOWED_FILE) : null;
  const followsTrace = followed?.getAttribute('content') === 'trace';
  const followsScenario = followed !== null && !followsTrace;
  if (followsScenario && location.hash === FILE_ADDRESS) return openFile();

  await openNamedRun();
  if (followsTrace) void import('./lab-trace/follow-trace.ts').then(({ followTrace }) => followTrace());
  if (followsScenario) void import('./follow-file.ts').then(({ resumeFollowing }) => resumeFollowing());
}

async function openFile(): Promise<void> {
  readFragment();
  update((draft) => void (draft.route = WORKBENCH));
  await (await import('./follow-file.ts')).openFollowedFile();
}

async function openNamedRun(): Promise<void> {
  const fragment = readFragment();
  const route = routeOf(fragment);
  if (route !== null) {
    if (getState().run === null) update((draft) => void (draft.phase = 'empty'));
    return showPage(route.page, route.id);
  }

  // Going back from another page returns to the open run, so its branches aren't lost.
  if (!showsRun(getState().route.page) && isOpenRunFragment(fragment)) return showPage('workbench');
  await enqueueOpening((turn) => loadFragment(turn, fragment));
}

async function loadFragment(turn: Turn, fragment: string): Promise<void> {
  const requested = getState();
  update((draft) => {
    draft.phase = 'opening';
    if (!showsRun(draft.route.page)) draft.route = WORKBENCH;
  });

  // Only the default scenario comes with the page, and an embedded page doesn't have that.
  if (fragment !== DEFAULT_ADDRESS || EMBEDDED !== null) await loadLibrary();
  const saved = takeRunBeforeReload(fragment);
  if (saved !== null && (await loadRun(turn, saved, requested))) return;

  if (namesDefault(fragment)) await loadRun(turn, defaultRun(), requested);
  else await (await import('./open-link.ts')).openLink(turn, fragment, requested);
}
