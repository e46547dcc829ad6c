// A schedule in a scenario: named events and script lines that run one after another without passing time, after the
// script.

import { expect, test } from 'vitest';
import { hashText } from '../../src/base/hash.ts';
import { serverView } from '../../src/ensemble/views.ts';
import { InputError } from '../../src/scenario/input-error.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type Run } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openWithCheckpoints, checkpointsOf } from '../../src/simulation/simulation.ts';
import { seek } from '../../src/simulation/timeline.ts';
import { expectAnswers, refusalOf } from '../support/messages.ts';

function open(schedule: readonly string[], mode = 'coarse'): Run {
  const head = `name: x\nmode: ${mode}\nclients:\n  - name: alice\n    servers: s1\n`;
  const script = 'script:\n  - until: all serving\n  - until: alice is connected\n';
  return openRun(
    parseScenario(`${head}${script}schedule:\n${schedule.map((entry) => `  - ${entry}\n`).join('')}`, 'x.yaml'),
  );
}

const WRITE = ['alice: create /a x', 's1.ClientReader#1.read OP', 's3.LearnerHandler[1]#1.read REQUEST'];

/** Returns the names of all events that the schedule chose. */
function eventsOf(run: Run): string[] {
  const events: string[] = [];
  runToEnd(run, ({ world }) => {
    const { actor, input, effect } = world.record;
    if (world.choosing) events.push(`${world.nodes[world.record.node]?.name} ${actor} ${input?.type ?? effect?.type}`);
  });
  return events;
}

test('scheduled events run in order with the clock stopped, and then the clock resumes', () => {
  const run = open([...WRITE, 's3.SyncThread#1.synced']);
  const times = new Set<number>();
  let ended = 0;
  const { ok } = runToEnd(run, ({ world }) => {
    if (world.choosing) times.add(world.now);
    else if (times.size > 0) ended += 1;
  });

  expect(ok).toBe(true);
  expect(times.size).toBe(1);

  // The schedule does not include the followers. Their remaining events run afterwards, at their normal times.
  expect(ended).toBeGreaterThan(20);
  expect(
    run.ensemble.servers.map(({ node }) => serverView(run.ensemble, node).lastProcessedZxid % 0x1_0000_0000),
  ).toEqual([2, 2, 2]);
});

test('a schedule entry that cannot happen is skipped [R21]', () => {
  const events = eventsOf(open(WRITE));
  expect(
    eventsOf(open(['s1.SyncThread#1.synced', ...WRITE.flatMap((entry) => [entry, 's9.Nobody.read NOTHING'])])),
  ).toEqual(events);
});

test('a script line in a schedule runs between the events around it', () => {
  const run = open([...WRITE, 'kill: s3', 's1.QuorumPeer.closed']);
  const events = eventsOf(run);
  expect(events.indexOf('s3 driver undefined')).toBeGreaterThan(events.indexOf('s3 thread packet'));
  expect(events.at(-1)).not.toBe('s3 driver undefined');
});

test.for(['fine', 'coarse'])('a run with a schedule supports seeking backward and forward: %s', (mode) => {
  const straight = open(WRITE, mode);
  const { traceHash, events } = runToEnd(straight);
  const run = open(WRITE, mode);
  const simulation = openWithCheckpoints(run, 50);
  advanceSimulation(simulation);
  expect(hashText(simulation.ensemble.world.hash)).toBe(traceHash);
  for (const id of [events - 1, Math.floor(events / 2), events]) {
    expect(seek(checkpointsOf(simulation), id).ensemble.world.events).toBe(id);
  }

  expect(hashText(seek(checkpointsOf(simulation), events).ensemble.world.hash)).toBe(traceHash);
});

test('a schedule rejects entries that are neither events nor valid actions', async () => {
  const answers = [];
  for (const entry of ['until: all serving', '{ alice: ls /, expect: ok }', 'kill: s9', 'jump: s1']) {
    expect(() => open([entry]), entry).toThrow(InputError);
    answers.push({ what: entry, answer: await refusalOf(() => open([entry])) });
  }
  await expectAnswers('scenario/schedule-refused.txt', answers);
});
