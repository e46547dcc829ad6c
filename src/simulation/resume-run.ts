/** Lets scenarios that differ only in their last lines share the events before those. */

import { ensembleOfFork } from '../ensemble/ensemble.ts';
import { forkWorld } from '../kernel/world.ts';
import type { Run } from './run-scenario.ts';

/**
 * Returns `run` at the moment that `played` has reached, and leaves `played` as it is. The two must have the same
 * settings, and the same lines up to the one after the last that has begun.
 */
export function resumeRun(run: Run, played: Run): Run {
  const { world } = played.ensemble;
  const config = { ...world.config, driver: run.ensemble.world.config.driver };
  const ensemble = ensembleOfFork(played.ensemble, forkWorld({ ...world, config }));
  return { ...run, ensemble, monitor: run.monitor.resume(played.monitor) };
}
