/** Hashes a hunt's run in a checkout of any version. The build makes the kernel report each event here. */

import type { EventRecord } from '../../src/kernel/world.ts';
import { addToRunHash, runHashText } from '../../src/search/effect/run-hash.ts';

const hash = { lo: 0, hi: 0 };

/** @public Only the edited kernel imports it. */
export function hashEvent(record: EventRecord): void {
  addToRunHash(hash, record);
}

export function resetRunHash(): void {
  hash.lo = 0;
  hash.hi = 0;
}

export function currentRunHash(): string {
  return runHashText(hash);
}
