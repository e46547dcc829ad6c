// Hashes the part of a world that decides its possible futures, without times. Two histories that differ only in timing
// have the same key.

import { hashText, makeHash, roll, rollHash } from '../../src/base/hash.ts';
import { hashParts, peek } from '../../src/base/parts.ts';
import type { ThreadPart } from '../../src/kernel/thread-state.ts';
import type { World } from '../../src/kernel/world.ts';

/**
 * Returns 16 hex digits. They cover every part except its times, counters and draws, and in coarse mode the order of
 * runnable threads.
 */
export function stateKey(world: World): string {
  const parts = { lo: 0, hi: 0 };
  hashParts(world.parts, parts);
  rollHash(parts, makeHash());
  for (let i = world.hotHead; i < world.hot.length; i++) {
    const slot = world.hot[i] ?? -1;
    if (slot === -1) continue;

    const { node, id } = peek<ThreadPart>(world.parts, slot);
    roll(parts, node);
    roll(parts, id);
  }

  return hashText(parts);
}
