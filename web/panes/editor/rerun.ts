/** Runs a changed text in place of the previous one, at the same place in its script, and summarizes what changed. */
import { replaceClicksSection } from '../../../src/scenario/click.ts';
import { findDivergence } from '../../../src/scenario/divergence.ts';
import { countChangedLines } from '../../../src/view/compare/changed-lines.ts';
import { fetchHashes } from '../../run/connection.ts';
import { halt, pause } from '../../run/controller.ts';
import { findPlace, returnToPlace } from '../../run/keep-place.ts';
import { formatLessonProgress } from '../../run/lesson-progress.ts';
import { loadRun } from '../../run/load-run.ts';
import { resume } from '../../run/play.ts';
import { enqueue, type Turn } from '../../run/queue.ts';
import { libraryScenarios } from '../../run/scenarios.ts';
import { clickOrigins, type State } from '../../store/state.ts';
import { isUnderWay, type Playback } from '../../store/playback.ts';
import { getState } from '../../store/store.ts';
import { isAtEnd } from '../../store/story.ts';
import { describeChange, describeDivergence, SAME_RUN_TEXT } from '../../text/editor.ts';
import { runToOpen } from './chosen-text.ts';

/**
 * - run: the user chose Run. Only this plays, and starts a lesson.
 * - look: they skipped a line, or asked for a line's moment.
 * - undo: they undid or redid something that was run, which isn't an edit if it's an action.
 */
export type RerunCause = 'run' | 'look' | 'undo';

export interface RerunRequest {
  readonly text: string;
  /** Text that was run before. */
  readonly before: string;
  readonly cause: RerunCause;
}

/** Maximum number of events at which the hashes of both runs are compared. */
const COMPARED_EVENTS_MAX = 60;

/** Resolves to the summary, or to null if the text can't run. */
export async function rerunScenario(request: RerunRequest): Promise<string | null> {
  // The new run doesn't wait for a long jump, or for the old run's steps.
  if (isUnderWay(getState())) pause();
  return (await enqueue((turn) => rerun(turn, request))) ?? null;
}

async function rerun(turn: Turn, request: RerunRequest): Promise<string | null> {
  const { playback } = getState();
  await halt(turn);

  const { text, before, cause } = request;
  const { scenario, cursor, clicks, lessonProgress } = getState();
  const source = runToOpen(text);
  const change = { text: source.text, before: runToOpen(before).text, cause };
  const id = change.text === change.before ? scenario.id : null;
  const events = comparedEvents(cursor.event);
  const old = await fetchHashes(events);

  // A run that hasn't begun has no place to keep.
  const place = cause === 'run' && cursor.event === 0 ? null : await findPlace(turn);

  const isOpen = await loadRun(turn, {
    id,
    ...source,
    event: null,
    clicks: [],
    origins: replaceClicksSection(text, clicks) === text ? clickOrigins(getState()) : undefined,
    isOwn: isOwnAfter(change, scenario),
    lesson: cause === 'run' ? null : formatLessonProgress(lessonProgress),
    plays: false,
  });
  if (!isOpen) return null;

  const isKept = await returnToPlace(turn, place);
  const divergence = isKept ? await compareRuns(events, old) : '';
  if (cause === 'run' && playsOn(playback, isKept)) resume(turn);
  return `${describeChange(countChangedLines(before, text))} ${divergence}`.trim();
}

/** Edits that restore a built-in scenario give it back. */
function isOwnAfter({ text, before, cause }: RerunRequest, scenario: State['scenario']): boolean {
  const bare = replaceClicksSection(text, []);
  if (bare === scenario.text) return scenario.isOwn || (text !== before && cause !== 'undo');
  return !libraryScenarios().some((builtIn) => builtIn.text === bare);
}

/**
 * A run that had stopped at its end goes on if the edit has added to it. A new script plays, unless it has an
 * introduction to read.
 */
function playsOn({ kind }: Playback, isKept: boolean): boolean {
  const state = getState();
  if (state.run === null || state.lessonProgress !== null || isAtEnd(state)) return false;
  if (isKept) return kind === 'playing' || kind === 'stopped';

  const { isDemonstration, hasGuide, mark } = state.run;
  return !isDemonstration && !hasGuide && mark === null;
}

/** Returns a sentence about where the runs diverge. */
async function compareRuns(events: readonly number[], old: readonly string[]): Promise<string> {
  const now = await fetchHashes(events);
  const divergence = findDivergence(events, (i) => old[i] === now[i]);
  if (divergence !== null) return describeDivergence(divergence.after, divergence.upTo);
  return events.length === 0 ? '' : SAME_RUN_TEXT;
}

function comparedEvents(event: number): number[] {
  const step = Math.max(1, Math.ceil(event / COMPARED_EVENTS_MAX));
  const events: number[] = [];
  for (let at = step; at < event; at += step) events.push(at);
  return event === 0 ? events : [...events, event];
}
