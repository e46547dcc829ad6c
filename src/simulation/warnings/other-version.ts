/** Every file runs on today's model. The version that saved it is only a label, which this warning passes on. */

import { hashText } from '../../base/hash.ts';
import { describeOtherVersion } from '../../base/version.ts';
import { finalPropertyReports } from '../../properties/checker.ts';
import { expectedViolations } from '../outcome.ts';
import type { Run } from '../run-scenario.ts';
import type { ScenarioSimulation } from '../scenario-checker.ts';
import { hasOwnMutations } from '../verdict.ts';
import { NO_PLACE, type RunWarning } from './warning.ts';

/** Returns at most one warning, and none for a counterexample that still has its saved trace and violations. */
export function otherVersionWarnings(run: Run, simulation: ScenarioSimulation, isOver: boolean): RunWarning[] {
  const text = describeSavedRun(run, simulation, isOver);
  return text === null ? [] : [{ kind: 'other-version', text, place: NO_PLACE }];
}

function describeSavedRun(run: Run, simulation: ScenarioSimulation, isOver: boolean): string | null {
  const { ensemble, monitor } = simulation;

  // A recording has no verdict to compare with, so the same trace proves nothing about that.
  if (run.recorded !== null) {
    return describeOtherVersion('recording', run.recorded.version, monitor.outcome.matchesSavedRun === false);
  }

  const { traceVersion = null, traceHash, seed } = run.scenario.document;
  if (traceVersion === null) return null;

  // With another seed or other bugs, the user expects another run.
  if (!hasOwnMutations(run) || (seed !== undefined && String(seed) !== run.seed)) return null;

  if (traceHash === hashText(ensemble.world.hash) && hasSavedViolations(run, simulation)) return null;

  // The page can play on after a run's end, where another hash proves nothing.
  const isAtEnd = isOver && ensemble.world.now <= Math.max(monitor.endsAt(false), monitor.outcome.quietSince ?? 0);
  return describeOtherVersion('file', traceVersion, traceHash !== undefined && isAtEnd);
}

function hasSavedViolations({ scenario }: Run, { ensemble, monitor }: ScenarioSimulation): boolean {
  const violated = finalPropertyReports(monitor.checker, ensemble).filter(({ status }) => status === 'violated');
  return expectedViolations(scenario).every((expected) => violated.some(({ id }) => id === expected));
}
