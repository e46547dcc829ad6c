/** Continues a copy of a run, to find out what would happen if its script only waited. */

import { own } from '../base/parts.ts';
import { forkEnsemble, type Ensemble } from '../ensemble/ensemble.ts';
import { NO_MONITOR, openSimulation, type RunMonitor, type Simulation } from './simulation.ts';

/** The work is limited by events instead of real time, so that every machine finds the same. */
export const CONTINUATION_EVENTS_MAX = 40_000;

/** Returns a copy that runs no more script lines, and checks nothing. */
export function openContinuation(from: Ensemble): Simulation<RunMonitor> {
  const later = openSimulation({ ensemble: forkEnsemble(from), monitor: NO_MONITOR });
  const { world } = later.ensemble;
  Object.assign(own(world.parts, world.driver), { dueAt: Infinity, watching: false });
  world.hashed = false;
  return later;
}
