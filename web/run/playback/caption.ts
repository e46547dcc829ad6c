/**
 * Picks the caption. Playback chooses its own, and a run that isn't playing describes the current step or event, or
 * else the state.
 */
import { withPeriod } from '../../../src/base/english.ts';
import { isUsersRequest } from '../../../src/view/live/shown-steps.ts';
import type { Step } from '../../../src/view/live/steps.ts';
import { EVENTS_MAX } from '../../protocol/protocol.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { revealedExplanation, type State } from '../../store/state.ts';
import { isAtEnd, isFollowingStep } from '../../store/story.ts';
import { CAPTION_TEXT, eventCaption, statusCaptions, voteText } from '../../text/captions.ts';
import { stepCaption, stepText } from '../../text/steps.ts';
import { isAtStep } from './pacer.ts';

/** Next crosses a quiet stretch in several presses, which would otherwise all say the same. */
const QUIET_MIN_US = 14_000_000;

export function currentCaption(state: State): string {
  const { caption, cursor, live, narration, invariants, internalError, run } = state;
  const isPlaying = isRunPlaying(state);
  if (run === null) return '';
  if (isPlaying && caption !== null) return caption.text;

  const { vote } = live;
  const step = live.progress.current;
  const title = revealedExplanation(state)?.steps.findLast(({ event }) => event === cursor.event)?.title;
  if (title !== undefined) return withPeriod(title);
  if (cursor.event === 0) return CAPTION_TEXT.start;
  if (cursor.event >= EVENTS_MAX) return CAPTION_TEXT.full;

  const hasEnded = invariants.first === null && isAtEnd(state);
  const isOver = hasEnded || (invariants.first === null && cursor.nextAt === null && internalError === null);
  if (
    step !== null &&
    (isAtStep(cursor, step) || (isFollowingStep(state) && !hasEnded)) &&
    (!isOver || step.facts.kind !== 'fault')
  ) {
    const { text } = stepCaption(step, state, true);
    return !isPlaying && awaitsPlay(step) ? `${text} ${CAPTION_TEXT.paused}` : text;
  }

  if (isOver) return hasEnded && cursor.nextAt !== null ? CAPTION_TEXT.scriptEnded : CAPTION_TEXT.nothingLeft;
  if (vote !== null && cursor.time === cursor.at) return voteText(vote);

  const { routineWrite } = live.progress;
  if (routineWrite !== null && !isPlaying) return stepText(routineWrite.facts, false, run);

  // Background traffic doesn't interrupt the story of a request.
  const isAtNarration = narration?.event === cursor.event && cursor.time === cursor.at && step?.focus === undefined;
  const aboutEvent = isAtNarration ? eventCaption(state) : null;
  const quietUs = cursor.time - (live.step?.at ?? cursor.time);
  if ((run.isDemonstration || run.hasPrograms) && step === null && quietUs >= QUIET_MIN_US) {
    return `${CAPTION_TEXT.quiet(quietUs)} ${statusCaptions(state)[0].text}`;
  }

  return (aboutEvent ?? (step === null ? statusCaptions(state)[0] : stepCaption(step, state, true))).text;
}

/** Whether the step is the user's own fault or request, which has no effect until the run continues. */
function awaitsPlay({ facts, sequence }: Step): boolean {
  if (facts.kind === 'fault') return facts.actions[0].isByUser && !facts.actions[0].isRepair;
  return facts.kind === 'request' && isUsersRequest(sequence);
}
