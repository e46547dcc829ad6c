import { expect, test } from 'vitest';
import { notesOf } from '../../../src/actions/note.ts';
import type { World } from '../../../src/kernel/world.ts';
import { incrementTally, type Tally } from '../../../src/search/hunt/observations.ts';
import { makeHuntPlan } from '../../../src/search/strategies/strategy.ts';
import { IS_SOAK, repeats } from '../../support/sample.ts';
import { expectSwarmHolds, SYNCS } from './swarm.ts';

const FAULTS = [
  'kill',
  'power-loss',
  'isolate',
  'pause',
  'break',
  'stall',
  'delay',
  'quorum',
  'kill-others',
  'damage',
  'pause-client',
];

test('with timed faults, thread priorities, delays, and shared recipes, `fixed` violates no invariant and most requests succeed', () => {
  const [all, acls]: [Tally, Tally] = [new Map(), new Map()];
  const onEvent = ({ record }: World): void => {
    for (const note of notesOf(record)) {
      if (note.type !== 'client-returned') continue;
      incrementTally(all, note.error);
      if (note.operation.op === 'setACL') incrementTally(acls, note.error);
    }
  };

  const exercised = expectSwarmHolds({
    first: 1001,
    last: 1330,
    sample: 40,
    planOf: (seed) => makeHuntPlan('mixed', seed),
    events: 1_400_000,
    happens: [...FAULTS, 'invoke', ...SYNCS],
    leaves: ['I-CFG'],
    onEvent,
  });

  // The other runs permanently lost their quorum.
  expect(exercised.get('I-LIVE')).toBeGreaterThan(repeats(270, 25));
  expect(successOf(all)).toBeGreaterThan(0.75);
  if (IS_SOAK) expect(successOf(acls)).toBeGreaterThan(0.5);
});

/** Share of successful calls. Ignores calls whose reply was lost with the connection; their outcome is unknown. */
function successOf(calls: Tally): number {
  return (calls.get('OK') ?? 0) / [...calls].reduce((sum, [error, n]) => sum + (error === 'CONNECTIONLOSS' ? 0 : n), 0);
}
