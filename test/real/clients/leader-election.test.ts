// An example for your own tests: an application's leader election survives the crash of the leading server. The
// application uses node-zookeeper-client. Outside this repository, import it like this: import { startEnsemble, type
// RunningEnsemble } from 'zablab/gateway';

import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunningEnsemble } from '../../../src/gateway/library-types.d.ts';
import { startEnsemble } from '../../../src/gateway/library.ts';
import { Candidate } from './candidate.ts';

let ensemble: RunningEnsemble;

beforeAll(async () => {
  ensemble = await startEnsemble({ servers: 3 });
});

afterAll(() => ensemble.stop());

test('the elected candidate leads again after a server failover, and another takes over when it stops', async () => {
  const changes: string[] = [];
  const candidateOf = (name: string): Candidate =>
    new Candidate(ensemble.connectString, '/election', (isLeader) =>
      changes.push(`${name} ${isLeader ? 'leads' : 'steps down'}`),
    );

  const waitForEvent = async (...wanted: string[]): Promise<void> => {
    await expect.poll(() => changes, { timeout: 20_000 }).toEqual(wanted);
  };

  const alice = candidateOf('alice');
  alice.start();
  await waitForEvent('alice leads');
  const bob = candidateOf('bob');
  bob.start();

  // Alice must not lead while she is disconnected. Her session outlives the election, so she leads again afterwards.
  const dead = ensemble.crash('leader');
  await waitForEvent('alice leads', 'alice steps down', 'alice leads');
  expect(ensemble.leader()).not.toBe(dead);

  alice.stop();
  await waitForEvent('alice leads', 'alice steps down', 'alice leads', 'alice steps down', 'bob leads');
  bob.stop();

  ensemble.restart(dead);
  await ensemble.untilServing();
});
