/**
 * Identifies the exact build of Zablab. Two builds may run the same seed differently, so each build has its own queues.
 * A worker never takes work of another build.
 */

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compareText } from '../../base/text.ts';
import { VERSION } from '../../base/version.ts';
import { packageFolder } from '../package-root.ts';

let cachedBuildId: string | null = null;

/** Returns the version and a hash of the command's files: `0.2.0-3f9a1c0e`. */
export function currentBuildId(): string {
  cachedBuildId ??= `${VERSION}-${hashOfBundle(packageFolder)}`;
  return cachedBuildId;
}

/** `root` is a checkout or an installed package. */
export function hashOfBundle(root: string): string {
  const folder = join(root, 'dist', 'cli');
  const hash = createHash('sha256');
  for (const name of readdirSync(folder).sort(compareText)) {
    if (name.endsWith('.js')) hash.update(name).update(readFileSync(join(folder, name)));
  }
  return hash.digest('hex').slice(0, 8);
}
