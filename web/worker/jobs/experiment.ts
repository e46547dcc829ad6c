/** The jobs of an experiment's page. They can take minutes, so they keep reporting that they're alive. */
import { parseExperiment, type Experiment } from '../../../src/experiment/experiment.ts';
import { diagnoseOutage, type Diagnosis } from '../../../src/experiment/outages/diagnose.ts';
import { parseOutageMap, type OutageMap } from '../../../src/experiment/outages/map.ts';
import { measureOutage, type OutageOutcome } from '../../../src/experiment/outages/measure.ts';
import type { PlayedOpenings } from '../../../src/experiment/outages/openings.ts';
import { measureRun, type RunOutcome } from '../../../src/experiment/outcome.ts';
import { recordLatencies, type LatencyData } from '../../../src/experiment/plot/latency-data.ts';
import { isMapText } from '../../../src/scenario/header.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { findBlamedBugs } from '../../../src/explain/blamed-bugs.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import type { Jobs } from './jobs.ts';

type Sign = (sign: null) => void;

const FILE = 'scenario';
const EVENTS_PER_SIGN = 10_000;

const openings: PlayedOpenings = new Map();

export function checkExperiment({ text }: Jobs['experiment']['requested'], sign: Sign): Experiment | OutageMap {
  if (isMapText(text)) return parseOutageMap(text, FILE);

  return parseExperiment(text, FILE, {
    open: (scenario) => {
      sign(null);
      return openRun(scenario);
    },
  });
}

export function measureSetting({ text, setting, seed }: Jobs['measure']['requested'], sign: Sign): RunOutcome {
  return measureRun(setting, openRun(parseScenario(text, FILE), { seed }), { onEvent: makeHeartbeat(sign) });
}

export function measureMapRun({ text }: Jobs['outage']['requested'], sign: Sign): OutageOutcome {
  return measureOutage(openRun(parseScenario(text, FILE)), { onEvent: makeHeartbeat(sign), openings }).outcome;
}

export function tryCures({ text, candidates }: Jobs['cures']['requested'], sign: Sign): Diagnosis {
  return diagnoseOutage(openRun(parseScenario(text, FILE), { traced: true }), candidates, makeHeartbeat(sign));
}

export function recordSetting({ text, seed }: Jobs['latencies']['requested'], sign: Sign): LatencyData {
  return recordLatencies(openRun(parseScenario(text, FILE), { seed }), makeHeartbeat(sign));
}

export function blameRun({ text, seed, violation }: Jobs['blame']['requested'], sign: Sign): readonly string[] {
  const work = findBlamedBugs(parseScenario(text, FILE), { seed }, violation);
  let step = work.next();
  for (; step.done !== true; step = work.next()) sign(null);
  return step.value;
}

function makeHeartbeat(sign: Sign): () => void {
  let events = 0;
  return () => {
    if (++events % EVENTS_PER_SIGN === 0) sign(null);
  };
}
