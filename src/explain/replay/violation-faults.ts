/** Finds the faults that a violation depends on. */

import { joinWithAnd } from '../../base/english.ts';
import type { Violation } from '../../properties/catalog.ts';
import { finalPropertyReports } from '../../properties/checker.ts';
import { invariantLabel } from '../../properties/names.ts';
import { DURATION_DEFAULTS } from '../../scenario/defaults.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { isLostWrite } from '../../search/shrink/lost-write.ts';
import { extendedEndUs } from '../../search/shrink/state.ts';
import { scriptStateOf } from '../../simulation/driver.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { openSimulation } from '../../simulation/simulation.ts';
import { shortTimeText } from '../../text/time.ts';
import { runInSlices } from '../run-in-slices.ts';
import { findNeededFaultsOverSeeds, type NeededFaults } from './needed-faults.ts';
import type { Doubt, Inquiry } from './replayer.ts';
import { reportReplays, type ReplayReport } from './report.ts';
import { faultsUpTo, lineOfSuspect, type Suspect } from './suspects.ts';

interface Outcome {
  readonly violations: readonly Violation[];
  readonly losesData: boolean;
}

export type ViolationFaults = NeededFaults<Outcome> | Doubt;

/** Names one of a run's faults, so that it differs from the others. */
export type FaultNamer = (suspect: Suspect, all: readonly Suspect[]) => string;

export function findViolationFaults(
  scenario: Scenario,
  options: RunOptions,
  violation: Violation,
): Generator<void, ViolationFaults> {
  const general = inquireIntoViolation(scenario, options, violation);
  const inquiry: Inquiry<Outcome> = {
    ...general,
    *play(simulation, last, kept) {
      const violations = yield* general.play(simulation, last, kept);
      if (typeof violations === 'string') return violations;

      const { ghost } = simulation.monitor.checker.state;
      return { violations, losesData: violations.some((each) => isAlike(each, violation) && isLostWrite(ghost, each)) };
    },
    reproduces: (replayed, actual) =>
      general.reproduces(replayed.violations, actual.violations) && !sparesData(replayed, actual),
  };
  return findNeededFaultsOverSeeds(inquiry, openRun(scenario, options).seed);
}

function sparesData(replayed: Outcome, actual: Outcome): boolean {
  return actual.losesData && !replayed.losesData;
}

/**
 * A replay's outcome is its violations. It ends at the first that `isHarm`, which by default is one like the actual
 * violation.
 */
export function inquireIntoViolation(
  scenario: Scenario,
  options: RunOptions,
  violation: Violation,
  isHarm = (other: Violation): boolean => isAlike(other, violation),
): Inquiry<readonly Violation[]> {
  const describeFaults = faultsUpTo(violation.event);
  const goal = { at: violation.at, line: 0, isHarm };
  return {
    scenario,
    options,
    start: openSimulation(openRun(scenario, options)),
    faultsOf: (ensemble) => {
      if (ensemble.world.record.id <= violation.event) goal.line = scriptStateOf(ensemble.world).line;
      return describeFaults(ensemble);
    },
    play: (simulation, last) => playToViolation(simulation, last, goal),
    reproduces: (replayed) => replayed.some(isHarm),
  };
}

/** Null if the run has no faults. */
export function reportViolationFaults(
  faults: ViolationFaults,
  violation: Violation,
  nameFault: FaultNamer = quoteLine,
): ReplayReport | null {
  if (typeof faults !== 'string' && faults.suspects.length === 0) return null;
  const describeOutcome = (replayed: Outcome, actual: Outcome): string => {
    const found = replayed.violations;
    const isSameHarm = found.some((each) => isAlike(each, violation)) && !sparesData(replayed, actual);
    if (isSameHarm) return `${violation.property} is still violated`;

    if (found.some(({ property }) => property === violation.property)) {
      return `${violation.property} is violated in another way`;
    }

    return found.length === 0
      ? 'no violation'
      : `a different violation, of ${joinWithAnd(found.map(({ property }) => invariantLabel(property)))}`;
  };
  const all = typeof faults === 'string' ? [] : faults.suspects;
  return reportReplays(faults, { nameOf: (suspect) => nameFault(suspect, all), describeOutcome });
}

function quoteLine(suspect: Suspect): string {
  return `"${lineOfSuspect(suspect)?.text ?? suspect.actions[0].text}" at ${shortTimeText(suspect.actions[0].at)}`;
}

function isAlike(a: Violation, b: Violation): boolean {
  return a.property === b.property && a.kind === b.kind && ruleOf(a) === ruleOf(b);
}

/**
 * An application has many rules: its conditions, and the lines of its program. One line can also throw different
 * errors.
 */
function ruleOf(violation: Violation): string {
  if (violation.property !== 'I-APP' || violation.kind === 'stuck') return '';
  const { operands } = violation;
  if ('condition' in operands) return operands.condition;

  const nameAndCodes = violation.kind === 'exception' ? operands.message.match(/^\w+|\b[A-Z]{4,}\b/g) : null;
  return `${operands.place?.file}:${operands.place?.line} ${nameAndCodes?.join()}`;
}

/** When the actual run had its violation, and at which line of the script. */
interface Goal {
  readonly at: number;
  readonly line: number;
  readonly isHarm: (violation: Violation) => boolean;
}

function* playToViolation(
  simulation: ScenarioSimulation,
  last: number,
  goal: Goal,
): Generator<void, readonly Violation[]> {
  const { monitor, ensemble } = simulation;
  const { world } = ensemble;
  const stops = (): boolean => monitor.checker.circle !== null || monitor.checker.violations.some(goal.isHarm);
  for (const limit of [{}, { until: goal.at }]) if (!stops()) yield* runInSlices(simulation, last, { ...limit, stops });
  const atEnd = finalPropertyReports(monitor.copy().checker, ensemble).flatMap(({ violation }) => violation ?? []);
  if (stops() || atEnd.some(goal.isHarm)) return atEnd;

  // Without more time, a change that only postpones the violation would seem to prevent it.
  const hasCaughtUp = (): boolean => stops() || scriptStateOf(world).line >= goal.line;
  const isBehind = !hasCaughtUp();
  if (isBehind) yield* runInSlices(simulation, last, { until: DURATION_DEFAULTS.runUs, stops: hasCaughtUp });
  if (!stops()) yield* runInSlices(simulation, last, { until: extendedEndUs(isBehind ? world.now : goal.at), stops });
  return stops() ? monitor.checker.violations : atEnd;
}
