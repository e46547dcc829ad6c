// Scenarios that a real server can't be taken through. `confirm` says so before it starts a Java process.

import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readBuiltInScenario } from '../../src/cli/io/scenario-input.ts';
import { MUTATIONS } from '../../src/mutations/catalog.ts';
import { confirmOnRealServer } from '../../src/real-server/confirm.ts';
import { withRelaxedTiming } from '../../src/real-server/scenario-variants.ts';
import { simulateBaseline } from '../../src/real-server/simulated-run.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { expectTexts, refusalOf } from '../support/messages.ts';

const FOUR_WRITES = '{ c1: create /a, async: true }, '.repeat(4);
/** A hunt's counterexample, with a second bug that it doesn't need. */
const SPEC_ONLY = `name: x
seed: 1
mutations: [watch-not-rearmed, purge-before-snapshot-synced]
mode: coarse
ensemble: { snapCount: 2, purgeInterval: 150ms, localSessionsEnabled: true }
clients: [c1]
script: [until: c1 is connected, ${FOUR_WRITES} wait: 600ms, ${FOUR_WRITES}]
expect: [violates: I-SPEC]
`;

async function refusal(name: string, real: string, scenario = readBuiltInScenario(name)): Promise<string> {
  const started: string[] = [];
  const message = await refusalOf(() =>
    confirmOnRealServer({
      scenario,
      file: name,
      real,
      classPath: 'nowhere.jar',
      findRelease: () => Promise.reject(new Error('a refused scenario needs no Java')),
      options: {},
      hasControls: false,
      keepIn: null,
      log: () => undefined,
      onPart: (part) => started.push(part),
      signal: new AbortController().signal,
    }),
  );
  expect(started).toEqual(['model']);
  return message.replace(/:\d+:\d+:/, ':');
}

test("confirm refuses what it can't force, with the reason", async () => {
  const byRole = 'name: x\nscript:\n  - until: all serving\n  - clock: { server: leader, speed: 200% }\n';
  await expectTexts('cli/confirm-place.txt', {
    's1 is real, and the bug needs s3': await refusal('bugs/zookeeper-2623', 's1'),
    'with s1, the bug violates another invariant': await refusal('bugs/zookeeper-4646', 's1'),
    'a standalone server': await refusal('basics/standalone', 's1'),
    'a moment inside a snapshot': await refusal('bugs/child-lost-on-replay', 's1'),
    'a disk operation that fails': await refusal('bugs/epoch-frozen-before-file', 's3'),
    'a bug in the client': await refusal('bugs/watch-not-rearmed', 's1'),
    'the real server is named by its role': await refusal('x.yaml', 's3', byRole),
    'only I-SPEC is violated, by one of two bugs': await refusal('x.yaml', 's1', SPEC_ONLY),
    clicks: await refusal('x.yaml', 's1', 'name: x\nclicks:\n  - { at: 1s, after: 5, kill: s1 }\n'),
  });
});

test('every released bug that violates an invariant has the scenario that a refusal suggests', () => {
  const missing = MUTATIONS.filter(
    ({ id, properties, versions }) =>
      versions !== '' && properties.length > 0 && !existsSync(`scenarios/bugs/${id.toLowerCase()}.yaml`),
  );
  expect(missing.map(({ id }) => id)).toEqual([]);
});

test("a line that can't be forced is left out, with a message, if the violation doesn't need it", () => {
  const text = readBuiltInScenario('bugs/zookeeper-4643').replace(
    '  - kill: s1\n',
    '  - stall: { server: s1, thread: SnapshotThread }\n$&',
  );

  const said: string[] = [];
  const { run } = simulateBaseline(parseScenario(text, 'x.yaml'), {}, 's1', (line) => said.push(line));
  expect(said).toEqual([expect.stringMatching(/SnapshotThread.*left out/)]);
  expect(run.scenario.lines.map(({ verb }) => verb)).not.toContain('stall');
});

test("the control run has no stalls of the real server, and doesn't hurry from one timed line to the next", () => {
  const lines = [
    '{ stall: { server: s1, thread: SyncThread }, at: 1s }',
    '{ kill: s2, at: 1002ms }',
    '{ kill: s3, at: 1002ms }',
  ];

  const scenario = parseScenario(`name: x\nuntil: 2s\nscript: [${lines.join(', ')}]\n`, 'x.yaml');
  const control = parseScenario(withRelaxedTiming(scenario, 's1'), 'x.yaml');
  expect(control.lines.map(({ text }) => text)).toEqual([
    'wait: 5s',
    'wait: 2s',
    'wait: 1.002s',
    'kill: s2',
    'kill: s3',
  ]);

  expect(control.document.until).toBeUndefined();
});
