import { expect, test } from 'vitest';
import { SWARM_FAULTS, drawSwarmConfig, makeSwarmPlan } from '../../../src/search/strategies/swarm.ts';
import { expectSwarmHolds } from './swarm.ts';

test(
  '`fixed` violates no invariant in fine runs with random faults, 3 to 9 voters, and up to 2 observers',
  { tags: ['release'] },
  () => {
    const sizes = new Set<number>();
    expectSwarmHolds({
      first: 501,
      last: 640,
      sample: 40,
      planOf: (seed) => {
        const [voters, observers] = [3 + (Number(seed) % 7), Number(seed) % 3];
        sizes.add(voters + observers);
        return makeSwarmPlan({ ...drawSwarmConfig(seed), mode: 'fine', voters, observers, clients: 3 });
      },
      events: 2_250_000,
      happens: [...SWARM_FAULTS, 'DIFF', 'SNAP', 'withData'],
      leaves: ['I-MUTEX', 'I-RECIPE', 'I-CFG'],
    });
    expect([...sizes].sort((a, b) => a - b)).toEqual([3, 4, 5, 6, 7, 8, 9, 10, 11]);
  },
);
