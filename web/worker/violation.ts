/** Finds a branch's first violation and moves the cursor to it. */
import type { Violation } from '../../src/properties/catalog.ts';
import { currentPropertyReports, finalPropertyReports, type PropertyReport } from '../../src/properties/checker.ts';
import { leadingViolation } from '../../src/properties/violation-order.ts';
import type { ScenarioSimulation } from '../../src/simulation/scenario-checker.ts';
import { activeBranch, EVENTS_PER_REQUEST, goTo, cursorEvent, eventCount, extendBranch, type Session } from './session.ts';
import { expectedViolations } from '../../src/simulation/outcome.ts';

/** Violations that only the end of a scenario reveals, such as a watch event that never came. */
const atEnd = new WeakMap<ScenarioSimulation, Violation>();

export function firstViolationOf(simulation: ScenarioSimulation): Violation | null {
  return atEnd.get(simulation) ?? leadingViolation(simulation.monitor.checker.violations);
}

/** Runs to the first violation, or else to the end of the scenario. One call runs at most EVENTS_PER_REQUEST events. */
export function moveToViolation(session: Session): void {
  const { simulation, run } = activeBranch(session);
  // An application runs until it's stopped, so it has an end to check only in a counterexample.
  const isDue = ({ id }: PropertyReport): boolean => id !== 'I-APP' || expectedViolations(run.scenario).includes(id);
  const isViolated = (): boolean => firstViolationOf(simulation) !== null;
  if (!isViolated() && extendBranch(session, null, EVENTS_PER_REQUEST, isViolated) < EVENTS_PER_REQUEST && !isViolated()) {
    const [violation] = finalPropertyReports(simulation.monitor.checker, simulation.ensemble)
      .filter(isDue)
      .flatMap((each) => each.violation ?? []);
    if (violation !== undefined) atEnd.set(simulation, violation);
  }
  goTo(session, firstViolationOf(activeBranch(session).simulation)?.event ?? eventCount(session));
}

/** The state of each invariant at the cursor. */
export function invariantReports(session: Session): PropertyReport[] {
  const reports = currentPropertyReports(session.cursor.monitor.checker);
  const violation = atEnd.get(activeBranch(session).simulation);
  if (violation === undefined || cursorEvent(session) < violation.event) return reports;
  return reports.map((each) => (each.id === violation.property ? { ...each, status: 'violated', violation } : each));
}
