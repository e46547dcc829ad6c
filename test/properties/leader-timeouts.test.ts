// Tests I-TIME with servers whose limits differ from the ones that the checker assumes.

import { expect, test } from 'vitest';
import { withServerSettings } from '../../src/ensemble/server-settings.ts';
import { setClock } from '../../src/kernel/node.ts';
import { makeChecker, observeEvent } from '../../src/properties/checker.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { runText } from '../support/run-text.ts';

function check(script: string, assumed: object): string | undefined {
  const text = `name: test
ensemble: { tickTime: 200ms, syncLimit: 5, initLimit: 10, reconfigEnabled: true }
clients: [{ name: alice, servers: s3 }]
script: [until: all serving, until: alice is connected, wait: 1s, ${script}, wait: 3s]`;

  const run = openRun(parseScenario(text, 'test.yaml'));
  const { ensemble } = run;

  // Only the leader's own limits count.
  Object.assign(ensemble.world.nodes[2]!.program, { specs: [withServerSettings(ensemble.spec, assumed)] });
  const checker = makeChecker(ensemble, { properties: ['I-TIME'] });
  runToEnd(run, () => observeEvent(checker, ensemble));
  return checker.violations[0]?.kind;
}

test.for([
  ['early-drop', 'pause: s1', { syncLimit: 6 }],
  ['early-drop', 'kill: s1, hold: { type: NEWLEADER, to: s1 }, start: s1, wait: 500ms, pause: s1', { initLimit: 11 }],
  ['early-step-down', 'stall: { server: s3, thread: LearnerHandler }', { syncLimit: 8 }],
  ['late-drop', 'stall: { server: s1, thread: SyncThread }, alice: create /a', { syncLimit: 3 }],
] as const)('%s is noticed after "%s", and only with a wrong limit', ([kind, script, assumed]) => {
  expect(check(script, assumed)).toBe(kind);
  expect(check(script, {})).toBeUndefined();
});

test('a fast clock excuses early timeouts, whichever verb has changed it', () => {
  const head = 'clients: [{ name: bob, timeout: 6s }]\ncheck: [I-TIME, I-LEASE]';
  const script = ['until: all serving', 'bob: create -e /a', 'kill: bob', 'wait: 10s', 'pause: s1', 'wait: 15s'];
  const { result, notes } = runText(head, script, {}, ({ world }) => {
    if (world.events === 1) setClock(world, 2, 200);
  });

  expect(notes.map(({ type }) => type)).toEqual(expect.arrayContaining(['session-expired', 'handler-closed']));
  expect(result.violation).toBeNull();
});
