/** The warnings of the open run. */
import type { Run } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, forkSimulation, hasEnded } from '../../src/simulation/simulation.ts';
import { listWarnings } from '../../src/simulation/warnings/list-warnings.ts';
import type { RunWarning } from '../../src/simulation/warnings/warning.ts';
import { activeBranch, type Session } from './session.ts';

/** Looking ahead shares the worker with playback, so it must be short. */
const EVENTS_MAX = 20_000;

/** Null if the run's end is too far ahead. */
const atEnd = new WeakMap<Run, readonly RunWarning[] | null>();

/** Playback can pause before the run's end, so a run without clicks shows at once what `zablab run` prints for it. */
export function currentWarnings(session: Session): readonly RunWarning[] {
  const { run, simulation, eventLog } = activeBranch(session);
  if (eventLog.live.takenOver < Infinity) return [];

  const isUntouched = simulation.log.length + simulation.coming.length === 0;
  if (isUntouched && !atEnd.has(run)) {
    const ahead = forkSimulation(simulation);
    advanceSimulation(ahead, { events: EVENTS_MAX });
    atEnd.set(run, hasEnded(ahead) ? listWarnings(run, ahead, true) : null);
  }

  return (isUntouched ? atEnd.get(run) : null) ?? listWarnings(run, simulation, hasEnded(simulation));
}
