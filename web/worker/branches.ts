/** Branches of a run. An action in the past starts a new branch, and the original run is kept. */
import type { ManualAction } from '../../src/scenario/click.ts';
import type { BranchInfo } from '../protocol/protocol.ts';
import {
  activeBranch,
  goTo,
  cursorEvent,
  eventCount,
  forkBranchAt,
  inputsOf,
  restAt,
  type Branch,
  type Session,
} from './session.ts';
import { actionsOfClick } from '../../src/view/live/fault-actions.ts';
import { scriptLineText } from '../text/branches.ts';
import { clickText } from '../text/injected-faults.ts';

/** Begins a branch at the cursor and shows it. */
export function beginBranch(session: Session): void {
  const left = activeBranch(session);
  const from = cursorEvent(session);
  session.branches.push({
    ...left,
    ...forkBranchAt(left, from),
    id: session.nextId,
    name: '',
    parent: session.active,
    from,
    isFromUndo: false,
  });

  session.nextId += 1;
  session.active = session.branches.length - 1;
  session.cursor = activeBranch(session).simulation;
}

/**
 * Returns the clicks of a branch in the form that links and files store, including those that haven't been replayed
 * yet.
 */
export function clicksOf(branch: Branch): ManualAction[] {
  return inputsOf(branch).flatMap(({ after, at, written }) =>
    written === undefined ? [] : [{ after, at, line: written }],
  );
}

/** Shows another branch at the given event, by default the cursor's. A shorter branch is shown at its end. */
export function chooseBranch(session: Session, index: number, event: number | null = null): void {
  if (session.branches[index] === undefined) return;
  const here = event ?? cursorEvent(session);
  session.active = index;
  session.cursor = activeBranch(session).simulation;
  goTo(session, Math.min(here, eventCount(session)));
}

export function renameBranch({ branches }: Session, index: number, name: string): void {
  const found = branches[index];
  if (found !== undefined) found.name = name.trim();
}

/**
 * Deletes a branch. Its child branches move to its parent, whose past they share. The first branch is the scenario's
 * and cannot be deleted.
 */
export function deleteBranch(session: Session, index: number): void {
  const { branches } = session;
  const gone = branches[index];
  if (gone === undefined || index === 0) return;

  if (session.active === index) {
    chooseBranch(session, Math.max(0, gone.parent), gone.from);
  }

  branches.splice(index, 1);
  for (const each of branches) {
    if (each.parent === index) Object.assign(each, { parent: gone.parent, from: Math.min(each.from, gone.from) });
    if (each.parent > index) each.parent -= 1;
  }

  if (session.active > index) session.active -= 1;
}

export function branchInfo({ branches, active }: Session): BranchInfo {
  return {
    active,
    branches: branches.map((each) => {
      const { id, run, overrides, name, from, parent, isFromUndo, simulation, chaos } = each;
      return {
        id,
        name,
        firstClick: describeFirstClick(each),
        seed: run.seed,
        overrides,
        from,
        parent,
        isFromUndo,
        chaos: chaos?.settings ?? null,
        events: simulation.ensemble.world.events,
        clicks: clicksOf(each),
        origins: each.origins,
      };
    }),
  };
}

/** Names one of the branch's script lines. A menu item can have several. */
export function describeLine(branch: Branch, { after, at, line }: ManualAction): string {
  const next =
    branch.simulation.log.find((input) => input.written !== undefined && input.behind > after)?.behind ?? Infinity;
  return (
    clickText(actionsOfClick(branch.eventLog.live.faults.actions, after, at).filter(({ event }) => event <= next)) ??
    scriptLineText(line)
  );
}

/** Names the last action before the cursor; null for none. */
export function describeLastAction(session: Session): string | null {
  const branch = activeBranch(session);
  const last = findLastAction(branch, cursorEvent(session));
  return last === undefined ? null : describeLine(branch, last);
}

/**
 * Returns to just before the last action that precedes an event, in the parent branch or a new one. The undone branch
 * is kept.
 */
export function undoAction(session: Session, before: number): void {
  const branch = activeBranch(session);
  const last = findLastAction(branch, before);
  if (last === undefined) return;

  const parent = session.branches[branch.parent];
  if (parent !== undefined && branch.from === last.after && !branch.isFromUndo && !hasActionAt(parent, last)) {
    chooseBranch(session, branch.parent, last.after);
  } else {
    goTo(session, last.after);
    beginBranch(session);
    activeBranch(session).isFromUndo = true;
    // Chaos would repeat a fault that was just undone.
    activeBranch(session).chaos = null;
  }

  restAt(session, last.at);
}

/** Such an action was undone or replaced earlier, and a return to its branch would bring it back. */
function hasActionAt({ simulation }: Branch, moment: ManualAction): boolean {
  return simulation.log.some(
    ({ written, behind, at }) => written !== undefined && behind === moment.after && at <= moment.at,
  );
}

/**
 * An action that comes from another version of the run has that version's `after`, so this returns where it really
 * happened.
 */
function findLastAction({ simulation }: Branch, before: number): ManualAction | undefined {
  const last = simulation.log.findLast(({ written, behind }) => written !== undefined && behind < before);
  return last?.written === undefined ? undefined : { after: last.behind, at: last.at, line: last.written };
}

function describeFirstClick(branch: Branch): string {
  const { from, parent, eventLog } = branch;
  const click = parent === -1 ? undefined : clicksOf(branch).find(({ after }) => after >= from);
  if (click === undefined) return '';
  return clickText(actionsOfClick(eventLog.live.faults.actions, click.after, click.at)) ?? scriptLineText(click.line);
}
