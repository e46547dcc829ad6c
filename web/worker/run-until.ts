/**
 * Searches the run for an event that meets a stop condition. It works in chunks, so that the worker can receive a
 * cancellation in between.
 */
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { hasPendingWork, checkpointsOf } from '../../src/simulation/simulation.ts';
import { replayTo, seek } from '../../src/simulation/timeline.ts';
import { InputError } from '../../src/scenario/input-error.ts';
import {
  makeStopConditionChecker,
  parseStopCondition,
  type StopCondition,
  type StopConditionChecker,
} from '../../src/simulation/stop-condition.ts';
import { completeStopCondition } from '../../src/simulation/stop-condition-completion.ts';
import { stripPosition } from './strip-position.ts';
import {
  activeBranch,
  goTo,
  cursorEvent,
  eventCount,
  extendBranch,
  forkBranchAt,
  type Cursor,
  type Session,
} from './session.ts';
import { runContextOf } from '../../src/simulation/conditions/run-conditions.ts';

/** One chunk of a search takes a few milliseconds. */
const CHUNK_EVENTS = 1000;
/** Maximum number of events that a search runs beyond the end of the run. */
const AHEAD_MAX = 1_000_000;
/** Virtual microseconds with only heartbeats after which a search gives up, once the script is done. */
const QUIET_MAX = 600_000_000;

/** Result of a search: the matching event, null for none, or 'quiet' if nothing more will happen. */
export type SearchOutcome = number | null | 'quiet';

/** A running search. Yields the number of events examined so far. */
export type ConditionSearch = Generator<number, SearchOutcome>;

/** Searches forward or backward, and yields after each chunk. Moves neither the cursor nor the end of the run. */
export function searchForCondition(session: Session, watch: StopCondition, direction: 1 | -1): ConditionSearch {
  return direction === 1 ? searchForward(session, watch) : searchBackward(session, watch);
}

function* searchForward(session: Session, watch: StopCondition): ConditionSearch {
  const here = cursorEvent(session);
  const head = eventCount(session);
  const state = seek(checkpointsOf(activeBranch(session).simulation), here);
  const watcher = watcherAt(watch, state);
  for (let from = here; from < head; from += CHUNK_EVENTS) {
    const found = searchChunk(session, state, watcher, Math.min(head, from + CHUNK_EVENTS), 'first');
    if (found !== null) return found;
    yield Math.min(head, from + CHUNK_EVENTS) - here;
  }

  return yield* searchAhead(session, watcher, head - here);
}

/** Searches beyond the end of the run. If it finds nothing or is canceled, the run is cut back to its old end. */
function* searchAhead(session: Session, watcher: StopConditionChecker, looked: number): ConditionSearch {
  const end = eventCount(session);
  const { simulation } = activeBranch(session);
  let found: SearchOutcome = null;
  try {
    for (let ran = 0; ran < AHEAD_MAX && found === null; ran++) {
      if (extendBranch(session, Infinity, 1) === 0) break;
      if (watcher.sees(runContextOf(simulation))) found = eventCount(session);
      else if (ran % CHUNK_EVENTS === CHUNK_EVENTS - 1) {
        if (isQuiet(session)) found = 'quiet';
        yield looked + ran + 1;
      }
    }
  } finally {
    if (typeof found !== 'number' && session.bug === null) truncateRun(session, end);
  }

  return found;
}

/** Whether the script is done, no input is pending, and nothing has been narrated for QUIET_MAX. */
function isQuiet(session: Session): boolean {
  const { simulation, eventLog } = activeBranch(session);
  const { ensemble, monitor } = simulation;
  const lastAt = eventLog.entries.at(-1)?.at ?? 0;
  return monitor.outcome.scriptDone && !hasPendingWork(simulation) && ensemble.world.now - lastAt > QUIET_MAX;
}

/** Cuts the run back to event `end`. The cursor stays unless it was beyond that event. */
function truncateRun(session: Session, end: number): void {
  const active = activeBranch(session);
  if (eventCount(session) === end) return;

  const here = cursorEvent(session);
  Object.assign(active, forkBranchAt(active, end));
  session.cursor = active.simulation;
  goTo(session, Math.min(here, end));
}

/** Searches from checkpoint to checkpoint, the latest first. Within a chunk, the last match wins. */
function* searchBackward(session: Session, watch: StopCondition): ConditionSearch {
  const past = checkpointsOf(activeBranch(session).simulation);
  const here = cursorEvent(session);
  const starts = past.checkpoints.map(({ ensemble }) => ensemble.world.events).filter((events) => events < here - 1);
  for (let to = here - 1; to > 0;) {
    const from = starts.pop() ?? 0;
    const state = seek(past, from);
    const found = searchChunk(session, state, watcherAt(watch, state), to, 'last');
    if (found !== null) return found;

    to = from;
    yield here - to;
  }

  return null;
}

function watcherAt(watch: StopCondition, state: Cursor): StopConditionChecker {
  return makeStopConditionChecker(watch, runContextOf(state));
}

/** Replays `state` up to event `to`. Returns the first or last event that meets the condition, or null. */
function searchChunk(
  session: Session,
  state: Cursor,
  watcher: StopConditionChecker,
  to: number,
  which: 'first' | 'last',
): number | null {
  let found: number | null = null;
  state.ensemble.world.traced = true;
  replayTo(checkpointsOf(activeBranch(session).simulation), state, to, (ensemble) => {
    if ((found === null || which === 'last') && watcher.sees(runContextOf(state))) found = ensemble.world.events;
  });
  return found;
}

/** Returns the error in a stop condition, if any, and its completions. */
export function checkStopCondition(
  ensemble: Ensemble,
  text: string,
): { readonly problem: string | null; readonly completions: readonly string[] } {
  const completions = completeStopCondition(ensemble, text);
  try {
    parseStopCondition(ensemble, text);
    return { problem: null, completions };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { problem: stripPosition(error.message), completions };
  }
}

/** Milliseconds between two checks for a cancellation. One chunk takes less. */
const SLICE_MS = 40;

export interface SearchResult {
  readonly found: SearchOutcome;
  readonly looked: number;
}

/** Runs a search until it ends or is canceled. Throws InputError for an invalid stop condition. */
export async function runSearch(
  session: Session,
  { watch, direction }: { readonly watch: string; readonly direction: 1 | -1 },
  onLooked: (events: number) => void,
  isCalledOff: () => boolean,
): Promise<SearchResult> {
  const running = searchForCondition(session, parseStopCondition(session.cursor.ensemble, watch), direction);
  let looked = 0;
  let rested = performance.now();
  for (;;) {
    const piece = running.next();
    if (piece.done === true) return { found: piece.value, looked };

    looked = piece.value;
    if (performance.now() - rested < SLICE_MS) continue;

    onLooked(looked);
    await new Promise((resolve) => setTimeout(resolve));
    rested = performance.now();
    if (!isCalledOff()) continue;

    running.return(null);
    return { found: null, looked };
  }
}
