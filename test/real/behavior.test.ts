// How `confirm` compares behavior, with simulated runs standing in for the real server's.

import { expect, test } from 'vitest';
import { compareBehavior, simulateBehavior } from '../../src/real-server/behavior-comparison.ts';
import type { Behavior, Observation } from '../../src/real-server/behavior.ts';
import { makePacketCodec } from '../../src/real-server/packet-codec.ts';
import { isSettled, reviseVerdict, VERDICT_BY_REASON } from '../../src/real-server/verdict.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { CLIENT_PORT } from '../../src/zookeeper/server/protocol.ts';

function referenceFor(script: string, releaseBugs: readonly string[] = []) {
  const text = `name: x
clients: [{ name: alice, servers: s1 }, { name: bob, servers: s2 }]
script: [until: alice is connected, until: bob is connected, ${script}]`;
  return { run: openRun(parseScenario(text, 'x')), real: 's1', releaseBugs };
}

const WATCHED = referenceFor('alice: create -e /a x, alice: get -w /a, bob: set /a y');
const MODEL = simulateBehavior(WATCHED.run, 's1', []);

function alter(kind: Observation['kind'], value: string | null): [Behavior, string] {
  const observations = new Map(MODEL.observations);
  const last = [...observations.values()].findLast((each) => each.kind === kind)!;
  if (value === null) observations.delete(last.subject);
  else {
    observations.set(last.subject, {
      ...last,
      value,
      ...(value.endsWith('CONNECTIONLOSS') && { error: 'CONNECTIONLOSS' }),
    });
  }
  return [{ ...MODEL, observations }, last.subject];
}

test('runs that differ only in times, zxids, and session IDs agree', () => {
  expect(compareBehavior(WATCHED, simulateBehavior({ ...WATCHED.run, seed: '7' }, 's1', []), Infinity)).toEqual({
    compared: {
      replies: 3,
      repliesFromReal: 2,
      watchEvents: 1,
      expectations: 2,
      trees: ['s1', 's2', 's3'],
      wholeRun: true,
    },
    difference: null,
  });
});

test.for([
  ['reply', 'other', Infinity, 'parted'],
  ['event', null, Infinity, 'parted'],
  ['znode', 'other', Infinity, 'parted'],
  ['expectation', 'not met', Infinity, 'not-forced'],
  ['reply', 'other', 0, 'not-forced'],
  ['reply', 'set /a y → CONNECTIONLOSS', Infinity, 'not-forced'],
] as const)(
  'a %s that becomes %s, in a run that is exact through event %s, gives %s',
  ([kind, value, exactThrough, verdict]) => {
    const [found, subject] = alter(kind, value);
    const { difference } = compareBehavior(WATCHED, found, exactThrough);
    expect(difference).toMatchObject({ kind, subject, real: value });
    expect(VERDICT_BY_REASON[reviseVerdict('like-model', difference?.cause, false)]).toBe(verdict);
  },
);

test("the release's bug is named if it explains the difference", () => {
  const reference = referenceFor('alice: "create /a x world:anyone:w", alice: stat /a', [
    'ZOOKEEPER-4643',
    'ZOOKEEPER-2590',
  ]);
  const { difference } = compareBehavior(
    reference,
    simulateBehavior(reference.run, 's1', reference.releaseBugs),
    Infinity,
  );
  expect(difference).toMatchObject({ model: 'stat /a → NOAUTH', cause: 'release', bugs: ['ZOOKEEPER-2590'] });
});

test('either winner of a race is allowed', () => {
  const race = referenceFor('{ alice: create /a 1, async: true }, bob: create /a 2');
  const causes = ['1', '2', '3', '4', '5'].map(
    (seed) => compareBehavior(race, simulateBehavior({ ...race.run, seed }, 's1', []), Infinity).difference?.cause,
  );
  expect(new Set(causes)).toEqual(new Set([undefined, 'timing']));
});

test('a run that left the schedule is SAME only if everything agrees and no bug was to be shown', () => {
  expect(reviseVerdict('off-schedule', undefined, false)).toBe('like-model');
  expect(reviseVerdict('off-schedule', 'release', false)).toBe('like-preset');
  expect(reviseVerdict('off-schedule', 'timing', false)).toBe('off-schedule');
  expect(reviseVerdict('off-schedule', undefined, true)).toBe('off-schedule');
});

test("the call numbers in a recipe's znodes aren't a difference", () => {
  const locked = referenceFor('alice: create /l, alice: lock /l, alice: ls /l');
  expect(
    compareBehavior(locked, simulateBehavior({ ...locked.run, seed: '7' }, 's1', []), Infinity).difference,
  ).toBeNull();
});

test("a release's bug isn't hidden by a second attempt, unless it hid the scenario's own", () => {
  expect([isSettled('like-preset', false), isSettled('like-preset', true)]).toEqual([true, false]);
});

test.for([
  ['whoami', 'ip: 10.0.0.4', 0],
  ['stat /', 'mtime = 5', 0],
  ['stat /', 'version = 0', 1],
] as const)('%s that expects %s adds %i to the compared expectations', ([command, value, count]) => {
  const reference = referenceFor(`{ alice: ${command}, expect: "${value}" }`);
  const { compared } = compareBehavior(reference, simulateBehavior(reference.run, 's1', []), Infinity);
  expect(compared).toMatchObject({ replies: 1, expectations: 2 + count });
});

test("a read-only server's refusal of a session reaches the client", () => {
  const codec = makePacketCodec({ port: CLIENT_PORT, isOpenedByReal: false, own: { address: '', config: '' } });
  const frame = Buffer.from(['00000010', '00000000', '0000000100000002', 'ffffff89'].join(''), 'hex');
  expect(codec.receive(frame)).toMatchObject([{ type: 'REPLY', error: 'NOTREADONLY' }]);
});
