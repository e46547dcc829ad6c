import { test } from 'vitest';
import { makeMembershipPlan } from '../../../src/search/strategies/members.ts';
import { expectSwarmHolds } from './swarm.ts';

test(
  '`fixed` violates no invariant when servers join and clients reconfigure the ensemble during crashes',
  { tags: ['release'] },
  () => {
    expectSwarmHolds({
      first: 1,
      last: 320,
      sample: 40,
      planOf: (seed) => makeMembershipPlan(seed),
      events: 2_700_000,
      happens: [
        'add',
        'reconfig',
        'reconfig-committed',
        'kill',
        'start',
        'partition',
        'heal',
        'DIFF',
        'TRUNC',
        'SNAP',
        'withData',
      ],
      leaves: ['I-MUTEX', 'I-RECIPE'],
    });
  },
);
