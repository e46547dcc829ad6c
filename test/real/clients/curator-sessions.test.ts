// With `curator: true`, a frozen leader costs the same sessions as it does with real Curator and real servers, and both
// replace them.

import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { runExperiment } from '../../../src/library/run-experiment.ts';
import { JVM } from '../../conformance/reference.ts';
import { newFolder } from '../../support/folder.ts';
import { suite } from '../../support/suites.ts';
import { talkWith } from './process.ts';
import { startReference } from './reference.ts';
import { addressOf, leaderOf } from './target.ts';
import { findCurator } from './tools.ts';

// Each is far from the outage's length, so that the machine's speed doesn't decide the result.
const TIMEOUTS = [4000, 4100, 4200, 38_000, 39_000, 40_000];

const SCENARIO = `name: A frozen leader
preset: 3.8.0
timing: realistic
vary: { timeout: [${TIMEOUTS.map((ms) => `${ms}ms`).join(', ')}] }
show: [app expired]
clients: [{ name: app, timeout: $timeout, curator: true }]
script: [until: all serving, move: { client: app, to: leader }, wait: 5s, pause: leader, wait: 80s, { app: ls /, expect: ok }]`;

/** Returns how many sessions expire in the simulation, for each timeout. */
async function predictExpiries(): Promise<unknown[]> {
  const { runs, ok } = await runExperiment(SCENARIO);
  expect(ok).toBe(true);
  return runs.map(({ measurements }) => measurements['app expired']);
}

test('a frozen leader costs only the short sessions in the simulation', async () => {
  expect(await predictExpiries()).toEqual([1, 1, 1, 0, 0, 0]);
});

suite('Curator', findCurator(), (jars) => {
  test('loses and replaces the sessions that the simulation predicts', { tags: ['release'] }, async () => {
    const classes = newFolder();
    execFileSync('javac', [
      ...JVM.map((flag) => `-J${flag}`),
      '-cp',
      jars,
      '-d',
      classes,
      'test/real/clients/java/Sessions.java',
    ]);

    const ensemble = await startReference({}, { config: { initLimit: 10, syncLimit: 5 } });
    const leader = await leaderOf(ensemble);
    const hosts = ensemble.servers.map(addressOf).join();
    const program = talkWith('java', [
      ...JVM,
      '-cp',
      `${jars}:${classes}`,
      'Sessions',
      hosts,
      String(leader.port),
      ...TIMEOUTS.map(String),
    ]);

    try {
      await program.waitForOutput(/ready/, 90_000);
      ensemble.signal(leader.sid, 'SIGSTOP');
      await program.waitForOutput(/done/, 120_000);
    } finally {
      ensemble.signal(leader.sid, 'SIGCONT');
      await program.end();
      await ensemble.stop();
    }

    const predicted = await predictExpiries();
    expect(predicted).toEqual(
      TIMEOUTS.map((ms) => Number(program.transcript().includes(`\n${ms} reads with a new session`))),
    );

    expect(predicted).toEqual(TIMEOUTS.map((ms) => Number(program.transcript().includes(`\n${ms} LOST`))));
  });
});
