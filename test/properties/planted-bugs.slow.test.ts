// A hunt has no expectations, so it can find a bug only if an invariant sees the harm.

import { expect, test } from 'vitest';
import { readPlantedBugs } from '../../scripts/planted-bugs/planted-bug.ts';
import { importWithPlantedBugs } from '../../scripts/planted-bugs/switchable-build.ts';
import { harmLevelOf } from '../../src/search/hunt/harm-level.ts';
import type * as HuntedScenario from '../support/hunted-scenario.ts';

const entry = new URL('../support/hunted-scenario.ts', import.meta.url);
const { withPlantedBug, runWithHuntedInvariants, huntSeed } = await importWithPlantedBugs<typeof HuntedScenario>(entry);

function violationsWith(id: string, scenario: string) {
  return withPlantedBug(id, () => runWithHuntedInvariants(scenario)).unexpected.flatMap(
    ({ violation }) => violation ?? [],
  );
}

test.for(readPlantedBugs())(
  "$id: its scenario violates one of a hunt's invariants, or its file says why none can see it",
  { tags: ['release'] },
  (bug) => {
    expect(runWithHuntedInvariants(bug.scenario)).toMatchObject({ ok: true, unexpected: [] });
    expect(violationsWith(bug.id, bug.scenario).length > 0).toBe(bug.undetectable === undefined);
  },
);

test.for([
  ['u04', 'I-RULE', 'step-down', 'rule'],
  ['u05', 'I-STUCK', 'locked-out', 'state'],
  ['u16', 'I-WLOST', 'watch', 'client'],
  ['u19', 'I-REF', 'forgotten', 'loss'],
  ['u20', 'I-CAUSE', 'refused', 'outage'],
  ['u22', 'I-REF', 'stale-after-sync', 'client'],
  ['u30', 'I-CAUSE', 'gave-up', 'outage'],
  ['deposed-leader-expires', 'I-REF', 'unasked-close', 'client'],
  ['failed-multi-fires-watch', 'I-REF', 'event', 'client'],
  ['stale-container', 'I-REF', 'deleted', 'loss'],
] as const)('%s violates %s (%s), and its harm is "%s"', ([id, property, kind, harm]) => {
  const violations = readPlantedBugs([id]).flatMap(({ scenario }) => violationsWith(id, scenario));
  expect(violations).toMatchObject([{ property, kind }]);
  expect(violations.map(harmLevelOf)).toEqual([harm]);
});

test.for([
  'cut: s2 > s3',
  'pause: s2',
  'dns: { server: s3, resolves: false }',
  'hold: { type: NOTIFICATION, to: s2, times: 1000 }',
])('a server that is locked out is excused only while "%s" lasts', (fault) => {
  const kindsWith = (line: string) =>
    readPlantedBugs(['u05'])
      .flatMap(({ scenario }) =>
        violationsWith('u05', scenario.replace(/( *- )start: s2\n/, `$&$1${line}\n$1wait: 2min\n`)),
      )
      .map(({ kind }) => kind);
  expect([kindsWith(fault), kindsWith(`{ ${fault}, for: 1s }`)]).toEqual([[], ['locked-out']]);
});

test('the default hunt finds a mistake in error handling, by failing a step', { tags: ['release'] }, () => {
  const find = withPlantedBug('epoch-lock-kept', () => huntSeed(33));
  expect(find).toMatchObject({
    property: 'I-STUCK',
    strategy: 'walks',
    repro: expect.stringMatching(/disk: .*fail: /),
  });
  expect(violationsWith('epoch-lock-kept', find!.repro!.replace(/^expect:[^]*/m, ''))).toMatchObject([
    { property: 'I-STUCK' },
  ]);
});

/** s1 is down until the leader has purged the log file with its last transaction. */
const LAGGING_FOLLOWER = `name: lagging follower
ensemble: { snapCount: 4, commitLogCount: 2, purgeInterval: 1s, snapshotSizePermille: 0 }
clients: [{ name: alice, servers: s3 }]
script: [until: all serving, alice: create /old, wait: 100ms, kill: s1, { repeat: 25, do: [alice: create /n$it] }, wait: 2s, start: s1, wait: 5s]`;

test('a server with an intact disk must not exit over a TRUNC that has nothing to discard', () => {
  expect(runWithHuntedInvariants(LAGGING_FOLLOWER)).toMatchObject({ ok: true, unexpected: [] });
  expect(violationsWith('u25', LAGGING_FOLLOWER)).toMatchObject([
    { kind: 'needless-truncation', operands: { sid: 1, leader: 3 } },
  ]);
});

test('a leader must not drop a follower that acks in time', () => {
  const violations = readPlantedBugs(['u23']).flatMap(({ scenario }) => violationsWith('u23', scenario));
  expect(violations[0]).toMatchObject({ property: 'I-TIME', kind: 'early-ack-timeout' });
});
