/** Replays the faults that a fault search found, as clicks on a new branch. */
import { readClicks } from '../../src/simulation/parse-line.ts';
import { scheduleInputs } from '../../src/simulation/simulation.ts';
import type { FaultContinuation } from '../protocol/protocol.ts';
import { runScheduledEntries } from './perform-action.ts';
import { beginBranch } from './branches.ts';
import { runTo } from './seek.ts';
import { activeBranch, goTo, headEnsemble, isAtHead, type Session } from './session.ts';

export function applyFaultSearchResult(
  session: Session,
  { event, clicks, until }: FaultContinuation,
  progress: (events: number) => void,
): void {
  goTo(session, event);
  if (!isAtHead(session)) beginBranch(session);

  // Chaos would inject extra faults, and would repeat a fault that was just undone.
  activeBranch(session).chaos = null;
  scheduleInputs(activeBranch(session).simulation, readClicks(clicks)(headEnsemble(session)));
  runScheduledEntries(session, progress);
  runTo(session, until, until, progress);
  goTo(session, until);
}
