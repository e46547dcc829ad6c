import { test } from 'vitest';
import { expectRandomRunsHold } from './swarm.ts';

test('with random faults and seeds from 401, `fixed` violates no invariant, and the faults and sync modes occur', () => {
  expectRandomRunsHold(401, 800);
});
