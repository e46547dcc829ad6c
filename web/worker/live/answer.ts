/** Looks ahead for the answer to the user's latest request, so that the prompt can go there without the slow motion. */
import { lastEventAtOrBefore, traceRowAt } from '../../../src/ensemble/trace.ts';
import { checkpointsOf } from '../../../src/simulation/simulation.ts';
import type { Position } from '../../../src/view/live/course.ts';
import { LINGER_US } from '../../../src/view/live/progress.ts';
import { isShown, isUsersRequest, WRITE_STEPS } from '../../../src/view/live/shown-steps.ts';
import type { Step } from '../../../src/view/live/steps.ts';
import type { SkippedRequests } from '../../protocol/protocol.ts';
import { moveTo } from '../seek.ts';
import { activeBranch, cursorEvent, EVENTS_PER_REQUEST, extendBranch, type Session } from '../session.ts';
import { lookAhead } from './course.ts';
import { findEndFrom } from './ending.ts';

/** A request that takes longer is waiting for something, such as a quorum or a lock, and that wait is part of the run. */
const ANSWER_MAX_US = 1_000_000;
/**
 * By then, the other servers have applied a write too, and Story has closed its chart and those of the watches that it
 * fired.
 */
const AFTER_ANSWER_US = 1.5 * LINGER_US;

/** Returns where the latest request is over. It's null if the cursor is past that, or if the request can't finish now. */
export function findAnswer(session: Session): Position | null {
  const request = findLatestRequest(session);
  const end = request === undefined ? null : findEnd(lookAhead(session), request);
  return end !== null && (end.event > cursorEvent(session) || end.time > session.time) ? end : null;
}

/** Moves on from a request that the user has just made, if it's one of those to skip. */
export function skipToAnswer(session: Session, skips: SkippedRequests): void {
  const request = findLatestRequest(session);
  if (request === undefined || (skips === 'reads' && request.sequence.count === WRITE_STEPS)) return;

  const rest = findAnswer(session);
  if (rest !== null) moveTo(session, { rest });
}

function findLatestRequest(session: Session): Step | undefined {
  const here = cursorEvent(session);
  const { steps } = activeBranch(session).eventLog.live;
  return steps.findLast(({ event, sequence }) => event <= here && event === sequence.first && isUsersRequest(sequence));
}

/**
 * The way to the end passes no takeover, violation, or end of the story, and after the answer, nothing else that
 * playback would show.
 */
function findEnd(ahead: Session, request: Step): Position | null {
  const here = cursorEvent(ahead);
  const until = ahead.time + ANSWER_MAX_US;
  const { eventLog, simulation } = activeBranch(ahead);
  const { steps } = eventLog.live;
  const later = steps.indexOf(request) + 1;
  const findStep = (isWanted: (step: Step) => boolean): Step | undefined => steps.slice(later).find(isWanted);
  const findReply = (): Step | undefined =>
    findStep(({ sequence, facts }) => sequence.first === request.event && facts.kind === 'reply');

  if (findReply() === undefined) extendBranch(ahead, until, EVENTS_PER_REQUEST, () => findReply() !== undefined);
  const reply = findReply();
  if (reply?.facts.kind !== 'reply' || !reply.facts.isAnswered || reply.at > until) return null;

  const time = reply.at + AFTER_ANSWER_US;
  extendBranch(ahead, time, EVENTS_PER_REQUEST);
  const isOtherNews = (step: Step): boolean =>
    isShown(step, false) && !isUsersRequest(step.sequence) && step.sequence.topic !== 'watch';
  const news = findStep(
    (step) => step.event > here && (step.event > reply.event ? isOtherNews(step) : step.facts.kind === 'established'),
  );
  const violated = simulation.monitor.checker.violations[0]?.event ?? 0;
  const stop = Math.min(news?.event ?? Infinity, violated > here ? violated : Infinity, findEndFrom(ahead, here));
  if (stop <= reply.event) return null;

  const { trace } = checkpointsOf(simulation);
  const event = Math.min(stop - 1, lastEventAtOrBefore(trace, time));
  return { event, time: Math.min(time, traceRowAt(trace, event + 1)?.at ?? time) };
}
