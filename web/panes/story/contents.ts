/** What Story has open. The caption asks too, so that it doesn't repeat it. */
import type { Step } from '../../../src/view/live/steps.ts';
import { findChartedStep } from '../../../src/view/live/story-rows.ts';
import { currentCaption } from '../../run/playback/caption.ts';
import { EMBEDDED } from '../../store/embed.ts';
import { isRunPlaying } from '../../store/playback.ts';
import type { State } from '../../store/state.ts';
import { heldExchange, isAtEnd, showsStoryRows, toldViolation } from '../../store/story.ts';
import { CAPTION_TEXT, statusCaptions } from '../../text/captions.ts';
import { stepText } from '../../text/steps.ts';

/** Returns the step whose row is marked. Up to a violation, its numbered steps take the place of the rows. */
export function openStep(state: State): Step | null {
  const { current, rows } = state.live.progress;
  if (current === null || current.sequence.first <= lastNumberedEvent(state)) return null;
  if (isAtEnd(state) && current.event !== state.cursor.event) return null;
  return rows.some(({ first, isSetup }) => isSetup && first === current.sequence.first) ? null : current;
}

/** Returns the step whose exchange is open as a chart. */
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

/** Returns the first event of the row that's open as a chart; 0 for none. */
export function chartedRow(state: State): number {
  const first = heldExchange(state)?.first ?? chartedStep(state)?.sequence.first ?? 0;
  return first > lastNumberedEvent(state) ? first : 0;
}

/** Returns the event of the last numbered step; 0 if Story has none. */
export function lastNumberedEvent(state: State): number {
  return toldViolation(state)?.steps.at(-1)?.event ?? 0;
}

/** Returns the sentence above the chart at the cursor. While the caption has the state, that's the chart's last step. */
export function chartSentence(state: State): string {
  if (!isCaptionAboutState(state)) return currentCaption(state);

  const step = chartedStep(state);
  return step === null ? '' : stepText(step.facts, false, state.run);
}

/** Returns the event of the cursor's step if `chartSentence` tells it; 0 otherwise. */
export function toldAboveChart(state: State): number {
  if (chartedRow(state) === 0 || isCaptionAboutState(state)) return 0;
  return openStep(state)?.event ?? 0;
}

/** Returns the caption, in which the state takes the place of whatever Story's rows say already. */
export function captionBesideStory(state: State): string {
  const caption = currentCaption(state);
  if (state.run === null || isCaptionAboutState(state)) return caption;

  const marked = showsStoryRows(state) ? markedSentence(state, caption) : '';
  const hint = caption.endsWith(CAPTION_TEXT.paused) ? CAPTION_TEXT.paused : '';
  const untold = caption.slice(marked.length, caption.length - hint.length).trim();

  const present = stateAtStep(state);
  const needsPresent = untold === '' || (isAfterClicks(state) && !untold.includes(statusCaptions(state)[0].text));
  const sentences = [untold, needsPresent ? present : '', marked === caption ? '' : hint];
  return sentences.filter((sentence) => sentence !== '').join(' ');
}

/** Returns the state. Among a request's steps, servers may be a write apart, so it doesn't say that they're in sync. */
function stateAtStep(state: State): string {
  const { condition, progress } = state.live;
  const topic = progress.current?.sequence.topic;
  const isAtRequest = topic === 'request' || topic === 'watch';
  const isHealthy = condition.kind === 'working' && condition.absent.length === 0;
  return isAtRequest && isHealthy ? CAPTION_TEXT.leads(condition.leader) : statusCaptions(state)[0].text;
}

/** Returns whether the user is looking at what their own actions did, with room for the state after a step's sentence. */
function isAfterClicks(state: State): boolean {
  const { clicks, cursor, route, isNarrow } = state;
  const hasRoom = route.page === 'workbench' && !isNarrow && EMBEDDED === null;
  return hasRoom && clicks.length > 0 && cursor.event > 0;
}

function isCaptionAboutState(state: State): boolean {
  if (isRunPlaying(state) && state.caption !== null) return state.caption.isAboutState;
  return currentCaption(state) === statusCaptions(state)[0].text;
}

/** Returns the start of the caption that Story's rows say already; '' for none. */
function markedSentence(state: State, caption: string): string {
  const isAtNumberedStep =
    !isRunPlaying(state) && toldViolation(state)?.steps.some(({ event }) => event === state.cursor.event) === true;
  if (isAtNumberedStep || chartedRow(state) > 0 || caption === CAPTION_TEXT.scriptEnded) return caption;

  const step = openStep(state);
  const sentence = step === null ? '' : stepText(step.facts, false, state.run);
  return caption.startsWith(sentence) ? sentence : '';
}
