/** Decides a run's warnings, for every interface. */

import { serverProgramOf } from '../../ensemble/server-program.ts';
import { describeAssumedReleases } from '../../mutations/releases.ts';
import { finalPropertyReports } from '../../properties/checker.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { expectedViolations, measurementsAt } from '../outcome.ts';
import { listNamedReleases } from '../releases.ts';
import type { Run } from '../run-scenario.ts';
import type { ScenarioSimulation } from '../scenario-checker.ts';
import { hasOwnMutations } from '../verdict.ts';
import { alternativeWarnings } from './alternatives.ts';
import { unstartedPrograms } from './client-warnings.ts';
import { cutShortWarnings, unsettledWarnings } from './cut-short.ts';
import { figureWarnings, idleWarnings, withoutExplained } from './figure-warnings.ts';
import { impossibleLogWarnings } from './impossible-logs.ts';
import { differingListsWarnings } from './member-warnings.ts';
import { finalMisleadingPassWarnings } from './misleading-passes.ts';
import { unfinishedMoveWarning } from './missed-moves.ts';
import { misspentFaultWarnings } from './misspent-faults.ts';
import { otherVersionWarnings } from './other-version.ts';
import { describeOpenWarning, listProgramWarnings } from './program-warnings.ts';
import { isRepeat } from './script-account.ts';
import { exitWarnings } from './server-exits.ts';
import { listUnfiredFaults } from './unfired-faults.ts';
import { unmatchedTermWarning } from './unmatched-terms.ts';
import { compareWarnings, NO_PLACE, programWarning, type RunWarning } from './warning.ts';

/** Returns them in the order of the file. Until the run `isOver`, it leaves out whatever could still happen. */
export function listWarnings(run: Run, simulation: ScenarioSimulation, isOver: boolean): RunWarning[] {
  const { scenario } = run;
  const { account, decided } = simulation.monitor.outcome;
  const inPrograms = listProgramWarnings(simulation, isOver).map(describeOpenWarning).map(programWarning);
  const assumed = [
    ...otherVersionWarnings(run, simulation, isOver),
    ...assumedReleaseWarnings(run, simulation),
    ...impossibleLogWarnings(run),
  ];

  // Even a staged run mustn't pass for something that real servers would do.
  const unmodeled = account.warnings.filter(({ kind }) => kind === 'not-modeled');
  const exits = isOver ? exitWarnings(simulation) : [];
  // Nobody wrote a counterexample's lines, and most of them are meant to fail.
  if (scenario.document.traceHash !== undefined) return [...assumed, ...unmodeled, ...exits, ...inPrograms];

  // A lesson's steps continue its script.
  const isFinal = isOver && scenario.document.beats === undefined;
  const unmatched = isFinal ? account.unmatchedTerms.flatMap((term) => unmatchedTermWarning(term) ?? []) : [];
  const inChecks = [...alternativeWarnings(scenario, decided), ...unmatched];
  const happened = isDemonstration(run, simulation, isOver)
    ? [...unmodeled, ...inChecks.filter(({ kind }) => kind === 'misread')]
    : [
        ...account.warnings,
        ...misspentFaultWarnings(account.faults, isFinal),
        ...(isFinal ? finalWarnings(scenario, simulation) : []),
        ...inChecks,
      ];

  const found = [...assumed, ...account.misread, ...happened, ...exits, ...inPrograms];
  const failed = new Set(decided.flatMap(({ ok, place }) => (ok ? [] : place)));
  const warnings: RunWarning[] = [];
  for (const warning of found) {
    if (!failed.has(warning.place) && !warnings.some((each) => isRepeat(each, warning))) warnings.push(warning);
  }

  return warnings.sort(compareWarnings);
}

/**
 * A script that demonstrates a bug runs with and without it, and some lines fail in either case. The violation is the
 * check that it did its job, so its lines only get warnings if that is missing.
 */
function isDemonstration(run: Run, { ensemble, monitor: { checker } }: ScenarioSimulation, isOver: boolean): boolean {
  const expected = expectedViolations(run.scenario);
  if (expected.length === 0) return false;
  if (!isOver || !hasOwnMutations(run) || checker.violations.some(({ property }) => expected.includes(property))) {
    return true;
  }
  return finalPropertyReports(checker, ensemble).some(
    ({ id, status }) => status === 'violated' && expected.includes(id),
  );
}

/** A click or the library may have upgraded a server to a release that the scenario doesn't name. */
function assumedReleaseWarnings({ scenario, preset }: Run, { ensemble }: ScenarioSimulation): RunWarning[] {
  const running = ensemble.world.nodes.flatMap((node) => serverProgramOf(node)?.preset ?? []);
  const notes = describeAssumedReleases([...listNamedReleases(scenario, preset), ...running]);
  return notes.map((text) => ({ kind: 'not-modeled', text, place: NO_PLACE }));
}

function finalWarnings(scenario: Scenario, simulation: ScenarioSimulation): RunWarning[] {
  const { ensemble, monitor } = simulation;
  const measurements = measurementsAt(monitor, ensemble, ensemble.world.now);
  return [
    ...unfiredFaults(scenario, simulation),
    ...monitor.outcome.account.moves.flatMap((move) => unfinishedMoveWarning(move) ?? []),
    ...cutShortWarnings(scenario, simulation),
    ...unsettledWarnings(scenario, simulation),
    ...[monitor.outcome.account.shortChaos ?? []].flat(),
    ...figureWarnings(scenario, withoutExplained(measurements, monitor.outcome.account.warnings)),
    ...(monitor.outcome.account.warnings.some(({ kind }) => kind === 'members')
      ? []
      : differingListsWarnings(scenario, ensemble)),
    ...idleWarnings(scenario, measurements, monitor.outcome.account.idlePeriods, ensemble.world.now),
    ...finalMisleadingPassWarnings(scenario, ensemble),
    ...unstartedPrograms(scenario, ensemble, monitor.outcome.account.startedPrograms),
  ];
}

/** A script's own fault fails the run instead, unless the run excuses that. */
function unfiredFaults(scenario: Scenario, { ensemble: { world }, monitor }: ScenarioSimulation): RunWarning[] {
  const { account, excusesLapses } = monitor.outcome;
  return listUnfiredFaults(scenario, account, world)
    .filter(({ line }) => line === null || excusesLapses)
    .map(({ line, text, advice }) => ({
      kind: 'never-fired',
      text: advice === null ? text : `${text}. ${advice}`,
      place: line?.place ?? NO_PLACE,
    }));
}
