// Tests I-PREM with servers that claim to have a fix, but don't follow its rule.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { counterOf } from '../../src/base/zxid.ts';
import type { DecisionTable } from '../../src/mutations/mutation.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { FIXED_SYNC } from '../../src/zookeeper/zab/decisions/sync.ts';

const read = (file: string): string => readFileSync(file, 'utf8');
const readPremise = (name: string): string => read(`test/zookeeper/zab/broken-premises/${name}.yaml`);

function findBrokenPremise(text: string, options: RunOptions = {}): string | undefined {
  const { properties } = runToEnd(openRun(parseScenario(text, 'run'), { check: ['I-PREM'], ...options }));
  return properties.find(({ id }) => id === 'I-PREM')!.violation?.kind;
}

/** Gives one source file another value of the rule than all other code gets. */
const misinform = (file: string, rule: string, value: boolean) => (table: DecisionTable) => {
  const get = (): boolean => (new Error('caller').stack!.split('\n')[2]!.includes(file) ? value : !value);
  return { ...table, zab: Object.defineProperty({ ...table.zab }, rule, { get }) };
};

/** The servers have the bug, and only the invariant is told otherwise. */
const claimFix = (rule: string) => misinform('fix-premises.ts', rule, false);

/** Replaces rules in a way that no premise excuses. */
const withRules = (rules: Partial<DecisionTable['zab']>): RunOptions => ({
  adaptDecisions: (table) => ({ ...table, zab: { ...table.zab, ...rules } }),
});

test('a leader whose log has kept an uncommitted write makes a premise false', () => {
  const text = `ensemble: { commitLogCount: 2 }
clients: [{ name: alice, servers: s3 }, { name: bob, servers: s2 }]
script: [until: all serving, alice: create /a, bob: sync /a, isolate: "s3, alice", { alice: create /stray, async: true },
  wait: 50ms, kill: all, heal: all, start: "s1, s2", until: "s1, s2 serving", until: bob is connected, bob: create /b,
  start: s3, until: s3 serving, bob: create /c, wait: 50ms, kill: all, start: "s1, s3", wait: 5s]`;
  expect(findBrokenPremise(text, withRules({ needsSnapshotAfter: () => false }))).toBe('unproven-log');
  expect(findBrokenPremise(text)).toBeUndefined();
});

test('a learner that truncates a committed write makes a premise false', () => {
  const text = `clients: [{ name: alice, servers: s3 }]
script: [until: all serving, kill: s1, alice: create /a, restart: s2, wait: 2s]`;
  const planSync: DecisionTable['zab']['planSync'] = (question) => {
    const plan = FIXED_SYNC.planSync(question);
    return counterOf(plan.zxid) > 1 ? { ...plan, mode: 'TRUNC', zxid: plan.zxid - 1 } : plan;
  };
  expect(findBrokenPremise(text, withRules({ planSync }))).toBe('cut-committed');
  expect(findBrokenPremise(text)).toBeUndefined();
});

const COUNTS_UNINFORMED = { wrapDecisions: misinform('learner-handler.ts', 'nonVoterRejectsShorterLog', true) };

test('a leader that counts an uninformed learner makes a premise false', () => {
  expect(findBrokenPremise(readPremise('uninformed-voter'), COUNTS_UNINFORMED)).toBe('uninformed-quorum');
});

const UNSAVED = read('scenarios/bugs/unsaved-config.yaml').replace(
  '  - partition:',
  '  - alice: create /a\n  - partition:',
);

test.for([
  ['skipped-config', 'skipsPendingConfig', read('scenarios/bugs/pending-config-skipped.yaml')],
  [
    'forgotten-config',
    'skipsPendingConfig',
    `${readPremise('snap-replays-older-reconfig')}mutations: pending-config-skipped`,
  ],
  ['unsaved-config', 'votesWithUnsavedConfig', UNSAVED],
  ['cut-acked', 'cutsWhatWasAcked', read('scenarios/bugs/truncation-of-acked.yaml')],
])('%s is reported only while the fix for %s is on', ([kind, rule, text]) => {
  expect(findBrokenPremise(text!, { wrapDecisions: claimFix(rule!) })).toBe(kind);
  expect(findBrokenPremise(text!)).toBeUndefined();
});

test('a disk that loses fsynced data excuses a false premise', () => {
  const text = readPremise('uninformed-voter').replace('script:\n', '$&  - disk: { server: s1, lying: true }\n');
  expect(findBrokenPremise(text, COUNTS_UNINFORMED)).toBeUndefined();
});

const FORGOTTEN_FSYNC = read('test/zookeeper/zab/unsaved-history/trunc-forgets-fsync.yaml');
/** The last crash would turn the false premise into harm. */
const BEFORE_LAST_CRASH = FORGOTTEN_FSYNC.slice(0, FORGOTTEN_FSYNC.lastIndexOf('  - power-loss: s1\n'));

/** The truncation forgets which files still need an fsync. */
const forgetFsync = (table: DecisionTable): DecisionTable =>
  table.zab.syncsRecoveredLog ? misinform('txn-log.ts', 'syncsRecoveredLog', false)(table) : table;

test.for([
  ['preset: fixed', 'unsaved-history'],
  ['mutations: reconfig-unasked', 'unsaved-history'],
  ['mutations: recovered-log-not-fsynced', undefined],
  ['mutations: ZOOKEEPER-4643', undefined],
  ['mutations: ZOOKEEPER-1090', undefined],
  ['ensemble: { forceSync: false }', undefined],
])('with %s, the ack after a forgotten fsync is reported as %s', ([line, kind]) => {
  expect(findBrokenPremise(`${BEFORE_LAST_CRASH}${line}`, { wrapDecisions: forgetFsync })).toBe(kind);
});

test('an ack of NEWLEADER promises nothing if fsync lies', () => {
  const script =
    "[{ until: all serving }, { kill: s1 }, { alice: 'create /a' }, { start: s1 }, { until: all serving }]";
  expect(findBrokenPremise(`name: lying\nmutations: fsync-lies\nclients: [alice]\nscript: ${script}`)).toBeUndefined();
});
