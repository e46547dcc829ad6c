import { expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { makeTranscriber } from '../../src/simulation/transcript.ts';
import { makeClientActivityLog, recordClientActivity } from '../../src/view/client/activity-log.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { activeBranch } from '../../web/worker/session.ts';
import { zablab } from '../support/command-line.ts';
import { playTo } from '../web/menu-faults.ts';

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
  ]) {
    expect(out).toContain(`  ${line}\n`);
  }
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
      Object.assign(note, {
        result: Object.defineProperty({ ...note.result }, 'data', { get: () => ((described += 1), null) }),
      });
    }
    recordClientActivity(activity, ensemble);
    transcriber.next(ensemble);
  });

  expect([activity.calls.length > 3, described]).toEqual([true, 1]);
});

const runText = async (stdin: string, ...flags: string[]): Promise<string> =>
  (await zablab(['run', '-', ...flags], { stdin })).out.replaceAll(/\s+/g, ' ');

const FAILED_FSYNC = `ensemble: { servers: 1 }
clients: [a]
script: [until: a is connected, disk: { server: s1, fail: fsync }, a: create /b, wait: 3s`;

test('an exit is told with its reason, and the answer names the server until it is started again', async () => {
  const down = await runText(`${FAILED_FSYNC}]`);
  expect(down).toContain("s1 exits because it can't log or process requests");
  expect(down).toContain("Warning: s1 is still down. It exited by itself because it couldn't log or process requests");
  expect(await runText(`${FAILED_FSYNC}, start: s1, until: s1 serving, kill: s1]`)).not.toContain('still down');
});

test('Story has a step for an exit', () => {
  const session = openSession({ text: `${FAILED_FSYNC}]`, file: 't.yaml' });
  playTo(session, 5e6);
  const steps = activeBranch(session).eventLog.live.steps.map(({ facts }) => facts);
  expect(steps).toContainEqual({ kind: 'event', sentence: "s1 exits because it can't log or process requests" });
});

test("Why? says that a server couldn't truncate a write in its snapshot", async () => {
  const out = await runText(`ensemble: { servers: 5 }
clients: [{ name: a, servers: s5 }]
script: [until: all serving, a: create /a, until: all has synced 1.2, kill: s1, wipe: s1, pause: [s2, s3, s4],
  { a: create /b, async: true }, wait: 100ms, kill: [s2, s3, s4, s5], hold: { type: DIFF, to: s2 }, start: [s1, s2, s5],
  until: s1 noted learner-acked-newleader, kill: [s1, s2, s5], start: [s2, s3, s4], until: s4 serving, start: s1, wait: 1s,
  check: s1 serving]`);
  expect(out).toContain("Why? s1 had exited because it couldn't truncate a write that's in its snapshot.");
});

test("a violation's steps show the dropped packet, and that TCP can't drop it", async () => {
  const out = await runText(`clients: [{ name: a, servers: s3 }]
script: [until: a is connected, a: create /a, until: /a exists on all, drop: { type: COMMIT, to: s1 }, a: set /a 2, a: set /a 3]`);
  expect(out).toMatch(/The network drops COMMIT 1\.3 from s3 to s1 .* can't happen on a real TCP connection/);
  expect(out).toContain("Then s1 exits because a COMMIT doesn't match");
});

test('a fault on packets is told with its port, delay, and counts, for each receiver', async () => {
  const out = await runText('script: [delay: { type: PING, to: "s1, s2", port: quorum, by: 5ms, skip: 1, times: 3 }]');
  for (const to of ['s1', 's2']) {
    expect(out).toContain(`delay the next PING to ${to} on the quorum port by 5 ms (after letting 1 through, 3 times)`);
  }
});

test.for([
  ['every: 4s, faults: [partition, pause]', 'wait: 5s', true],
  ['every: 20s, faults: [partition, pause]', 'wait: 1s', false],
  ['every: 4s, faults: [pause, crash]', 'wait: 1s', false],
  ['every: 4s, faults: [partition]', 'wait: 1s, calm: all, pause: leader, wait: 12s', false],
] as const)('chaos gets a warning only if it is too short for any timeout: %s, then %s', ([chaos, rest, isWarned]) => {
  const text = `script: [until: all serving, chaos: { ${chaos} }, ${rest}, calm: all]`;
  const { warnings } = runToEnd(openRun(parseScenario(text, 't.yaml')));
  expect(warnings.some((each) => /each fault lasts only 3s.*"every: 20s"/.test(each.text))).toBe(isWarned);
});
