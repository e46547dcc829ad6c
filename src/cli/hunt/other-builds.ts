/**
 * A resumed or merged hunt may hold results of other builds, such as the one before an edit. Those say nothing about
 * this build.
 */

import { joinFirstFew } from '../../base/english.ts';
import { VERSION } from '../../base/version.ts';
import { currentBuildId } from '../queue/build-id.ts';
import type { HuntJson, SeedChunkJson } from './json.ts';

/** Returns the build that a hunt records. Unbundled source isn't the build in `dist`, which may be stale or missing. */
export function runningBuildId(): string {
  return import.meta.url.endsWith('.ts') ? `${VERSION}-source` : currentBuildId();
}

export function isFromThisBuild({ build }: Pick<SeedChunkJson, 'build'>): boolean {
  return build === runningBuildId();
}

/** Returns the build that began a hunt; undefined if no seed has finished. */
export function firstBuildOf({ firstBuild, chunks }: HuntJson): string | undefined {
  return firstBuild ?? chunks[0]?.build;
}

/** Includes the build that began the hunt, even if its seeds have run again. */
export function listBuilds({ firstBuild, chunks }: HuntJson): Pick<SeedChunkJson, 'build'>[] {
  return firstBuild === undefined ? chunks : [{ build: firstBuild }, ...chunks];
}

export function thisBuildFirst<T extends Pick<SeedChunkJson, 'build'>>(results: readonly T[]): T[] {
  return results.toSorted((a, b) => Number(isFromThisBuild(b)) - Number(isFromThisBuild(a)));
}

export function countRunsOfThisBuild({ chunks }: HuntJson): number {
  return chunks.filter(isFromThisBuild).reduce((sum, { runs }) => sum + runs, 0);
}

/** Returns a sentence that names the seeds that ran on other builds, or null if none did. */
export function describeOtherBuilds({ chunks }: HuntJson): string | null {
  const ranges: { first: number; last: number }[] = [];
  for (const { first, last } of chunks.filter((chunk) => !isFromThisBuild(chunk))) {
    const previous = ranges.at(-1);
    if (previous?.last === first - 1) previous.last = last;
    else ranges.push({ first, last });
  }

  if (ranges.length === 0) return null;

  const seeds = joinFirstFew(ranges.map(({ first, last }) => (first === last ? String(first) : `${first}..${last}`)));
  const isOneSeed = ranges.length === 1 && ranges.every(({ first, last }) => first === last);
  return `${isOneSeed ? 'Seed' : 'Seeds'} ${seeds} ran on another build of Zablab, so this one may get other results. To test it, start a new hunt.`;
}
