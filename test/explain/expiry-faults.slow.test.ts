// An application's story never tells an expiry without the fault behind it.

import { expect, test } from 'vitest';
import { explainViolation } from '../../src/explain/explain-violation.ts';
import { earliestViolation, runToCompletion } from '../../src/explain/run-in-slices.ts';
import { stepPosition, type StepCandidate } from '../../src/explain/steps/candidate.ts';
import { gatherEvidence } from '../../src/explain/steps/evidence.ts';
import { withExpiryFaults } from '../../src/explain/steps/expiry-faults.ts';
import { describeFaults } from '../../src/explain/steps/fault-steps.ts';
import { makeRunHistory, notesOfType, recordLatestEvent } from '../../src/explain/steps/history.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { runProgram } from '../programs/run-program.ts';

const SOURCE = `export async function owner(zk) { await zk.create('/me', '', { ephemeral: true }); await zk.sleep(1e6); }
  export async function app(zk) {
    await zk.sleep(2000);
    for (;;) { zk.assert(await zk.exists('/me'), 'gone'); await zk.sleep(500); }
  }`;
const CLIENTS = ['owner', 'app'].map((name) => ({ name, run: name, timeout: '4s' }));

/** Adds three faults that have no part in the expiry. */
function evidenceAfter(fault: object) {
  const script = [
    { wait: '2s' },
    { pause: 'owner' },
    { resume: 'owner' },
    { wait: '1s' },
    fault,
    { wait: '1ms' },
    { cut: 'owner <> app' },
    { kill: 'follower' },
    { wait: '10s' },
  ];
  return evidenceOf(script);
}

function stepAt(position: Parameters<typeof stepPosition>[0]): StepCandidate {
  return { ...stepPosition(position), kind: 'fault', weight: 0, title: '', sentences: [] };
}

function evidenceOf(script: object[]) {
  const run = openRun(runProgram(SOURCE, { ensemble: { servers: 5 }, clients: CLIENTS, script }).run.scenario, {
    traced: true,
  });
  const history = makeRunHistory(run.mutations);
  const violation = earliestViolation(runToEnd(run, (ensemble) => recordLatestEvent(history, ensemble)))!;
  const { ghost } = run.monitor.checker.state;
  const { ensemble } = run;
  return gatherEvidence({ violation, history, ensemble, ghost, needed: [], unneeded: [], scriptLines: new Map() });
}

test.for([
  [{ kill: 'owner' }, /at 3\.000 s \(owner is killed\)/],
  [{ pause: 'owner' }, /at 3\.000 s \(owner is paused\)/],
  [{ 'cut-off': 'owner' }, /at 3\.000 s \(owner is cut off/],
  [{ cut: 'owner > all' }, /at 3\.000 s \(.* from owner/],
  [{ expire: 'owner' }, /fault forced the session to expire/],
] as const)('an expiry names its fault, unless that has a step: %j', ([fault, words]) => {
  const evidence = evidenceAfter(fault);
  const owner = evidence.ensemble.clients[0]!.node;
  const expiry = stepAt({ ...notesOfType(evidence.history, 'session-expired')[0]!, node: owner });

  expect(withExpiryFaults(evidence, [expiry])[0]?.sentences).toEqual([expect.stringMatching(words)]);

  const all = [...describeFaults(evidence).map(stepAt), expiry];
  expect(withExpiryFaults(evidence, all)).toEqual(all);
});

test("an expiry names the fault that held up the heartbeats, and not a later one on the session's process", () => {
  const script = [{ wait: '2s' }, { 'cut-off': 'owner' }, { wait: '3900ms' }, { kill: 'owner' }, { wait: '10s' }];
  const evidence = evidenceOf(script);
  const expiry = stepAt({
    ...notesOfType(evidence.history, 'session-expired')[0]!,
    node: evidence.ensemble.clients[0]!.node,
  });
  expect(withExpiryFaults(evidence, [expiry])[0]?.sentences).toEqual([expect.stringContaining('owner is cut off')]);
});

test('a story names the fault behind its expiry, although later faults crowd it out', () => {
  const noise = [{ cut: 'owner <> app' }, { wait: '100ms' }, { mend: 'owner <> app' }, { wait: '100ms' }];
  const script = [{ wait: '2s' }, { kill: 'owner' }, ...Array.from({ length: 5 }, () => noise).flat(), { wait: '10s' }];
  const { run, result } = runProgram(SOURCE, { clients: CLIENTS, script });
  const { steps } = runToCompletion(explainViolation(run.scenario, {}, earliestViolation(result)!));
  expect(steps.find(({ title }) => title.includes('expires'))?.text).toContain('(owner is killed)');
});
