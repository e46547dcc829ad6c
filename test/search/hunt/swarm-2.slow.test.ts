import { test } from 'vitest';
import { longBecause } from '../../support/long-test.ts';
import { expectRandomRunsHold } from './swarm.ts';

test(
  'with random faults and seeds from 401, `fixed` violates no invariant, and the faults and sync modes occur',
  longBecause('it checks a swarm of random runs'),
  () => {
    expectRandomRunsHold(401, 800);
  },
);
