// Tests I-PREM with servers that claim to have a fix, but don't follow its rule.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { DecisionTable } from '../../src/mutations/mutation.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';

const read = (file: string): string => readFileSync(file, 'utf8');

function findBrokenPremise(text: string, options: RunOptions = {}): string | undefined {
  const { properties } = runToEnd(openRun(parseScenario(text, 'run'), { check: ['I-PREM'], ...options }));
  return properties.find(({ id }) => id === 'I-PREM')!.violation?.kind;
}

/** The servers have the bug, and only the invariant is told otherwise. */
const claimFix = (rule: string) => (table: DecisionTable) => {
  const get = (): boolean => !new Error('caller').stack!.includes('fix-premises.ts');
  return { ...table, zab: Object.defineProperty({ ...table.zab }, rule, { get }) };
};

test.for([
  ['hole-after-purge', 'unproven-log'],
  ['write-during-activation', 'uninformed-quorum'],
  ['uninformed-voter', 'uninformed-quorum'],
  ['trunc-during-activation', 'cut-committed'],
])('as 0.12.0 ran %s, a premise is false: %s', ([name, kind]) => {
  expect(findBrokenPremise(`${read(`test/zookeeper/zab/broken-premises/${name}.yaml`)}traceVersion: 0.12.0`)).toBe(
    kind,
  );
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
    `${read('test/zookeeper/zab/broken-premises/snap-replays-older-reconfig.yaml')}traceVersion: 0.12.0`,
  ],
  ['unsaved-config', 'votesWithUnsavedConfig', UNSAVED],
  ['cut-acked', 'cutsWhatWasAcked', read('scenarios/bugs/truncation-of-acked.yaml')],
])('%s is reported only while the fix for %s is on', ([kind, rule, text]) => {
  expect(findBrokenPremise(text!, { wrapDecisions: claimFix(rule!) })).toBe(kind);
  expect(findBrokenPremise(text!)).toBeUndefined();
});

test('a disk that loses fsynced data excuses a false premise', () => {
  const text = read('test/zookeeper/zab/broken-premises/write-during-activation.yaml');
  expect(
    findBrokenPremise(
      `${text.replace('  - add: s4', '  - disk: { server: s1, lying: true }\n$&')}traceVersion: 0.12.0`,
    ),
  ).toBeUndefined();
});

const LAST_CRASHES = { 'trunc-forgets-fsync': '  - power-loss: s1\n', 'purge-meets-snap': '  - kill: s1, s3\n' };

/** Returns the scenario without its last crashes, which turn the false premise into harm. */
function readUntilCrashes(name: keyof typeof LAST_CRASHES): string {
  const text = read(`test/zookeeper/zab/unsaved-history/${name}.yaml`);
  return `${text.slice(0, text.lastIndexOf(LAST_CRASHES[name]))}traceVersion: 0.13.0\n`;
}

test.for(['trunc-forgets-fsync', 'purge-meets-snap'] as const)(
  'as 0.13.0 ran %s, a learner acks an unsaved history',
  (name) => {
    expect(findBrokenPremise(readUntilCrashes(name))).toBe('unsaved-history');
  },
);

test.for([
  ['mutations: reconfig-unasked', 'unsaved-history'],
  ['mutations: recovered-log-not-fsynced', undefined],
  ['mutations: ZOOKEEPER-4643', undefined],
  ['mutations: ZOOKEEPER-1090', undefined],
  ['ensemble: { forceSync: false }', undefined],
])('with %s, that ack of an unsaved history is reported as %s', ([line, kind]) => {
  expect(findBrokenPremise(`${readUntilCrashes('trunc-forgets-fsync')}${line}`)).toBe(kind);
});

test('an ack of NEWLEADER promises nothing if fsync lies', () => {
  const script =
    "[{ until: all serving }, { kill: s1 }, { alice: 'create /a' }, { start: s1 }, { until: all serving }]";
  expect(findBrokenPremise(`name: lying\nmutations: fsync-lies\nclients: [alice]\nscript: ${script}`)).toBeUndefined();
});
