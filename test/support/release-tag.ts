// The tag of tests that take too long for CI. `.ci/run release` runs them, with CI's samples.

import { readFileSync } from 'node:fs';

export const RELEASE = 'release';

/** The Vitest modes that run those tests. Every other mode skips and counts them. */
const RUNNING_MODES = [RELEASE, 'soak'];

export function defineReleaseTag(mode: string) {
  return { name: RELEASE, description: 'left to `.ci/run release`', skip: !RUNNING_MODES.includes(mode) };
}

/** Whether a test file may use the tag. Some files do work while they load, so the others aren't loaded at all. */
export function mentionsReleaseTag(path: string): boolean {
  return /\btags\b/.test(readFileSync(path, 'utf8'));
}
