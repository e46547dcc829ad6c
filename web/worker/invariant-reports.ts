/** The invariants at the cursor. */
import { currentPropertyReports, type PropertyReport } from '../../src/properties/checker.ts';
import { leadingViolationOf } from './facts/findings.ts';
import { activeBranch, cursorEvent, type Session } from './session.ts';

/** Returns the state of each invariant. A violation that only the scenario's end reveals counts from its own event on. */
export function invariantReports(session: Session): PropertyReport[] {
  const reports = currentPropertyReports(session.cursor.monitor.checker);
  const violation = leadingViolationOf(activeBranch(session));
  if (violation === null || cursorEvent(session) < violation.event) return reports;

  return reports.map((each) => (each.id === violation.property ? { ...each, status: 'violated', violation } : each));
}
