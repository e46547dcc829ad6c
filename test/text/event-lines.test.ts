import { expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun, runToEnd } from '../../src/simulation/run-scenario.ts';
import { makeTranscriber } from '../../src/simulation/transcript.ts';
import { makeClientActivityLog, recordClientActivity } from '../../src/view/client/activity-log.ts';
import { zablab } from '../support/command-line.ts';

test('the default narration has one line per event, without bookkeeping or rule IDs', async () => {
  const { out } = await zablab(['run', 'failures/leader-crash']);
  for (const line of [
    's3     is now the leader of epoch 1, after s1, s2, and s3 start with no data',
    's2     wins the election (round 2)',
    's1     follows s2',
    'alice  connects to s3 with a new session (timeout 10 s)',
    's3     commits 1.3 (set /motd), acked by s2 and s3',
    's3     restarts and replays its log through 1.3',
    's2     synchronizes s3 with a DIFF (1 transaction)',
  ])
    expect(out).toContain(`  ${line}\n`);
  expect(out).not.toMatch(/is now LOOKING|SYNC-\d|alice +calls|starts\n/);
});

test('--level detail keeps the bookkeeping and the rule IDs', async () => {
  const { out } = await zablab(['run', 'failures/leader-crash', '--level', 'detail']);
  for (const detail of ['is now LOOKING', '[SYNC-02]', 'calls get /motd']) expect(out).toContain(detail);
});

test("an observer's vote for nobody has no epoch or zxid", async () => {
  const stdin = 'ensemble: { servers: 3, observers: 1 }\nscript: [{ until: all serving }]';
  const { out } = await zablab(['run', '-', '--level', 'detail'], { stdin });
  expect(out).toMatch(/votes for nobody(?! \()/);
  expect(out).not.toContain('nobody (');
});

test('a run that violates an invariant as expected says so instead of OK, and exits with 0', async () => {
  const { code, out } = await zablab(['run', 'bugs/zookeeper-4643']);
  expect(code).toBe(0);
  expect(out).toContain('\nReproduced I-LOSS, as expected.');
  expect(out).not.toContain('\nOK');
});

test("a reply that isn't shown isn't described", () => {
  const script = '[until: a is connected, a: get /, workload: { clients: a, do: get /, rate: 20/s }, wait: 200ms]';
  const run = openRun(parseScenario(`clients: [a]\nscript: ${script}`, 'test.yaml'));
  const transcriber = makeTranscriber(run.monitor.measurements, 'story', makeNameLookup(run.ensemble));
  const activity = makeClientActivityLog();

  let described = 0;
  runToEnd(run, (ensemble) => {
    for (const note of notesOf(ensemble.world.record)) {
      if (note.type !== 'client-returned' || note.result === null) continue;
      Object.assign(note, { result: Object.defineProperty({ ...note.result }, 'data', { get: () => ((described += 1), null) }) });
    }
    recordClientActivity(activity, ensemble);
    transcriber.next(ensemble);
  });
  expect([activity.calls.length > 3, described]).toEqual([true, 1]);
});
