// The actions of a recorded client keep their times, even in a run that differs from the recorded one.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseRecording, type RecordedRun } from '../../src/simulation/recording-file.ts';
import { runArgumentsFromRecording } from '../../src/simulation/recording-run.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { nodeAt } from '../../src/zookeeper/server/tree/data-tree.ts';

const recorded = parseRecording(readFileSync('test/kept/session.ndjson', 'utf8'), 'session');

/** Returns the time at which the replay creates the node, or null if the node does not exist at the end. */
function createdAt(session: RecordedRun, path: string): number | null {
  const { scenario, options } = runArgumentsFromRecording(session, 'session');
  const run = openRun(scenario, options);
  runToEnd(run);
  const { world, servers } = run.ensemble;
  return (servers[0] && nodeAt(world.parts, servers[0].refs, path)?.ctime) ?? null;
}

test('a replayed input arrives at its recorded time, regardless of the recorded event count', () => {
  const at = (recorded.inputs.find(({ action }) => JSON.stringify(action).includes('"create"'))?.at ?? 0) / 1000;
  for (const more of [-300, 300]) {
    const inputs = recorded.inputs.map((input) => ({ ...input, after: input.after + more }));
    const created = createdAt({ ...recorded, inputs }, '/jobs');
    expect(created).toBeGreaterThanOrEqual(Math.floor(at));
    expect(created).toBeLessThan(at + 10);
  }
});

test('replayed client data waits for a connection that opens more slowly than recorded', () => {
  const inputs = recorded.inputs.slice(0, 3).map((input, i) => ({ ...input, at: (recorded.inputs[0]?.at ?? 0) + i }));
  expect(createdAt({ ...recorded, inputs }, '/jobs')).not.toBeNull();
});
