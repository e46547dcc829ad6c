/** What Story has open. The caption asks too, so that it doesn't repeat it. */
import type { Step } from '../../../src/view/live/steps.ts';
import { findChartedStep } from '../../../src/view/live/story-rows.ts';
import { currentCaption } from '../../run/playback/caption.ts';
import { isRunPlaying } from '../../store/playback.ts';
import type { State } from '../../store/state.ts';
import { heldExchange, isAtEnd, showsStoryRows, toldViolation } from '../../store/story.ts';
import { CAPTION_TEXT } from '../../text/captions.ts';
import { stepText } from '../../text/steps.ts';

/** The step whose row is marked. Up to a violation, its numbered steps take the place of the rows. */
export function openStep(state: State): Step | null {
  const { current, rows } = state.live.progress;
  if (current === null || current.sequence.first <= lastNumberedEvent(state)) return null;
  if (isAtEnd(state) && current.event !== state.cursor.event) return null;
  return rows.some(({ first, isSetup }) => isSetup && first === current.sequence.first) ? null : current;
}

/** The step whose exchange is open as a chart. */
export function chartedStep(state: State): Step | null {
  const { loop, progress } = state.live;
  const held = heldExchange(state);
  if (held !== null) return progress.rows.find(({ first }) => first === held.first)?.steps.at(-1) ?? null;

  // A chart would only flash by among an application's steps.
  if (state.run?.hasPrograms === true && isRunPlaying(state)) return null;

  // A loop has elections without end, and its card says why.
  const step = findChartedStep(progress.rows, openStep(state), loop === null ? progress.phase : null);
  return step !== null && step.sequence.first > lastNumberedEvent(state) ? step : null;
}

/** The first event of the row that's open as a chart; 0 for none. */
export function chartedRow(state: State): number {
  const first = heldExchange(state)?.first ?? chartedStep(state)?.sequence.first ?? 0;
  return first > lastNumberedEvent(state) ? first : 0;
}

/** 0 if Story has no numbered steps. */
export function lastNumberedEvent(state: State): number {
  return toldViolation(state)?.steps.at(-1)?.event ?? 0;
}

/** The part of the caption that Story's rows say already; '' for none. */
export function markedSentence(state: State): string {
  if (!showsStoryRows(state)) return '';

  const caption = currentCaption(state);
  const isAtNumberedStep =
    !isRunPlaying(state) && toldViolation(state)?.steps.some(({ event }) => event === state.cursor.event) === true;
  if (isAtNumberedStep || chartedRow(state) > 0 || caption === CAPTION_TEXT.scriptEnded) return caption;

  const step = openStep(state);
  const sentence = step === null ? '' : stepText(step.facts, false, state.run);
  return caption.startsWith(sentence) ? sentence : '';
}
