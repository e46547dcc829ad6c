/** A preset is the list of mutations that a release contains, derived from their `versions`. */

import { MUTATIONS } from './catalog.ts';
import type { Mutation } from './mutation.ts';
import { isInReleases, modeledRelease, releasesSince } from './releases.ts';

/** The default preset: master with its open bugs fixed, and thus without mutations. */
const FIXED_PRESET = 'fixed';

/** Oldest release with a preset. */
const OLDEST_PRESET_RELEASE = '3.4.9';

export const RELEASE_PRESETS: readonly string[] = [FIXED_PRESET, 'master', ...releasesSince(OLDEST_PRESET_RELEASE)];

/**
 * Mutations that the preset 3.8.0 omits. It models Debian's package, the reference for conformance tests, whose patches
 * fix these bugs.
 */
const FIXED_BY_DEBIAN: readonly string[] = ['ZOOKEEPER-4799'];

export function isPreset(name: string): boolean {
  return RELEASE_PRESETS.includes(modeledRelease(name));
}

/** Returns the mutations (bugs) that a release preset contains, or null if there is no such preset. */
export function presetMutations(preset: string): Mutation[] | null {
  if (preset === FIXED_PRESET) return [];
  if (!isPreset(preset)) return null;
  const fixed = preset === '3.8.0' ? FIXED_BY_DEBIAN : [];
  return MUTATIONS.filter(({ id, versions }) => isInReleases(versions, preset) && !fixed.includes(id));
}
