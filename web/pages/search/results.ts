/** How both search boxes name a result, and where it leads. */
import { showPage } from '../../run/navigate.ts';
import { openFromLibrary } from '../../run/open-run.ts';
import { addressOf } from '../../store/route.ts';
import { PALETTE_TEXT } from '../../text/palette.ts';
import type { SearchEntry } from './entry.ts';

/** Returns the kind of result, or the page that it's on. */
export function describeSource({ kind, page }: SearchEntry): string {
  return kind === 'page' || kind === 'definition' ? page : PALETTE_TEXT.kinds[kind];
}

export function addressOfResult({ opens }: SearchEntry): string {
  return 'scenario' in opens ? `#s=${opens.scenario}` : addressOf(opens.page, opens.id);
}

export function openResult({ opens }: SearchEntry): void {
  if ('scenario' in opens) openFromLibrary(opens.scenario);
  else showPage(opens.page, opens.id);
}
