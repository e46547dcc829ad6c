// Correct uses of Curator's and kazoo's recipes get no warnings, even under the faults that expose the mistakes.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startEnsemble } from '../../../src/gateway/library.ts';
import { parseScenarioOrRecording } from '../../../src/simulation/recording-run.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../../src/simulation/simulation.ts';
import { makeClientActivityLog, recordClientActivity } from '../../../src/view/client/activity-log.ts';
import { findMistakes } from '../../../src/view/client/mistakes.ts';
import { JVM } from '../../conformance/reference.ts';
import { newFolder } from '../../support/folder.ts';
import { suite } from '../../support/suites.ts';
import { talkWith, type Conversation } from './process.ts';
import { findCurator, findKazoo } from './tools.ts';

const until = (condition: string): object => ({ until: condition, within: '1min' });
const RECONNECT = [until('alice is connecting'), until('alice is connected')];

/** Runs two copies of a program under faults. Each path in `queues` loses the reply to a create. */
async function expectNoWarnings(command: string, args: readonly string[], queues: readonly string[]): Promise<void> {
  const record = join(newFolder(), 'recipes.ndjson');
  const ensemble = await startEnsemble({ apps: ['alice', 'bob'], record, config: { tickTime: 500 } });
  const programs: Conversation[] = [];
  const launch = async (name: string): Promise<Conversation> => {
    const program = talkWith(command, [...args, name, ensemble.apps[name] ?? '']);
    programs.push(program);
    await program.waitForOutput(/ready/, 90_000);
    return program;
  };

  const play = async (...lines: object[]): Promise<void> =>
    expect((await ensemble.script(JSON.stringify(lines))).missed, JSON.stringify(lines[0])).toEqual([]);
  try {
    const [alice] = await Promise.all([launch('alice'), launch('bob')]);
    for (const path of queues) {
      await play({ 'lose-reply': { client: 'alice', op: 'create', path: `${path}/*`, result: 'ok' } }, ...RECONNECT);
    }

    await play({ 'lose-request': { client: 'alice', op: 'create' } }, ...RECONNECT);
    await play(
      { kill: 'leader' },
      until('leader elected'),
      { start: 'all' },
      until('all serving'),
      until('alice is connected'),
      {
        wait: '1s',
      },
    );

    // The restarted program meets the znodes of its earlier session, which then expires.
    await play({ 'cut-off': 'alice' });
    await alice.end();
    await play({ 'let-back': 'alice' });
    await launch('alice');
    await play({ wait: '6s' }, until('bob is connected'), { expire: 'bob' }, { wait: '2s' });
  } finally {
    await ensemble.stop();
    for (const program of programs) await program.end();
  }

  const { scenario, options } = parseScenarioOrRecording(readFileSync(record, 'utf8'), record);
  const ledger = makeClientActivityLog();
  advanceSimulation(openSimulation(openRun(scenario, options), (now) => recordClientActivity(ledger, now)));
  expect(findMistakes(ledger, ledger.sessions.keys())).toEqual([]);
  const lost = ledger.calls.flatMap(({ operation, answer }) =>
    answer === null && 'mode' in operation ? [operation.path] : [],
  );
  expect(queues.filter((path) => !lost.some((each) => each.startsWith(`${path}/`)))).toEqual([]);
  expect(ledger.expiries.length).toBeGreaterThanOrEqual(2);
}

suite('kazoo', findKazoo(), (python) => {
  test("kazoo's recipes get no warnings", { tags: ['release'] }, () =>
    expectNoWarnings(
      python,
      ['test/real/clients/python/recipes.py'],
      ['/lock', '/shared', '/semaphore', '/election', '/party'],
    ),
  );
});

suite('Curator', findCurator(), (jars) => {
  test("Curator's recipes get no warnings", { tags: ['release'] }, () => {
    const classes = newFolder();
    execFileSync('javac', [
      ...JVM.map((flag) => `-J${flag}`),
      '-cp',
      jars,
      '-d',
      classes,
      'test/real/clients/java/Recipes.java',
    ]);
    // The selector comes first, because it's the only recipe that has to survive every earlier fault to create another
    // znode.
    const queues = ['/selector', '/semaphore/leases', '/lock', '/shared', '/latch'];
    return expectNoWarnings('java', [...JVM, '-cp', `${jars}:${classes}`, 'Recipes'], queues);
  });
});
