/** A branch's counterpart has the same seed and actions, but other bugs. */
import { lastEventAtOrBefore } from '../../src/ensemble/trace.ts';
import type { Run } from '../../src/simulation/run-scenario.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import type { Overrides, RerunOptions } from '../protocol/protocol.ts';
import { chooseBranch, clicksOf } from './branches.ts';
import { positionOf } from './live/course.ts';
import { activeBranch, openBranch, reopenRun, runHiddenBranch, restAt, type Branch, type Session } from './session.ts';

type Progress = (events: number) => void;

/**
 * Runs the scenario again as a new branch, up to the same virtual time as the shown branch. Throws InputError for
 * unknown names.
 */
export function runAgain(session: Session, { seed, overrides: changed }: RerunOptions, progress: Progress): Branch {
  const shown = activeBranch(session);
  const overrides = { ...shown.overrides, ...changed };
  const branch = openBranch(session.nextId, reopenRun(session, { ...shown, overrides }, seed), overrides);
  Object.assign(branch.origins, shown.origins);
  session.branches.push(branch);
  session.nextId += 1;

  runToTime(session, branch, shown.simulation.ensemble.world.now, progress);
  return branch;
}

/**
 * Shows the counterpart at the cursor's time. Several events can share a time, so switching back returns to the one
 * that was left.
 */
export function showCounterpart(session: Session, overrides: Overrides, progress: Progress): void {
  const left = { branch: activeBranch(session), ...positionOf(session) };
  const { time } = left;
  const other = findCounterpart(session, overrides) ?? runAgain(session, { seed: null, overrides }, progress);
  if (other === left.branch) return;

  const { switchedFrom } = session;
  const isReturn = switchedFrom?.branch === other && switchedFrom.time === time;
  if (!isReturn) runToTime(session, other, time, progress);
  const event = isReturn ? switchedFrom.event : lastEventAtOrBefore(checkpointsOf(other.simulation).trace, time);

  chooseBranch(session, session.branches.indexOf(other), event);
  restAt(session, time);
  session.switchedFrom = left;
}

function findCounterpart(session: Session, changed: Overrides): Branch | undefined {
  const shown = activeBranch(session);
  const wanted = identify(reopenRun(session, { ...shown, overrides: { ...shown.overrides, ...changed } }), shown);
  const alike = session.branches.filter((branch) => identify(branch.run, branch) === wanted);

  return alike.find((branch) => branch === shown || branch === session.switchedFrom?.branch) ?? alike[0];
}

function identify({ seed, preset, mutations, mode }: Run, branch: Branch): string {
  return JSON.stringify([seed, preset, mode, mutations.map(({ id }) => id), clicksOf(branch)]);
}

function runToTime(session: Session, branch: Branch, time: number, progress: Progress): void {
  while (runHiddenBranch(session, branch, time) > 0) progress(branch.simulation.ensemble.world.events);
}
