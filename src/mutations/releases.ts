/**
 * Parses the releases that a bug affects, such as `3.4.10-3.4.14, 3.5.3-3.8.4, master`. Ranges include both ends.
 * Releases are ordered by version number, so a range may span several release lines.
 */

import { assert } from '../base/assert.ts';
import { LAST_PATCH_BY_LINE, MASTER_LINE, NEWEST_LINE } from '../base/release-lines.ts';

/** The newest release that Zablab knows, which is the default of maps, upgrades, and checks of a zoo.cfg. */
export const NEWEST_RELEASE: string = lastReleaseOf(NEWEST_LINE);

/** Returns a line's last known release. It ends the range of a bug that the line has never fixed. */
export function lastReleaseOf(line: `3.${number}`): `3.${number}.${number}` {
  const patch = LAST_PATCH_BY_LINE[line];
  assert(patch !== undefined, `${line} is no line of ZooKeeper's releases`);
  return `${line}.${patch}`;
}

/**
 * Returns the release whose bugs this one is assumed to have: `master` for its line, and the last known release of any
 * other line for a later patch. Any other name stands for itself.
 */
export function modeledRelease(name: string): string {
  const [, line = '', patch] = /^(3\.\d+)\.(0|[1-9]\d?)$/.exec(name) ?? [];
  if (line === MASTER_LINE) return 'master';

  const last = LAST_PATCH_BY_LINE[line];
  return last !== undefined && Number(patch) > last ? `${line}.${last}` : name;
}

/** Returns a sentence, without its period, for each of these names that counts as another release. */
export function describeAssumedReleases(names: readonly string[]): string[] {
  const later = [...new Set(names)].filter((name) => modeledRelease(name) !== name);
  return later.map(
    (name) => `Zablab doesn't know what changed in ${name}, so it assumes the bugs of ${modeledRelease(name)}`,
  );
}

/** Returns the short form, which follows the release's number. It's empty for a known release. */
export function assumedReleaseSuffix(name: string): string {
  return modeledRelease(name) === name ? '' : ` (modeled as ${modeledRelease(name)})`;
}

/** Returns the releases down to `oldest`, newest first. */
export function releasesSince(oldest: string): string[] {
  const all = Object.entries(LAST_PATCH_BY_LINE).flatMap(([line, last]) =>
    Array.from({ length: last + 1 }, (_, patch) => `${line}.${patch}`),
  );
  return sortReleases(all.filter((release) => rankOf(release) >= rankOf(oldest))).toReversed();
}

/** Returns each release once, oldest first. */
export function sortReleases(releases: readonly string[]): string[] {
  return [...new Set(releases)].toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** Whether `versions` includes `release`. An empty text includes none. */
export function isInReleases(versions: string, release: string): boolean {
  const rank = rankOf(modeledRelease(release));
  return versions
    .split(', ')
    .filter((range) => range !== '')
    .some((range) => {
      const [first = '', last = first, ...more] = range.split('-');
      assert(more.length === 0 && rankOf(first) <= rankOf(last), `${range} is no range of releases`);
      return rankOf(first) <= rank && rank <= rankOf(last);
    });
}

/**
 * Returns the releases after `release` that fix the bug, oldest first, or `master` if only the next release will. A
 * release doesn't count if the bug comes back later in its own line.
 */
export function fixingReleasesAfter(versions: string, release: string): string[] {
  const all = ['master', ...releasesSince(modeledRelease(release))].toReversed();
  const lineOf = (each: string): string => each.split('.', 2).join('.');
  const has = (each: string | undefined): boolean => each !== undefined && isInReleases(versions, each);
  return all.filter(
    (each, i) => has(all[i - 1]) && !all.slice(i).some((later) => lineOf(later) === lineOf(each) && has(later)),
  );
}

export function isRelease(text: string): boolean {
  return rankIfAny(modeledRelease(text)) !== null;
}

/** Returns a release's position in version order. Throws InternalError if the release never existed. */
function rankOf(release: string): number {
  const rank = rankIfAny(release);
  assert(rank !== null, `${release} is no release of ZooKeeper`);
  return rank;
}

/** Returns a number that orders releases, or null if there is no such release. */
function rankIfAny(release: string): number | null {
  if (release === 'master') return Infinity;
  const [, line = '', minor, patch] = /^(3\.(\d+))\.(\d+)$/.exec(release) ?? [];
  const last = LAST_PATCH_BY_LINE[line];
  return last !== undefined && Number(patch) <= last ? Number(minor) * 100 + Number(patch) : null;
}
