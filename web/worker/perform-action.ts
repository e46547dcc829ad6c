/** Opens a run from its text with earlier clicks, and performs new clicks on it. */
import { startsWithoutBugs } from '../../src/scenario/lesson/beats.ts';
import type { ManualAction, ActionOrigins } from '../../src/scenario/click.ts';
import { advanceWithChaos } from '../../src/simulation/chaos.ts';
import type { ChaosSettings } from '../../src/actions/chaos-faults.ts';
import { parseLiveLine } from '../../src/simulation/parse-line.ts';
import type { ScenarioSimulation } from '../../src/simulation/scenario-checker.ts';
import { applyInput, hasPendingWork } from '../../src/simulation/simulation.ts';
import type { Overrides } from '../protocol/protocol.ts';
import { beginBranch } from './branches.ts';
import { finishCatchingUp, type Progress } from './catch-up.ts';
import { readRun } from './read-run.ts';
import {
  activeBranch,
  beginSession,
  EVENTS_PER_REQUEST,
  withCrashRecovery,
  headEnsemble,
  isAtHead,
  extendBranch,
  type Session,
} from './session.ts';

/** Input of `openSession`. */
export interface OpenSessionOptions {
  readonly text: string;
  readonly file: string;
  /** Seed of the run; null for the scenario's own. */
  readonly seed?: string | null;
  readonly overrides?: Overrides;
  /** Clicks in addition to those in the file. */
  readonly clicks?: readonly ManualAction[];
  readonly origins?: ActionOrigins | undefined;
  readonly event?: number | null;
  /** Event up to which to run, if that's later than the one to show. */
  readonly head?: number;
}

/**
 * Opens a run and replays all of its clicks, whatever event is shown afterwards. Throws InputError if the scenario has
 * an error.
 */
export function openSession(opening: OpenSessionOptions, progress: Progress = () => undefined): Session {
  const session = readSession(opening);
  finishCatchingUp(session, progress);
  return session;
}

/** Like `openSession`, but no event has happened yet, so the run still has to catch up. */
export function readSession(opening: OpenSessionOptions): Session {
  const { text, file, seed = null, overrides = {}, clicks = [], head = 0 } = opening;
  const { scenario, options, session: recorded } = readRun({ text, seed, overrides, clicks }, file);
  const hasNone = overrides.mutations === undefined && startsWithoutBugs(scenario.document.beats ?? []);
  const session = beginSession(scenario, hasNone ? { ...overrides, mutations: [] } : overrides, options, recorded);
  Object.assign(activeBranch(session).origins, opening.origins);
  session.arrival = { event: opening.event ?? scenario.document.mark?.event ?? null, head };
  return session;
}

/**
 * Performs a click: a script line, run at the cursor. A click in the past begins a branch and keeps the old run.
 * Returns whether a branch began. Throws InputError if the line is invalid or names an unknown node.
 */
export function performClick(session: Session, line: string, time: number): boolean {
  if (session.bug !== null) return false;
  const isBranching = hasFuture(session);
  const what = parseLiveLine(session.cursor.ensemble, line, 'click'); // throws on invalid input before anything changes
  if (isBranching) beginBranch(session);
  const { simulation, origins } = activeBranch(session);
  keepInputOrder(simulation);
  origins.own = [...origins.own, simulation.log.length];
  withCrashRecovery(session, () => void applyInput(simulation, what, { at: Math.floor(time), written: line }));
  if (session.bug === null) session.cursor = simulation;
  session.time = Math.max(session.time, headEnsemble(session).world.now);
  return isBranching;
}

/**
 * A replay sorts the inputs of one instant by `after`. One that comes from another version of the run has that
 * version's number, so it could overtake the next click.
 */
function keepInputOrder({ log, ensemble: { world } }: ScenarioSimulation): void {
  for (const [i, input] of log.entries()) {
    if (input.at === world.now && input.after > input.behind) log[i] = { ...input, after: input.behind };
  }
}

/** A link whose replay was stopped still has clicks to come. They stay with its own branch. */
function hasFuture(session: Session): boolean {
  return !isAtHead(session) || hasPendingWork(activeBranch(session).simulation);
}

/** Delay before the first fault, in virtual microseconds. */
const CHAOS_DELAY = 500_000;

/** Switches chaos on or off from the cursor onward. In the past, that begins a branch. Returns whether it did. */
export function setChaos(session: Session, settings: ChaosSettings | null): boolean {
  const isBranching = session.bug === null && hasFuture(session);
  if (isBranching) beginBranch(session);

  // Rounding makes the same clicks give the same faults even if their timing is a little off.
  const since = Math.ceil(session.time / CHAOS_DELAY + 1) * CHAOS_DELAY;
  activeBranch(session).chaos = settings && {
    settings,
    advance: (sim, bounds) => advanceWithChaos(sim, { ...settings, since }, bounds),
  };

  return isBranching;
}

/** Runs until every scheduled entry has entered the run. */
export function runScheduledEntries(session: Session, progress: (events: number) => void): void {
  const { simulation } = activeBranch(session);
  const isThrough = (): boolean => !hasPendingWork(simulation);
  while (!isThrough() && extendBranch(session, Infinity, EVENTS_PER_REQUEST, isThrough) > 0) {
    progress(simulation.ensemble.world.events);
  }
  session.cursor = activeBranch(session).simulation;
}
