// An action that has no effect because of its process's state points to the line that does the job.

import { expect, test } from 'vitest';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { parseLiveLine } from '../../src/simulation/parse-line.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, applyInput, NO_MONITOR, openSimulation } from '../../src/simulation/simulation.ts';
import { describeActionNote } from '../../src/text/narration/ensemble.ts';

const SECOND = 1_000_000;
const STALL = 'stall: { server: s1, thread: SyncThread }';
const UNSTALL = 'unstall: { server: s1, thread: SyncThread }';

const open = (script: string) => openRun(parseScenario(`name: x\nclients: [alice]\nscript: ${script}`, 'x.yaml'));

/** Returns a function that performs a line in a running ensemble, and lets a second pass. */
function startEnsemble() {
  const { ensemble } = open('[{ until: alice is connected }]');
  const simulation = openSimulation({ ensemble, monitor: NO_MONITOR });
  advanceSimulation(simulation, { until: 2 * SECOND });
  return (line: string) => {
    const [note] = applyInput(simulation, parseLiveLine(ensemble, line, 'test'));
    advanceSimulation(simulation, { until: ensemble.world.now + SECOND });
    return { applied: note!.applied, text: describeActionNote(note!, makeNameLookup(ensemble)) };
  };
}

test.each([
  ['resume: s1', 'kill: s1', 'start: s1'],
  ['resume: s1', 'power-loss: s1', 'start: s1'],
  ['pause: s1', 'stop: s1', 'start: s1'],
  [STALL, 'kill: s1', 'start: s1'],
  ['start: s1', 'pause: s1', 'resume: s1'],
  ['stop: s1', 'pause: s1', 'resume: s1'],
  [UNSTALL, 'pause: s1', 'resume: s1'],
  ['resume: s1', STALL, UNSTALL],
  ['start: s1', 'kill: s2', 'restart: s1'],
  ['start: s1', 'stall: { server: s1, thread: SyncThread, for: 2s }', 'restart: s1'],
  ['start: s1', 'remove: s1', 'add: NAME'],
  ['resume: s1', 'remove: s1', 'add: NAME'],
  ['resume: alice', 'kill: alice', 'start: alice'],
  ['open: alice', 'kill: alice', 'start: alice'],
  ['start: alice', 'pause: alice', 'resume: alice'],
  ['start: alice', 'kill: s2', 'kill: alice'],
  ['start: s1', 'isolate: s1', 'heal: all'],
  ['resume: s1', 'partition: [[s1]]', 'heal: all'],
  ['start: s1', 'isolate: s2', 'restart: s1'],
  ['start: alice', 'cut-off: alice', 'heal: all'],
  ['start: alice', 'cut: alice <> s1', 'kill: alice'],
  ['let-back: alice', 'kill: alice', 'start: alice'],
  ['let-back: alice', 'pause: alice', 'resume: alice'],
  ['move: { client: alice, to: s1 }', 'alice: close', 'open: alice'],
])('"%s" after "%s" points to "%s", which works', (line, fault, remedy) => {
  const perform = startEnsemble();
  perform(fault);
  expect(perform(line)).toEqual({ applied: false, text: expect.stringContaining(`use "${remedy}"`) });
  expect(perform(remedy).applied).toBe(true);
});

test.each(['kill: s1', 'pause: s1', STALL])('a second "%s" needs no other verb', (line) => {
  const perform = startEnsemble();
  perform(line);
  expect(perform(line)).toEqual({ applied: false, text: expect.not.stringContaining(', use ') });
});

test("a script's warning names the process that its line left paused", () => {
  const { warnings } = runToEnd(open('[{ until: all serving }, { pause: s2 }, { wait: 1s }, { start: all }]'));
  expect(warnings.map(({ text }) => text)).toContain(
    '"start: all" changed nothing, because s2 is paused. To resume it, use "resume: s2"',
  );
});

test('restarting a client points to kill and start', () => {
  expect(() => open('[{ restart: alice }]')).toThrow('use "kill: alice" and then "start: alice"');
});

test.each([
  ['let-back: s1', 'For example: heal: all'],
  ['let-back: all', 'For example: heal: all'],
  ['mend: all', 'use "heal: all"'],
  ['isolate: s1 > s2', 'For example: cut: s1 > s2'],
])('the refusal of "%s" points to the verb for it', (line, advice) => {
  expect(() => open(`[{ ${line} }]`)).toThrow(advice);
});
