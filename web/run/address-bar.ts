/** Keeps the address bar in step with the shown run, without overwriting an address that the user has typed. */
import type { RunLink } from '../../src/scenario/link.ts';
import { routeOf } from '../store/route.ts';
import { getState } from '../store/store.ts';
import { currentLink } from './current-link.ts';

const DELAY_MS = 250;
/** Maximum length of an address. Browsers refuse addresses of two million characters, so a longer run gets none. */
const CHARACTERS_MAX = 1_000_000;

/** Fragment that the page last wrote or opened. */
let lastFragment = location.hash;
/** Whether the next address becomes a new entry in the browser's history. */
let isNewHistoryEntry = false;
let timer = 0;
let runFragment = '';

/** Returns the fragment to open. */
export function readFragment(): string {
  lastFragment = location.hash;
  isNewHistoryEntry = false;
  return lastFragment;
}

/**
 * Writes the fragment, unless the user has just entered another link, which is about to open. A page that doesn't show
 * a run keeps its address until the next history entry.
 */
export function replaceFragment(fragment: string): void {
  if (location.hash !== lastFragment || (routeOf(lastFragment) !== null && !isNewHistoryEntry)) return;
  if (isNewHistoryEntry) history.pushState(null, '', fragment);
  else history.replaceState(history.state, '', fragment);
  lastFragment = runFragment = location.hash;
  isNewHistoryEntry = false;
}

/** Starts a new history entry for another scenario, so that the browser's Back button returns to the previous one. */
export function pushHistoryEntry(): void {
  isNewHistoryEntry = true;
}

/** Adds a history entry for a page, unless the address already names it. */
export function enterPage(fragment: string): void {
  if (JSON.stringify(routeOf(location.hash)) !== JSON.stringify(routeOf(fragment))) {
    history.pushState(null, '', fragment);
  }
  readFragment();
}

/** Moves the shown page's address on without a history entry, unless the user has just entered another link. */
export function replacePageAddress(fragment: string): void {
  if (location.hash !== lastFragment) return;
  history.replaceState(history.state, '', fragment);
  readFragment();
}

/** Whether the fragment is the last one written for the open run. */
export function isOpenRunFragment(fragment: string): boolean {
  return getState().run !== null && fragment === runFragment;
}

/** Gives the run an address of its own when the user leaves a page that needs no run. */
export function leavePage(): void {
  if (routeOf(lastFragment) !== null) pushHistoryEntry();
}

/** Writes the address of the shown run after a short delay, which combines several changes. */
export function writeAddress(): void {
  clearTimeout(timer);
  timer = window.setTimeout(() => void writeAddressNow(), DELAY_MS);
}

/**
 * Writes the address now, unless another run is being opened. Pass false for `isOnTheWay` to include the event even
 * while the run plays.
 */
export async function writeAddressNow(isOnTheWay?: boolean): Promise<void> {
  const { run, phase } = getState();
  if (phase !== 'ready') return;

  const fragment = await formatAddress(() => currentLink(isOnTheWay));
  if (getState().phase === 'ready' && getState().run === run) replaceFragment(fragment);
}

/** Returns the fragment for a link, which is read only once the code for that has loaded. */
export async function formatAddress(readLink: () => RunLink): Promise<string> {
  const { writeFragment } = await import('../../src/scenario/share/fragment.ts');
  const fragment = await writeFragment(readLink());
  return fragment.length > CHARACTERS_MAX ? '#' : fragment;
}
