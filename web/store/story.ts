/** What Story tells, and where the cursor is in it. */
import type { Draft } from 'immer';
import type { Explanation } from '../../src/explain/steps/explanation.ts';
import { REST_MAX_US } from '../../src/view/live/course.ts';
import { followsSteps } from './current-step.ts';
import { isRunPlaying } from './playback.ts';
import type { PinnedExchange, State } from './state.ts';
import { isPaneVisible, showsDemonstration, withPaneFirst } from './visible-panes.ts';

/** The explanation whose numbered steps Story lists and Next walks through; null if it goes by the run's own steps. */
export function toldViolation({ explanation, storyDetail, isProjecting, route }: State): Explanation | null {
  return storyDetail === 'steps' || isProjecting || route.page !== 'workbench' ? null : explanation;
}

/**
 * A demonstration that expects a violation tells it in its own lines, which go on past it. The user's actions need the
 * explanation.
 */
export function tellsOwnViolation(state: Pick<State, 'run' | 'clicks'>): boolean {
  const { run, clicks } = state;
  return run !== null && showsDemonstration(state) && run.breaks.length > 0 && clicks.length === 0;
}

export function heldExchange(state: State): PinnedExchange | null {
  const { pinnedExchange, cursor } = state;
  return !isRunPlaying(state) && pinnedExchange?.events.includes(cursor.event) === true ? pinnedExchange : null;
}

/** Whether the run has stopped at the end of its story. */
export function isAtEnd({ outlook: { end }, cursor, playback }: State): boolean {
  return playback.kind !== 'playing' && end?.event === cursor.event;
}

/**
 * Whether the cursor is at a step or among its messages, where Next rests. The picture then leaves out background
 * traffic.
 */
export function isFollowingStep(state: State): boolean {
  const { playback, live, cursor } = state;
  const step = live.progress.current;
  if (playback.kind === 'stepping') return true;
  if (step === null || playback.kind === 'playing' || !followsSteps(state)) return false;

  // Someone who steps through single events wants to see each one's message.
  const isAtOtherEvent = cursor.event !== step.event && cursor.time === cursor.at;
  return !isAtOtherEvent && cursor.time - step.at <= REST_MAX_US;
}

/**
 * How many steps the cursor has reached, and how many there are; null if the story has no end, or the cursor is past
 * it.
 */
export function storyPlace(state: State): State['outlook']['place'] {
  const steps = toldViolation(state)?.steps;
  if (steps === undefined) return state.outlook.place;

  const here = state.cursor.event;
  return steps.some(({ event }) => event >= here)
    ? { step: steps.filter(({ event }) => event <= here).length, of: steps.length }
    : null;
}

/** The steps among which the strip divides its room; null if it keeps linear time, as a live or a zoomed run does. */
export function stripSteps(state: State): State['outlook']['stops'] | null {
  const { timeline, timelineView, outlook, lessonProgress } = state;
  if (timeline === null || timeline.isEndless || timelineView !== null || lessonProgress !== null) return null;

  const steps = toldViolation(state)?.steps ?? outlook.stops;
  return steps.length > 1 ? steps : null;
}

/** Whether Story's rows are on the screen, as opposed to its events or another tab. */
export function showsStoryRows(state: State): boolean {
  return isPaneVisible(state, 'story') && state.storyDetail !== 'events';
}

export function showsEventList(state: State): boolean {
  return isPaneVisible(state, 'events') || (isPaneVisible(state, 'story') && state.storyDetail === 'events');
}

/**
 * Beside the picture, Code stays in front at a violation, because it marks the failed line and the next edit goes
 * there.
 */
export function keepsCodeInFront(state: State): boolean {
  return isPaneVisible(state, 'code') && !state.isNarrow;
}

/** Puts Story's rows in front, without leaving a page, a maximized pane, or Code. */
export function bringStoryForward(draft: Draft<State>): void {
  if (!keepsCodeInFront(draft)) draft.recentPanes = withPaneFirst(draft.recentPanes, 'story');
  draft.storyDetail = tellsOwnViolation(draft) ? 'steps' : 'violation';
}
