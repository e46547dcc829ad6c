/** Rebuilds a run's branches from their clicks, after a reload or an undo. */
import { readClicks } from '../../src/simulation/parse-line.ts';
import { scheduleInputs } from '../../src/simulation/simulation.ts';
import type { BranchInfo, BranchViewModel } from '../protocol/protocol.ts';
import { beginBranch, chooseBranch, clicksOf } from './branches.ts';
import type { Progress } from './catch-up.ts';
import { openSession, readSession, runScheduledEntries, setChaos } from './perform-action.ts';
import { runTo } from './seek.ts';
import { activeBranch, eventCount, headEnsemble, type Session } from './session.ts';

interface SavedSource {
  readonly text: string;
  readonly file: string;
  readonly event: number | null;
}

/**
 * A run with a single branch is left to catch up, as a link is. Throws InputError if the scenario or a click has an
 * error.
 */
export function restoreSession(
  { text, file, event }: SavedSource,
  { branches, active }: BranchInfo,
  progress: Progress,
): Session {
  const openRoot = ({ seed, overrides, clicks, origins, events }: BranchViewModel): Session =>
    openSession({ text, file, seed, overrides, clicks, origins, event: events }, progress);
  const [first] = branches;
  if (first === undefined) throw new RangeError('a saved run has no branch');

  if (branches.length === 1 && first.chaos === null) {
    const { seed, overrides, clicks, origins, events, name } = first;
    const single = readSession({ text, file, seed, overrides, clicks, origins, event: event ?? 0, head: events });
    activeBranch(single).name = name;
    return single;
  }

  const session = openRoot(first);
  for (const [i, saved] of branches.entries()) {
    session.nextId = Math.max(session.nextId, saved.id);
    if (saved.parent !== -1) growFromParent(session, saved, progress);
    else if (i > 0) session.branches.push({ ...activeBranch(openRoot(saved)), id: session.nextId++ });
    chooseBranch(session, i, Infinity);
    Object.assign(activeBranch(session), { name: saved.name, isFromUndo: saved.isFromUndo === true });
  }

  // Chaos is switched on last, because its earlier faults are among the clicks.
  for (const [i, { chaos }] of branches.entries()) {
    chooseBranch(session, i, Infinity);
    if (chaos !== null) setChaos(session, chaos);
  }

  chooseBranch(session, active, event ?? 0);
  return session;
}

function growFromParent(
  session: Session,
  { parent, from, clicks, origins, events }: BranchViewModel,
  progress: Progress,
): void {
  chooseBranch(session, parent, from);
  beginBranch(session);
  const branch = activeBranch(session);
  Object.assign(branch.origins, origins);
  scheduleInputs(branch.simulation, readClicks(clicks.slice(clicksOf(branch).length))(headEnsemble(session)));
  runScheduledEntries(session, () => progress(eventCount(session), events));
  runTo(session, events, events, progress);
}
