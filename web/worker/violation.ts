/** Finds a branch's leading violation and moves the cursor to it. */
import type { Violation } from '../../src/properties/catalog.ts';
import { currentPropertyReports, finalPropertyReports, type PropertyReport } from '../../src/properties/checker.ts';
import { leadingViolation } from '../../src/properties/violation-order.ts';
import type { ScenarioSimulation } from '../../src/simulation/scenario-checker.ts';
import { activeBranch, EVENTS_PER_REQUEST, goTo, cursorEvent, eventCount, extendBranch, type Branch, type Session } from './session.ts';
import { expectedViolations, reportedInvariant } from '../../src/simulation/outcome.ts';

/** Violations that only the end of a scenario reveals, such as a watch event that never came. */
const atEnd = new WeakMap<ScenarioSimulation, Violation>();

/** Returns the violation to explain, among those that the branch has had so far. */
export function leadingViolationOf({ simulation, run }: Branch): Violation | null {
  const final = atEnd.get(simulation);
  return leadingViolation(
    [...simulation.monitor.checker.violations, ...(final === undefined ? [] : [final])],
    reportedInvariant(run.scenario),
  );
}

/** Runs to the leading violation, or else to the end of the scenario. One call runs at most EVENTS_PER_REQUEST events. */
export function moveToViolation(session: Session): void {
  const branch = activeBranch(session);
  const { simulation, run } = branch;
  const reported = reportedInvariant(run.scenario);
  // An application runs until it's stopped, so it has an end to check only in a counterexample.
  const isDue = ({ id }: PropertyReport): boolean => id !== 'I-APP' || expectedViolations(run.scenario).includes(id);
  const isSought = ({ property }: Violation): boolean => reported === undefined || property === reported;
  const isViolated = (): boolean => atEnd.has(simulation) || simulation.monitor.checker.violations.some(isSought);
  if (!isViolated()) {
    const hasEnded = extendBranch(session, null, EVENTS_PER_REQUEST, isViolated) < EVENTS_PER_REQUEST;
    if (!isViolated() && !hasEnded) return goTo(session, eventCount(session));
    const finals = isViolated() ? [] : finalPropertyReports(simulation.monitor.checker, simulation.ensemble).filter(isDue);
    const violations = finals.flatMap((each) => each.violation ?? []);
    const final = violations.find(isSought) ?? (leadingViolationOf(branch) === null ? violations[0] : undefined);
    if (final !== undefined) atEnd.set(simulation, final);
  }
  goTo(session, leadingViolationOf(activeBranch(session))?.event ?? eventCount(session));
}

/** The state of each invariant at the cursor. */
export function invariantReports(session: Session): PropertyReport[] {
  const reports = currentPropertyReports(session.cursor.monitor.checker);
  const violation = atEnd.get(activeBranch(session).simulation);
  if (violation === undefined || cursorEvent(session) < violation.event) return reports;
  return reports.map((each) => (each.id === violation.property ? { ...each, status: 'violated', violation } : each));
}
