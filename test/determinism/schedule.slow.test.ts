// The event loop under its two schedulers. Every coarse run must be a possible schedule of the fine one.

import { expect, test } from 'vitest';
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { playTurns, recordTurns } from '../support/schedule.ts';
import { contentOf, hashOf, openSwarm } from '../support/swarm-world.ts';

const EVENTS = 2500;

test('every coarse run replays as a fine schedule from its event names alone [R21]', () => {
  for (let seed = 1; seed <= 15; seed++) {
    const coarse = openSwarm(seed, { mode: 'coarse' });
    const turns = recordTurns(coarse, EVENTS);
    expect(turns).toHaveLength(EVENTS);
    const fine = openSwarm(seed, { mode: 'fine' });
    playTurns(fine, turns, true);
    expect(hashOf(fine.world), `seed ${seed}`).toBe(hashOf(coarse.world));
    expect(memoryOf(fine), `seed ${seed}`).toEqual(memoryOf(coarse));
  }
});

test('a fine run replays from its own schedule with the original times', () => {
  for (let seed = 31; seed <= 36; seed++) {
    const run = openSwarm(seed, { mode: 'fine' });
    const turns = recordTurns(run, EVENTS);
    const again = openSwarm(seed, { mode: 'fine' });
    playTurns(again, turns, false);
    expect(hashOf(again.world), `seed ${seed}`).toBe(hashOf(run.world));
    expect(memoryOf(again), `seed ${seed}`).toEqual(memoryOf(run));
  }
});

/** Returns the parts without the scheduler's times, which differ between the modes. */
function memoryOf(ensemble: Ensemble): string[] {
  return contentOf(ensemble.world).map((line) => line.replace(/ due \S+ tie \S+:/, ':').replace(/^hot.*/, 'hot'));
}
