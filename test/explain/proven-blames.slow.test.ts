// Every fault that a sentence blames for a lost connection is on the recorded chain of that loss, or a replay needs it.

import { expect, test } from 'vitest';
import { traceRowAt, type Trace } from '../../src/ensemble/trace.ts';
import { chainOf } from '../../src/explain/line/cause.ts';
import { examineLine } from '../../src/explain/line/history.ts';
import { replayFailedLine } from '../../src/explain/line/replays.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { timeoutAt } from '../../src/view/causes/evidence.ts';
import {
  makeClientActivityLog,
  recordClientActivity,
  type ClientActivityLog,
} from '../../src/view/client/activity-log.ts';
import { repeats, SEED } from '../support/sample.ts';
import { drawThreeFaults } from './generated-faults.ts';

function finish<T>(steps: Generator<void, T>): T {
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

/** Returns an event and its causes, back to the first timeout. */
function listChain(trace: Trace, event: number): number[] {
  const row = traceRowAt(trace, event);
  if (row === null) return [];
  return row.kind.startsWith('timeout') ? [event] : [event, ...listChain(trace, row.cause)];
}

/** The chain holds the fault itself, or a timeout whose packet it held. */
function isLinked({ trace, memory, connections }: ClientActivityLog, loss: number, fault: number): boolean {
  const departures = [...connections.left.values()].filter(({ event }) => event < loss);
  const chains = [loss, ...departures.slice(-3).map(({ event }) => event)].map((event) => listChain(trace, event));
  const isHolder = (event: number): boolean =>
    timeoutAt(memory, event)?.holders.some((each) => each.event === fault) === true;
  return chains.flat().some((event) => event === fault || isHolder(event));
}

function listUnprovenBlames(text: string): number[] {
  const scenario = parseScenario(text, 'faults.yaml');
  const log = makeClientActivityLog();
  const result = runToEnd(openRun(scenario, { traced: true }), (ensemble) => recordClientActivity(log, ensemble));
  const findings = finish(examineLine(scenario, {}, result.expectations));
  const causes = chainOf(findings?.account.cause ?? null);
  if (findings === null || !causes.some(({ kind }) => kind === 'connection-lost')) return [];

  const unlinked = causes.flatMap(({ blames }) => blames).filter((fault) => !isLinked(log, findings.event, fault));
  if (unlinked.length === 0) return [];

  const { needed } = finish(replayFailedLine(scenario, {}, findings));
  return unlinked.filter((fault) => !needed.some(({ actions }) => actions.some(({ event }) => event === fault)));
}

test.for(Array.from({ length: repeats(500, 12) }, (_, i) => SEED + i))('three faults, seed %i', (seed) => {
  const text = drawThreeFaults(seed);
  expect(listUnprovenBlames(text), text).toEqual([]);
});
