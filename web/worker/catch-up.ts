/**
 * Brings a fresh run to the moment at which it opens. That takes several requests if it's far away, and the page draws
 * each of them.
 */
import { hasPendingWork } from '../../src/simulation/simulation.ts';
import { isGrouped } from '../../src/view/stage/sizes.ts';
import {
  activeBranch,
  eventCount,
  EVENTS_PER_REQUEST,
  extendBranch,
  goTo,
  type Arrival,
  type Session,
} from './session.ts';

/** In an election, every server tells every other about each of its votes. */
const STARTUP_EVENTS_PER_PAIR = 120;
/** A click waits for one of these slices at most. */
export const EVENTS_PER_SLICE = 5000;

export type Progress = (events: number, goal: number) => void;

/**
 * Runs what comes before the first frame. A small ensemble has usually arrived by then, and a large one is drawn at
 * once.
 */
export function startCatchingUp(session: Session, progress: Progress): void {
  const { run, simulation } = activeBranch(session);
  // A lesson's step makes sense only at its own moment.
  if (run.scenario.document.beats !== undefined) finishCatchingUp(session, progress);
  else catchUp(session, isGrouped(simulation.ensemble) ? 0 : EVENTS_PER_REQUEST);
}

export function finishCatchingUp(session: Session, progress: Progress): void {
  catchUp(session, EVENTS_PER_REQUEST);
  while (session.arrival !== null) {
    progress(eventCount(session), lastEventToRun(session, session.arrival));
    catchUp(session, EVENTS_PER_REQUEST);
  }
}

export function goToOpening(session: Session, progress: Progress): void {
  session.arrival = { event: null, head: 0 };
  finishCatchingUp(session, progress);
}

/** Runs one slice, and leaves the cursor at the end of the branch, or else at the moment at which the run opens. */
export function catchUp(session: Session, eventsMax = EVENTS_PER_SLICE): void {
  const { arrival } = session;
  if (arrival === null) return;

  const isThere = (): boolean => hasArrived(session, arrival);
  const isOver = !isThere() && extendBranch(session, Infinity, eventsMax, isThere) < eventsMax;
  session.cursor = activeBranch(session).simulation;
  if (isOver || isThere()) session.arrival = null;
  const isShown = session.arrival === null && session.bug === null;
  goTo(session, isShown ? Math.min(openingEvent(session, arrival), eventCount(session)) : eventCount(session));
}

/** Returns 0 if that's unknown, as it is for a scenario's `begin`. */
export function lastEventToRun(session: Session, { event, head }: Arrival): number {
  return Math.max(event ?? 0, head, activeBranch(session).simulation.coming.at(-1)?.after ?? 0);
}

/** All clicks are replayed, whatever event is shown afterward. */
function hasArrived(session: Session, { event, head }: Arrival): boolean {
  const { simulation, eventLog } = activeBranch(session);
  const { servers, world } = simulation.ensemble;
  if (hasPendingWork(simulation) || world.events < head) return false;
  if (event !== null) return world.events >= event;
  return (
    eventLog.live.begin < Infinity || world.events >= EVENTS_PER_REQUEST + STARTUP_EVENTS_PER_PAIR * servers.length ** 2
  );
}

/** A scenario whose `begin` condition doesn't hold soon opens at its start. */
function openingEvent(session: Session, { event }: Arrival): number {
  const { begin } = activeBranch(session).eventLog.live;
  return event ?? (begin < Infinity ? begin : 0);
}
