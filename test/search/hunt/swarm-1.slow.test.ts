import { test } from 'vitest';
import { expectRandomRunsHold } from './swarm.ts';

test(
  'with random faults and seeds from 1, `fixed` violates no invariant, and the faults and sync modes occur',
  { tags: ['release'] },
  () => {
    expectRandomRunsHold(1, 400);
  },
);
