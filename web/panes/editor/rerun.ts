/** Runs a changed text in place of the previous one, at the same event if requested, and summarizes what changed. */
import { findDivergence } from '../../../src/scenario/divergence.ts';
import { countChangedLines } from '../../../src/view/compare/changed-lines.ts';
import type { Cursor } from '../../../src/view/frame.ts';
import { sendSideRequest, sendRequest, pause } from '../../run/controller.ts';
import { openRun } from '../../run/open-run.ts';
import { formatLessonProgress } from '../../run/lesson-progress.ts';
import { buildFrameRequest } from '../../run/frame-request.ts';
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
export async function rerunScenario({ text, before, keepsPlace }: RerunRequest): Promise<string | null> {
  pause();
  const { scenario, cursor, phase, lessonProgress } = getState();
  const events = keepsPlace && phase === 'ready' ? comparedEvents(cursor.event) : [];
  const old = await hashesAt(events);
  const opened = await openRun({
    id: text === before ? scenario.id : null,
    text,
    seed: seedForEditedText(text),
    overrides: scenario.overrides,
    event: null,
    clicks: [],
    lesson: keepsPlace ? formatLessonProgress(lessonProgress, text === before ? scenario.id : null) : null,
    plays: !keepsPlace,
  });
  if (opened !== 'open') return null;
  const said = describeChange(countChangedLines(before, text));
  const divergence = keepsPlace ? await restoreCursor(cursor, events, old) : '';
  return `${said} ${divergence}`.trim();
}

/** Returns to the same event if both runs are identical up to there, otherwise to the same time. Returns a sentence about where the runs diverge. */
async function restoreCursor(cursor: Cursor, events: readonly number[], old: readonly string[]): Promise<string> {
  await sendRequest({ type: 'frame', to: { time: cursor.time }, frameRequest: buildFrameRequest(getState()) });
  const now = await hashesAt(events);
  const divergence = findDivergence(events, (i) => old[i] === now[i]);
  if (divergence !== null) return describeDivergence(divergence.after, divergence.upTo);
  await sendRequest({ type: 'frame', to: { event: cursor.event }, frameRequest: buildFrameRequest(getState()) });
  return events.length === 0 ? '' : SAME_RUN_TEXT;
}

function comparedEvents(event: number): number[] {
  const step = Math.max(1, Math.ceil(event / COMPARED_EVENTS_MAX));
  const events: number[] = [];
  for (let at = step; at < event; at += step) events.push(at);
  return event === 0 ? events : [...events, event];
}

async function hashesAt(events: readonly number[]): Promise<readonly string[]> {
  if (events.length === 0) return [];
  const reply = await sendSideRequest({ type: 'hashes', events });
  return reply.type === 'hashes' ? reply.hashes : [];
}
