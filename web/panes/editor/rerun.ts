/** Runs a changed text in place of the previous one, at the same event if requested, and summarizes what changed. */
import { replaceClicksSection } from '../../../src/scenario/click.ts';
import { findDivergence } from '../../../src/scenario/divergence.ts';
import { countChangedLines } from '../../../src/view/compare/changed-lines.ts';
import type { Cursor } from '../../../src/view/frame.ts';
import { fetchHashes } from '../../run/connection.ts';
import { enqueuePaused, halt, move, pause } from '../../run/controller.ts';
import { formatLessonProgress } from '../../run/lesson-progress.ts';
import { loadRun } from '../../run/load-run.ts';
import type { Turn } from '../../run/queue.ts';
import { clickOrigins } from '../../store/state.ts';
import { isUnderWay } from '../../store/playback.ts';
import { getState } from '../../store/store.ts';
import { describeChange, describeDivergence, SAME_RUN_TEXT } from '../../text/editor.ts';
import { seedForEditedText } from './worker-requests.ts';

export interface RerunRequest {
  readonly text: string;
  /** Text that was run before. */
  readonly before: string;
  readonly keepsPlace: boolean;
}

/** Maximum number of events at which the hashes of both runs are compared. */
const COMPARED_EVENTS_MAX = 60;

/** Resolves to the summary, or to null if the text can't run. */
export async function rerunScenario(request: RerunRequest): Promise<string | null> {
  // The new run doesn't wait for a long jump, or for the old run's steps.
  if (isUnderWay(getState())) pause();
  return (await enqueuePaused((turn) => rerun(turn, request))) ?? null;
}

async function rerun(turn: Turn, { text, before, keepsPlace }: RerunRequest): Promise<string | null> {
  const { scenario, cursor, clicks, lessonProgress } = getState();
  const id = text === before ? scenario.id : null;
  const events = keepsPlace ? comparedEvents(cursor.event) : [];
  const old = await fetchHashes(events);

  const isOpen = await loadRun(turn, {
    id,
    text,
    seed: seedForEditedText(text),
    overrides: scenario.overrides,
    event: null,
    clicks: [],
    origins: replaceClicksSection(text, clicks) === text ? clickOrigins(getState()) : undefined,
    lesson: keepsPlace ? formatLessonProgress(lessonProgress, id) : null,
    plays: !keepsPlace,
  });
  if (!isOpen) return null;

  const divergence = keepsPlace ? await restoreCursor(turn, cursor, events, old) : '';
  return `${describeChange(countChangedLines(before, text))} ${divergence}`.trim();
}

/** Returns to the same event if both runs are identical up to there, otherwise to the same time. Returns a sentence about where the runs diverge. */
async function restoreCursor(turn: Turn, cursor: Cursor, events: readonly number[], old: readonly string[]): Promise<string> {
  await halt(turn);
  if (!(await move(turn, { jumpTo: cursor.time }))) return '';

  const now = await fetchHashes(events);
  const divergence = findDivergence(events, (i) => old[i] === now[i]);
  if (divergence !== null) return describeDivergence(divergence.after, divergence.upTo);

  await move(turn, { rest: cursor });
  return events.length === 0 ? '' : SAME_RUN_TEXT;
}

function comparedEvents(event: number): number[] {
  const step = Math.max(1, Math.ceil(event / COMPARED_EVENTS_MAX));
  const events: number[] = [];
  for (let at = step; at < event; at += step) events.push(at);
  return event === 0 ? events : [...events, event];
}
