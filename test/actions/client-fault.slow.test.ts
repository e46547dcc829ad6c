// Faults that affect one simulated client on any server, while the others continue. test/gateway tests them with real
// clients.

import { expect, test } from 'vitest';
import { expireSession } from '../../src/actions/act-on-client.ts';
import { notesOf, type EventNote } from '../../src/actions/note.ts';
import { peek } from '../../src/base/parts.ts';
import { threadId } from '../../src/base/step.ts';
import { serverRefsAt } from '../../src/ensemble/memory.ts';
import { threadRef } from '../../src/kernel/node-index.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { parseLiveLine } from '../../src/simulation/parse-line.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import {
  advanceSimulation,
  applyInput,
  openSimulation,
  NO_MONITOR,
  type RunMonitor,
  type Simulation,
} from '../../src/simulation/simulation.ts';
import { SESSION_TRACKER } from '../../src/zookeeper/server/thread-kinds.ts';
import { nodeAt } from '../../src/zookeeper/server/tree/data-tree.ts';
import { QUORUM_PEER } from '../../src/zookeeper/zab/thread-kinds.ts';
import { expectAnswers, refusalOf } from '../support/messages.ts';

const SECOND = 1_000_000;

interface Connected {
  readonly simulation: Simulation<RunMonitor>;
  readonly notes: EventNote[];
  readonly act: (line: string) => boolean;
  readonly runFor: (us: number) => void;
  readonly stateOf: (client: string) => string;
}

/** Starts two connected clients, each with its own ephemeral node. */
function connected(): Connected {
  const script =
    '  - until: alice is connected\n  - alice: create -e /a\n  - until: bob is connected\n  - bob: create -e /b\n';
  const { ensemble } = openRun(parseScenario(`name: x\nclients: [alice, bob]\nscript:\n${script}`, 'x.yaml'));
  const simulation = openSimulation({ ensemble, monitor: NO_MONITOR });
  const runFor = (us: number): void => void advanceSimulation(simulation, { until: ensemble.world.now + us });
  runFor(5 * SECOND);
  const notes: EventNote[] = [];
  simulation.onEvent = ({ world }) => void notes.push(...notesOf(world.record));
  const stateOf = (client: string): string =>
    peek(ensemble.world.parts, ensemble.clients.find(({ name }) => name === client)?.client ?? -1).state;
  return {
    simulation,
    notes,
    act: (line) => applyInput(simulation, parseLiveLine(ensemble, line, 'test')).some(({ applied }) => applied),
    runFor,
    stateOf,
  };
}

test.each(['alice', '/a'])("expire: %s ends Alice's session immediately and leaves Bob's alone", (who) => {
  const { act, runFor, notes, stateOf } = connected();
  expect(act(`expire: ${who}`)).toBe(true);
  runFor(SECOND / 10);
  expect(notes.filter(({ type }) => type === 'session-expired')).toHaveLength(1);
  expect(notes.flatMap((note) => (note.type === 'session-closed' ? note.deleted : []))).toEqual(['/a', '/a', '/a']);
  runFor(20 * SECOND);
  expect([stateOf('alice'), stateOf('bob')]).toEqual(['CLOSED', 'CONNECTED']);
});

test('when two servers claim to lead, the one with the later epoch expires the session', () => {
  const { act, runFor, notes } = connected();
  act('pause: s3');
  runFor(20 * SECOND);
  act('resume: s3');
  expect(act('expire: bob')).toBe(true);
  runFor(SECOND / 10);
  expect(notes.flatMap((note) => (note.type === 'session-closed' ? note.deleted : []))).toEqual(['/b', '/b']);
});

test("a long cut-off expires only that client's session", () => {
  const { act, runFor, notes, stateOf } = connected();
  expect(act('cut-off: alice')).toBe(true);
  expect(act('cut-off: alice')).toBe(false);
  runFor(30 * SECOND);
  expect(notes.flatMap((note) => (note.type === 'session-closed' ? note.deleted : []))).toEqual(['/a', '/a', '/a']);
  expect([stateOf('alice'), stateOf('bob')]).toEqual(['CLOSED', 'CONNECTED']);
});

test.each(['let-back: alice', 'heal: all'])('%s ends a cut-off, and the session survives', (line) => {
  const { act, runFor, notes, stateOf } = connected();
  act('cut-off: alice');
  runFor(5 * SECOND);
  expect(act(line)).toBe(true);
  runFor(20 * SECOND);
  expect(notes.some(({ type }) => type === 'session-closed')).toBe(false);
  expect(stateOf('alice')).toBe('CONNECTED');
});

test("close drops a client's connection, and the client reconnects with the same session", () => {
  const { act, runFor, notes, stateOf } = connected();
  expect(act('close: alice')).toBe(true);
  runFor(5 * SECOND);
  expect(notes.flatMap((note) => (note.type === 'client-state' ? [note.state] : []))).toEqual([
    'CONNECTING',
    'CONNECTED',
  ]);

  expect(notes.some(({ type }) => type === 'session-closed')).toBe(false);
  expect(stateOf('alice')).toBe('CONNECTED');
});

test('the error for an unknown client lists the known ones', async () => {
  const { act } = connected();
  const answers = [];
  for (const line of ['expire: /c', 'expire: 0x77', 'expire: carol', 'close: 127.0.0.1:5']) {
    answers.push({ what: line, answer: await refusalOf(() => act(line)) });
  }
  await expectAnswers('actions/no-such-client.txt', answers);
});

test('a script fails at the line that names an unknown client', () => {
  const text = 'name: x\nclients: [alice]\nscript:\n  - until: alice is connected\n  - expire: /a\n';
  const { ok, expectations } = runToEnd(openRun(parseScenario(text, 'x.yaml')));
  expect([ok, expectations.find((one) => !one.ok)?.text]).toEqual([false, 'expire: /a']);
});

test('`expire` ends the session even at the first event at which a new leader accepts it', () => {
  const text = 'mode: fine\nclients: [alice]\nscript: [until: all serving, alice: create -e /a, kill: leader]';
  const { ensemble } = openRun(parseScenario(text, 'x.yaml'));
  const { world } = ensemble;
  const simulation = openSimulation({ ensemble, monitor: NO_MONITOR });
  const hasNote = (type: string) => () => notesOf(world.record).some((note) => note.type === type);
  advanceSimulation(simulation, { until: 5 * SECOND, stops: hasNote('node-down') });
  const leader = 1;
  const isTracking = () =>
    threadRef(
      world,
      leader,
      threadId(SESSION_TRACKER, peek(world.parts, serverRefsAt(world, leader).peer).incarnation),
    ) !== null;

  advanceSimulation(simulation, { until: 5 * SECOND, stops: isTracking });
  applyInput(simulation, { type: 'stall', node: leader, kind: QUORUM_PEER, forUs: 10_000, onlyLiving: false });
  while (world.now < 5 * SECOND && expireSession(world, { node: 3 }) !== 'done') {
    advanceSimulation(simulation, { events: 1 });
  }

  advanceSimulation(simulation, { until: 6 * SECOND });
  expect(nodeAt(world.parts, serverRefsAt(world, leader), '/a')).toBeNull();
});
