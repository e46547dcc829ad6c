// Runs the scenarios that restate ZooKeeper's own tests, and checks them against tried.json and the manual's figures.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { zablab } from '../support/command-line.ts';

const FOLDER = 'test/upstream/scenarios';

const triedFile = z.record(
  z.string().regex(/^\w+Test\.\w+$/),
  z.union([
    z.strictObject({ status: z.enum(['whole', 'partial']) }),
    z.strictObject({ status: z.literal('not expressed'), why: z.string().min(1) }),
  ]),
);
const tried = Object.entries(triedFile.parse(JSON.parse(readFileSync('test/upstream/tried.json', 'utf8'))));
const restated = tried.filter(([, { status }]) => status !== 'not expressed');

function play(name: string, options: RunOptions = {}) {
  const scenario = parseScenario(readFileSync(`${FOLDER}/${name}.yaml`, 'utf8'), name);
  const { ok, warnings, expectations } = runToEnd(openRun(scenario, options));
  return { about: scenario.document.about, ok, warnings, unmet: expectations.filter((each) => !each.ok) };
}

test.each(restated)('the model agrees with %s', (name, { status }) => {
  const about = status === 'whole' ? `Restates ${name}.` : expect.stringContaining(`Restates ${name} in part. `);
  // This one gives a server another list of members on purpose.
  const warnings = name.endsWith('.testLeaderOutOfView') ? [expect.objectContaining({ kind: 'members' })] : [];
  expect(play(name)).toEqual({ about, ok: true, warnings, unmet: [] });
});

test.each([
  'DIFFSyncTest.testTxnLoss_FailToPersistAndCommitTxns',
  'Zab1_0Test.testNormalFollowerRunWithDiff',
  'Zab1_0Test.testNormalFollowerRun_ProcessCommitInSyncAfterAckNewLeader',
])('%s fails on 3.8.0, which lacks the fix that it tests', (name) => {
  expect(play(name, { preset: '3.8.0' }).unmet).not.toEqual([]);
});

/**
 * The tests that came with the fix of a cataloged bug, by issue. testOnlyUpgradeSessionOnce is about another part of
 * its fix.
 */
const REGRESSION_TESTS = Object.entries({
  'DIFFSyncConsistencyTest.testInconsistentDueToUncommittedLog': 3911,
  'DIFFSyncTest.testLeaderShutdown_AckProposalBeforeAckNewLeader': 4685,
  'DIFFSyncTest.testTxnLoss_FailToPersistAndCommitTxns': 4646,
  'EphemeralNodeDeletionTest.testEphemeralNodeDeletion': 2355,
  'EpochWriteFailureTest.testAcceptedEpochWriteFailure': 2307,
  'FLEPredicateTest.testPredicate': 1419,
  'FLETest.testJoin': 975,
  'FollowerResyncConcurrencyTest.testFollowerWatcherResync': 1412,
  'FollowerResyncConcurrencyTest.testLaggingFollowerResyncsUnderNewEpoch': 1319,
  'FollowerResyncConcurrencyTest.testResyncBySnapThenDiffAfterFollowerCrashes': 962,
  'QuorumPeerMainTest.testDiffSyncAfterSnap': 3642,
  'QuorumPeerMainTest.testEarlyLeaderAbandonment': 335,
  'QuorumPeerMainTest.testFailedTxnAsPartOfQuorumLoss': 2845,
  'QuorumPeerMainTest.testHighestZxidJoinLate': 1154,
  'QuorumSyncTest.testStaleDiffSync': 4925,
  'ReadOnlyModeTest.testGlobalSessionInRO': 3863,
  'Zab1_0Test.testLastAcceptedEpoch': 1343,
  'Zab1_0Test.testNormalFollowerRun': 1282,
  'Zab1_0Test.testNormalFollowerRunWithDiff': 1367,
  'Zab1_0Test.testNormalFollowerRun_ProcessCommitInSyncAfterAckNewLeader': 4394,
  'ZxidRolloverTest.testMultipleRollover': 1277,
  'ZxidRolloverTest.testRolloverThenFollowerRestart': 1277,
  'ZxidRolloverTest.testRolloverThenLeaderRestart': 1277,
  'ZxidRolloverTest.testRolloverThenRestart': 1277,
  'ZxidRolloverTest.testSimpleRolloverFollower': 1277,
});

test("a regression test fails with its bug, or says that it doesn't reach it", () => {
  const results = REGRESSION_TESTS.map(([name, issue]) => {
    const bug = `ZOOKEEPER-${issue}`;
    // One of master's bugs changes the same decision as this one, so it takes a release that has it.
    const { ok, about } = play(name, issue === 3863 ? { preset: '3.6.1' } : { mutations: [bug] });
    return { name, ok, admits: new RegExp(`doesn't reach .*${bug}`).test(about ?? '') };
  });
  expect(results.filter(({ ok, admits }) => ok !== admits)).toEqual([]);
  const failing = results.filter(({ ok }) => !ok);
  expect(readFileSync('docs/fidelity.md', 'utf8')).toContain(
    `Of the ${results.length} that came with the fix of a cataloged bug, ${failing.length} fail`,
  );
});

test('every scenario is on the list', () => {
  expect(readdirSync(FOLDER).toSorted()).toEqual(restated.map(([name]) => `${name}.yaml`).toSorted());
});

test("the manual gives the list's figures", () => {
  const count = (wanted: string): number => tried.filter(([, { status }]) => status === wanted).length;
  expect(readFileSync('docs/fidelity.md', 'utf8')).toContain(
    `| ${[tried.length, count('whole'), count('partial'), count('not expressed')].join(' | ')} | 0 |`,
  );
});

test('fixed misses a repeated check of testGlobalSessionInRO, which is reported once', async () => {
  const { out } = await zablab([
    'run',
    `${FOLDER}/ReadOnlyModeTest.testGlobalSessionInRO.yaml`,
    '--preset',
    'fixed',
    '--quiet',
  ]);
  expect(out.match(/^✗ .*/gm)).toEqual([expect.stringMatching(/, \d+ times\)$/)]);
});
