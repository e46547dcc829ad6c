// One disconnection has three accounts: the plain narration, Story, and the client's history. None may blame what
// didn't happen.

import { expect, test } from 'vitest';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { connectionHistoryUpTo } from '../../src/view/causes/connection-history.ts';
import { causalStep } from '../../src/view/causes/evidence.ts';
import { makeClientActivityLog, recordClientActivity } from '../../src/view/client/activity-log.ts';
import { logEvent, makeEventLog } from '../../src/view/record/event-log.ts';

function play(faults: string, servers = 3) {
  const text = `
name: disconnection
ensemble: { servers: ${servers} }
clients: [{ name: alice, servers: s1, timeout: 10s }]
script: [until: all serving, until: alice is connected, ${faults}, wait: 8s]
`;

  const run = openRun(parseScenario(text, 'disconnection.yaml'), { traced: true });
  const [activity, eventLog] = [makeClientActivityLog(), makeEventLog()];
  const simulation = openSimulation(run, (ensemble) => {
    recordClientActivity(activity, ensemble);
    logEvent(eventLog, ensemble, run.monitor, activity.trace);
  });

  advanceSimulation(simulation);

  const loss = activity.said.find(({ kind }) => kind === 'loss')!;
  const because = (sentence: string): string => sentence.split('because ')[1]!.split(';')[0]!;
  const entry = eventLog.entries.find(({ event }) => event === loss.event)!;
  const { facts } = eventLog.live.steps.find(({ event }) => event === loss.event)!;
  const narration = because(causalStep(entry, makeNameLookup(run.ensemble)).text);
  return { eventLog, accounts: [narration, because(facts.kind === 'event' ? facts.sentence : ''), because(loss.text)] };
}

const SILENCE = 'it heard nothing from s1';
const CLOSE = 's1 closed the connection';

test.for([
  ['pause: alice, wait: 8s, resume: alice', SILENCE, 'the client was paused for too long'],
  ['{ pause: alice, for: 12s }, wait: 5s', SILENCE, 'the client was paused for too long'],
  ['power-loss: s1, wait: 1s, pause: alice, wait: 7s, resume: alice', SILENCE, 's1 lost power'],
  ['pause: alice, wait: 1s, resume: alice, wait: 4s, cut-off: alice', SILENCE, "it's cut off from all servers"],
  ['pause: alice, wait: 1s, resume: alice, wait: 4s, hold: { to: alice }', SILENCE, SILENCE],
  ['hold: { to: alice }, wait: 5s, pause: alice, wait: 50ms, resume: alice', SILENCE, SILENCE],
  ['power-loss: s1', SILENCE, 's1 lost power'],
  ['pause: s1', SILENCE, 's1 is paused'],
  ['cut: alice <> s1', SILENCE, 'a partition separates it from s1'],
  ['expire: alice', CLOSE, 'its session expired'],
  ['kill: s1', CLOSE, 's1 was killed'],
  ['cut: alice > s1, wait: 1s, kill: s1', CLOSE, 's1 was killed'],
  ['cut-off: alice, wait: 6s, kill: leader', SILENCE, "it's cut off from all servers"],
  ['hold: { to: alice }, wait: 6s, cut: alice <> s1', SILENCE, SILENCE],
] as const)(
  "after %s, the narration says what the client saw, and Story agrees with the client's history",
  ([faults, seen, cause]) => {
    expect(play(faults).accounts).toEqual([seen, cause, cause]);
  },
);

test('a follower that has lost its leader drops its clients, also among five servers', () => {
  const { accounts } = play('kill: leader', 5);
  expect(accounts).toEqual([
    CLOSE,
    's1 drops its clients while it has no leader',
    's1 left the quorum after s5 was killed',
  ]);
});

test("a connection that a fault has just reset isn't blamed on its server's shutdown", () => {
  const { connections } = play('kill: leader').eventLog;
  const shutdown = connections.changes.find((change) => change.kind === 'close')!;
  const changes = [{ ...shutdown, why: 'lose-reply' }, shutdown];

  const { closed } = connectionHistoryUpTo({ ...connections, changes }, Infinity);
  expect(closed.get(shutdown.link)!.why).toBe('lose-reply');
});

test("a pause after the server has hung up isn't blamed", () => {
  const { accounts } = play('link: { from: s1, to: alice, latency: 300ms }, kill: s3, wait: 100ms, pause: s1');
  expect(accounts.at(-1)).toBe('s1 left the quorum after s3 was killed');
});

test("a branch remembers the evidence from before its start, and none of its parent's future", () => {
  const { connections } = play('kill: leader').eventLog;
  const [link, { event }] = [...connections.closed].at(-1)!;

  expect(connectionHistoryUpTo(connections, event).closed.has(link)).toBe(true);
  expect(connectionHistoryUpTo(connections, event - 1).closed.has(link)).toBe(false);
  expect(connectionHistoryUpTo(connections, Infinity)).toEqual(connections);
});
