/** Where the reader has scrolled each page to. A history entry keeps its own place, and the tab keeps the latest one. */
import { readEntry, writeEntry } from '../browser/history-entry.ts';
import { readTabStorage, writeTabStorage } from '../browser/tab-storage.ts';
import { routeOf } from '../store/route.ts';

const FIELD = 'scrollTop';

/** The address of the link back that the reader has just followed. Its page has no history entry yet. */
let followedBack: string | null = null;

export function saveScrollPlace(top: number): void {
  writeEntry(FIELD, top);
  writeTabStorage(storageName(), top);
}

/** Makes the page at this address open where the reader left it. */
export function followLinkBack(address: string): void {
  followedBack = address;
}

/** Returns the place at which the page that has just opened belongs; null if the page decides that itself. */
export function takeScrollPlace(): number | null {
  const latest = followedBack === location.hash ? readTabStorage<number | null>(storageName(), null) : null;
  followedBack = null;
  if (latest !== null) writeEntry(FIELD, latest);

  const top = readEntry(FIELD);
  return typeof top === 'number' ? top : null;
}

function storageName(): string {
  const { page, id } = routeOf(location.hash) ?? {};
  // A link back to these pages may name another of their sections than the address that the reader left.
  return page === 'learn' || page === 'recap' ? `place-${page}` : `place-${page}-${id}`;
}
