/**
 * Recognizes a Zablab link in a search box. Only its fragment is used, so it opens here, and its host is never
 * contacted.
 */
import { routeOf } from '../../store/route.ts';
import { parseChallengeLink } from '../home/challenge-link.ts';

/**
 * A run's link has its scenario in `s` or `t`. One that was cut off before that still has `k` or `v`, and gets a link's
 * error message.
 */
const RUN_FIELD = /[#&][kvst]=/;

/**
 * Returns the link's fragment with its `#`; null if the query isn't such a link. Mail and chat may put brackets or
 * quotes around it.
 */
export function readPastedLink(query: string): string | null {
  const bare = query.trim().replace(/^[<("'`](.*)[>)"'`]$/, '$1');
  const [, fragment] = /^[^\s#]*(#.+)$/.exec(bare) ?? [];
  if (fragment === undefined) return null;
  return RUN_FIELD.test(fragment) || routeOf(fragment) !== null || parseChallengeLink(fragment) !== null
    ? fragment
    : null;
}

/** Returns whether the query is a link. */
export function openPastedLink(query: string): boolean {
  const fragment = readPastedLink(query);
  if (fragment !== null) location.hash = fragment;
  return fragment !== null;
}
