/** Hash functions for digest ACLs (CFG-62), by their Java names. */

import { sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import type { Hash } from './auth-provider.ts';

const HASHES: ReadonlyMap<string, Hash> = new Map([
  ['SHA1', sha1],
  ['SHA-256', sha256],
  ['SHA-512', sha512],
]);

/** Returns null for an unknown name. */
export function hashNamed(name: string): Hash | null {
  return HASHES.get(name) ?? null;
}
