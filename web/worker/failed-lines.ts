/** Finds the shown branch's failed lines. */
import { lastEventAtOrBefore } from '../../src/ensemble/trace.ts';
import { listFailedLines } from '../../src/explain/line/failure.ts';
import type { ExpectationResult } from '../../src/simulation/outcome.ts';
import { buildRunResult } from '../../src/simulation/result.ts';
import type { Run } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, branchSimulation, checkpointsOf, hasEnded } from '../../src/simulation/simulation.ts';
import { activeBranch, type Branch, type Session } from './session.ts';

/** Looking ahead shares the worker with playback, so it must be short. */
const EVENTS_MAX = 20_000;

/** Null if the run's end was too far ahead. */
const atEnd = new WeakMap<Run, readonly ExpectationResult[] | null>();

/** `expect` is about the scenario as it's written, so it counts only without clicks. Playback can pause before the end, so this looks ahead. */
export function currentFailedLines(session: Session): ExpectationResult[] {
  const branch = activeBranch(session);
  const { run, simulation, eventLog } = branch;
  if (eventLog.live.takenOver < Infinity) return [];
  const { decided, scriptDone } = simulation.monitor.outcome;
  const isUntouched = simulation.log.length + simulation.coming.length === 0;
  const isDue = hasEnded(simulation) ? (atEnd.get(run) ?? null) === null : scriptDone && !atEnd.has(run);
  if (isUntouched && isDue) atEnd.set(run, findFinalResults(branch));
  return listFailedLines(run.scenario, (isUntouched ? atEnd.get(run) : null) ?? decided);
}

function findFinalResults({ run, simulation }: Branch): readonly ExpectationResult[] | null {
  const ahead = branchSimulation(simulation, lastEventAtOrBefore(checkpointsOf(simulation).trace, simulation.monitor.endsAt(false)));
  advanceSimulation(ahead, { events: EVENTS_MAX });
  const { ensemble, monitor } = ahead;
  return hasEnded(ahead) ? buildRunResult({ ...run, ensemble, monitor }, ahead).expectations : null;
}
