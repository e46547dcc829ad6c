// The log of external inputs reproduces a run on its own. If the result differs from the original run, the log shows
// where the difference begins.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { hashText } from '../../src/base/hash.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { parseScenarioOrRecording, findReplayDivergence } from '../../src/simulation/recording-run.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import {
  advanceSimulation,
  NO_MONITOR,
  branchSimulation,
  applyInput,
  openSimulation,
  openWithCheckpoints,
  type RunMonitor,
  type Simulation,
} from '../../src/simulation/simulation.ts';
import { hashOf } from '../support/swarm-world.ts';

const scenario = parseScenario('name: x\nscript: [{ wait: 5s }]\n', 'x.yaml');
const endless = { ...NO_MONITOR, copy: () => endless };

function openPlain(): Simulation<typeof endless> {
  return openWithCheckpoints({ ensemble: openRun(scenario).ensemble, monitor: endless }, 500);
}

function momentsOf({ log }: Pick<Simulation<RunMonitor>, 'log'>): number[] {
  return log.map(({ after }) => after);
}

test('an input timed after the next event is applied before it, and the log reproduces the run', () => {
  const run = openPlain();
  advanceSimulation(run, { events: 400 });
  const { now } = run.ensemble.world;
  applyInput(run, { type: 'kill', node: 2 }, { at: now + 10_000_000 });
  expect(run.ensemble.world.now).toBeLessThan(now + 10_000_000);
  advanceSimulation(run, { events: 1500 });
  const again = openSimulation({ ensemble: openRun(scenario).ensemble, monitor: NO_MONITOR, entries: run.log });
  advanceSimulation(again, { events: run.ensemble.world.events });
  expect(momentsOf(again)).toEqual([400]);
  expect(hashOf(again.ensemble.world)).toBe(hashOf(run.ensemble.world));
});

test('a branch keeps the inputs before its branch point and drops later ones', () => {
  const run = openPlain();
  for (const type of ['kill', 'start', 'kill'] as const) {
    advanceSimulation(run, { events: 300 });
    applyInput(run, { type, node: 0 });
  }
  expect(momentsOf(run)).toEqual([300, 601, 902]);
  expect(momentsOf(branchSimulation(run, 700))).toEqual([300, 601]);
});

test('a recorded session that diverges on replay reports the first shifted input, or else its end', () => {
  const {
    scenario: recorded,
    options,
    session,
  } = parseScenarioOrRecording(readFileSync('test/kept/session.ndjson', 'utf8'), 'session');

  const run = openRun(recorded, options);
  const simulation = openSimulation(run);
  advanceSimulation(simulation);
  const { ensemble } = run;
  const log = simulation.log.map((entry) => ({ ...entry, behind: entry.after }));
  const [first, ...others] = log;
  const end = { ...session!.end!, traceHash: hashText(ensemble.world.hash) };
  expect(findReplayDivergence({ ...session!, end }, { ensemble, log })).toBeNull();
  expect(
    findReplayDivergence({ ...session!, end }, { ensemble, log: [{ ...first!, after: 70, behind: 71 }, ...others] }),
  ).toBe(71);

  expect(findReplayDivergence({ ...session!, end: { ...end, traceHash: '0'.repeat(16) } }, { ensemble, log })).toBe(
    end.events,
  );
});
