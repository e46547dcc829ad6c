// A bug is blamed only if it's the cause, and its fix must help.

import { expect, test } from 'vitest';
import { readBuiltInScenario } from '../../src/cli/io/scenario-input.ts';
import { runJson } from '../../src/cli/run/run-json.ts';
import { findCausingBugs } from '../../src/explain/blamed-bugs.ts';
import { findCauses, fixBugs } from '../../src/explain/divergence/fix.ts';
import { earliestViolation, runToCompletion } from '../../src/explain/run-in-slices.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { syncChoiceText } from '../../web/text/sync.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch } from '../../web/worker/session.ts';
import { zablab } from '../support/command-line.ts';
import { LONE_LEADER } from '../support/lone-leader.ts';

const TOO_SOON = `timing: simple
clients: [alice, bob]
script:
  - until: all serving
  - until: bob is connected
  - alice: create /a 1
  - check: /a exists on all
`;

const PROMOTION = `name: An observer replaces a voter during crashes
ensemble: { servers: 3, observers: 1, reconfigEnabled: true, skipACL: true }
clients:
  - { name: alice, servers: s3 }
script:
  - until: all serving
  - alice: create /a
  - wait: 10ms
  - kill: s4
  - pause: s1
  - alice: create /b
  - alice: reconfig -remove 2 -add server.4=s4:2888:3888;2181
    async: true
  - wait: 100ms
  - kill: [s1, s2, s3]
  - start: [s2, s3, s4]
  - until: UPTODATE from s3 to s4 in flight
  - wait: 50ms
  - kill: [s2, s3]
  - start: s1
  - wait: 10s
`;

const parse = (text: string) => parseScenario(text, 'test.yaml');
const violationOf = (text: string, options: RunOptions) => earliestViolation(runToEnd(openRun(parse(text), options)));

test("a check that comes too soon isn't blamed on a bug that shifts its timing", async () => {
  const run = (...args: string[]) => zablab(['run', '-', ...args], { stdin: TOO_SOON });

  expect((await run('--preset', '3.9.5')).out).toContain('Line 7 also fails without any bug, with seed 3.');
  expect(runJson.parse(JSON.parse((await run('--preset', '3.9.5', '--json')).out)).failedLine?.bugs).toEqual([]);
  expect((await run('--seed', '3', '--quiet')).code).toBe(1);
});

test.for([
  ['{ alice: set /a 2, expect: version = 0 }', false],
  ['alice: set /a 2, check: /a has version 0', true],
] as const)(
  'a bug keeps its blame although "%s" can also lose a race',
  { tags: ['release'] },
  async ([lines, isSameFailure]) => {
    // A request right after `until: new leader` would wait for a working server, and so avoid the race.
    const stdin = `clients: [alice]
script: [until: all serving, alice: create /a, wait: 10ms, set-counter: { path: /a, version: -2 }, wait: 10ms,
  kill: leader, until: new leader, wait: 1ms, ${lines}]`;
    const { out } = await zablab(['explain', '-', '--preset', '3.9.5', '--seed', '3'], { stdin });

    expect(out).toContain('ZOOKEEPER-4743');
    expect(out).not.toContain('session 0x0');
    expect(out.includes('without any bug')).toBe(isSameFailure);
  },
);

test("a violation that needs no bug with another seed isn't blamed on one", () => {
  const text = `clients: [{ name: alice, servers: s3 }]
script: [until: all serving, wait: 40s, alice: create /a, power-loss: all, wipe: s3, start: [s1, s3], wait: 2s]`;
  const options = { mutations: ['first-snapshot-not-fsynced'], seed: '12' };
  const violation = violationOf(text, options)!;

  expect(violation.property).toBe('I-LOSS');
  expect(violationOf(text, { seed: options.seed })).toBeNull();
  expect(runToCompletion(findCausingBugs(parse(text), options, violation))).toEqual([]);
});

test('a real race keeps its blame', () => {
  const text = readBuiltInScenario('bugs/zookeeper-3598');
  const options = { preset: '3.9.5', mutations: [] };
  expect(runToCompletion(findCausingBugs(parse(text), options, violationOf(text, options)!))).toEqual([
    'ZOOKEEPER-3598',
  ]);
});

test.for(['3.5.9', '3.8.0'])(
  '%s blames the bug that no upgrade fixes, and its fix keeps the write',
  { tags: ['release'] },
  (preset) => {
    const causes = runToCompletion(findCauses(parse(PROMOTION), { preset }, violationOf(PROMOTION, { preset })!));

    expect(causes[0]).toEqual(['promoted-observer-skips-log']);
    expect(violationOf(PROMOTION, fixBugs(parse(PROMOTION), { preset }, causes.flat()).options)?.property).not.toBe(
      'I-LOSS',
    );
  },
);

test.for(['ZOOKEEPER-4394', 'ZOOKEEPER-4685', 'ZOOKEEPER-3023'])("%s doesn't undo the observer's fix", (bug) => {
  expect(violationOf(PROMOTION, { mutations: [bug] })?.property).not.toBe('I-LOSS');
});

test('explain says so if its fix only gets the run as far as another bug', async () => {
  const { out } = await zablab(['explain', '-', '--preset', '3.8.0'], { stdin: PROMOTION });
  expect(out).toContain("That fix alone isn't enough");
});

test("a refused read isn't explained as a write", async () => {
  const { out } = await zablab(['explain', '-'], { stdin: LONE_LEADER });
  expect(out.replaceAll(/\s+/g, ' ')).toContain('Only the preset "fixed" refuses such a read, and releases answer it');
});

test("the network isn't blamed for a quorum that a pending configuration lacks", async () => {
  const members = [3, 4, 5].map((sid) => `server.${sid}=s${sid}:2888:3888;2181`).join(',');
  const stdin = `ensemble: { reconfigEnabled: true, skipACL: true }
clients: [{ name: alice, servers: s3, timeout: 40s }]
script: [until: all serving, add: [s4, s5], until: all serving, kill: [s4, s5], wait: 30s,
  { alice: "reconfig -members ${members}", async: true }, wait: 40s]
expect: [leader elected]`;
  const { code, out } = await zablab(['run', '-', '--bug', 'reconfig-unasked'], { stdin });
  expect([code, out]).toEqual([1, expect.not.stringContaining('The network kept')]);
});

test('a SNAP says so if releases send a TRUNC instead', async () => {
  const story = async (...args: string[]) =>
    (await zablab(['run', 'sync/sync-17-across-epochs', '--level', 'story', ...args])).out;

  expect(await story()).toContain('s2 with a SNAP (a full snapshot), where releases send a TRUNC');
  expect(await story('--bug', 'truncation-across-epochs')).toContain('s2 with a TRUNC');
});

test('a SNAP says so if releases send a DIFF instead, in the terminal and in Story', async () => {
  // s3 misses an election, and more writes than the leader keeps in memory.
  const text = `name: away
ensemble: { commitLogCount: 5 }
clients: [{ name: alice, servers: s2, timeout: 40s }]
script: [until: all serving, alice: create /a, until: all has synced 1.2, kill: s3, until: s2 is leader, until: alice is connected,
  { repeat: 8, do: [alice: set /a x] }, start: s3, until: all serving]`;

  const story = async (...args: string[]) =>
    (await zablab(['run', '-', '--level', 'story', ...args], { stdin: text })).out;

  expect(await story()).toContain('s3 with a SNAP (a full snapshot), where releases send a DIFF\n');
  expect(await story('--preset', '3.9.5')).toMatch(/s3 with a DIFF \(\d+ transactions\)\n/);
  expect(await story('--preset', '3.4.14')).toContain('s3 with a SNAP (a full snapshot)\n');

  const session = openSession({ text, file: 'away.yaml' });
  moveTo(session, { end: true });
  expect(syncChoiceText(activeBranch(session).eventLog.live.syncs.at(-1)!)).toMatch(/^Releases send DIFF here/);
});
