/** Keeps a stored link to a map on the release that it showed, because a map's default moves with each release. */

import { NEWEST_RELEASE } from '../../mutations/releases.ts';
import { setEntry } from '../edit-entry.ts';
import { followsNewestRelease } from '../header.ts';
import type { RunLink } from '../link.ts';

/** The default of the versions whose links to maps named no release. */
const UNNAMED_RELEASE = '3.9.5';

/** Returns a linked experiment's text. A map gets a `preset` if it would otherwise show another release today. */
export function withLinkedRelease(text: string, { preset = UNNAMED_RELEASE }: RunLink['choices']): string {
  return followsNewestRelease(text) && preset !== NEWEST_RELEASE ? setEntry(text, 'preset', preset, 'name') : text;
}
