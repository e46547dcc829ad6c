// Tests the example's election in virtual time. Minutes take milliseconds, and the test can stop at any moment. Outside
// this repository, import it like this: import { takeOver } from 'zablab/node';

import { afterEach, expect, test } from 'vitest';
import type { TakenOver } from '../../../src/node/take-over-types.d.ts';
import { takeOver } from '../../../src/node/take-over.ts';
import { Candidate } from './candidate.ts';

let sim: TakenOver;
let leading: Set<string>;

afterEach(() => sim.release());

function open(seed: number): void {
  sim = takeOver({ seed });
  leading = new Set();
}

function candidate(name: string): Candidate {
  return sim.program(name, () => {
    const made = new Candidate(sim.connectString, '/election', (isLeader) => {
      if (isLeader) leading.add(name);
      else leading.delete(name);
    });
    made.start();
    return made;
  });
}

test.for([1, 2, 3, 4])(
  "a stopped candidate doesn't lead again, even with replies in flight (seed %i)",
  async (seed) => {
    open(seed);
    const alice = candidate('alice');
    await sim.until(() => leading.has('alice'));
    const bob = candidate('bob');
    await sim.advance(500);
    sim.crash('leader');
    await sim.until(() => leading.size === 0);
    await sim.until(() => leading.has('alice'));
    alice.stop();
    await sim.until(() => leading.has('bob'));
    bob.stop();
    sim.always('nobody leads who is stopped', () => leading.size === 0);
    await sim.advance(5000);
  },
);

test('the other candidate takes over each time the leader is paused past its session timeout', async () => {
  open(1);
  candidate('alice');
  await sim.until(() => leading.has('alice'));
  candidate('bob');
  for (const name of ['alice', 'bob']) {
    sim.pause(name);
    await sim.advance(10_000);
    sim.resume(name);
    await sim.advance(1000);
    expect([...leading]).toEqual([name === 'alice' ? 'bob' : 'alice']);
  }
});

test.for([2, 5, 11, 14])(
  "a candidate doesn't wait on its own znode after losing the create reply (seed %i)",
  async (seed) => {
    open(seed);
    candidate('alice');
    await sim.advance(4 + (seed % 10));
    sim.crash(`s${1 + (seed % 3)}`);
    await sim.advance(10_000);
    expect([...leading]).toEqual(['alice']);
  },
);
