/**
 * Paces playback for reading. Traffic and timeouts run in real time. At each step, the clock rests for as long as the
 * caption takes to read, and then takes the course to the next step, as Next does. It reads no clock and no store, so
 * tests can play a run without a browser.
 */
import type { Cursor } from '../../../src/view/frame.ts';
import { timeOnCourse, type Course, type Position } from '../../../src/view/live/course.ts';
import { isShown, isUsersRequest, type Pace } from '../../../src/view/live/shown-steps.ts';
import type { Step } from '../../../src/view/live/steps.ts';
import type { CourseTarget } from '../../protocol/protocol.ts';
import type { State } from '../../store/state.ts';
import { statusCaptions, type Caption } from '../../text/captions.ts';
import { actionsText, stepCaption } from '../../text/steps.ts';

export type PacedView = Pick<State, 'cursor' | 'live' | 'narration' | 'invariants' | 'run' | 'slowUntil'>;

/**
 * A course that the clock is on. It's `planned` until the worker has answered, and `over` once its end has been
 * requested.
 */
type Glide =
  | { readonly phase: 'planned' }
  | { readonly phase: 'moving' | 'over'; readonly course: Course; readonly since: number };

export interface Pacer {
  /** Milliseconds of playback so far. They don't pass while the tab is hidden. */
  now: number;
  caption: Caption | null;
  captionSince: number;
  /** When the caption's text last changed. */
  textSince: number;
  /** The caption that's waiting to be shown, and since when. */
  waiting: { readonly key: string; readonly since: number } | null;
  /** Event of the last step that has had its caption. */
  passed: number;
  /** That step, until the clock runs in real time again. */
  step: Step | null;
  /** When the clock may leave that step; null once it has looked for the next one. */
  leavesAt: number | null;
  glide: Glide | null;
  /** The requests that the user made up to this event play in real time. */
  hurriedUntil: number;
}

/**
 * What the clock does next: stay, wait for a course, be at a time on it or at its end, or run at a multiple of real
 * time.
 */
export type ClockMove = { readonly pace: Pace } & (
  | { readonly kind: 'hold' }
  | { readonly kind: 'plan'; readonly target: CourseTarget; readonly take: (course: Course | null) => void }
  | { readonly kind: 'glide'; readonly time: number }
  | { readonly kind: 'arrive'; readonly end: Position }
  | { readonly kind: 'run'; readonly factor: number }
);

export const CAPTION_MIN_MS = 1500;
const MS_PER_WORD = 200;
/** A state must last this long to replace a caption that's still true, so that passing states don't flash up. */
const STEADY_MS = 400;
/** Minimum time between updates of a caption in which only a number changes, unless it's a countdown. */
const FIGURE_MS = 5000;
/** A wait that's longer than this in virtual time is sped up so that it plays in this much real time. */
const WAIT_MAX_US = 20_000_000;
/** The same for TCP's backoff, during which there's nothing to watch. */
const BACKOFF_MAX_US = 4_000_000;
const FACTOR_MAX = 60;

export function makePacer(): Pacer {
  return {
    now: 0,
    caption: null,
    captionSince: 0,
    textSince: 0,
    waiting: null,
    passed: 0,
    step: null,
    leavesAt: 0,
    glide: null,
    hurriedUntil: 0,
  };
}

/**
 * Shows the caption about an event, or else the one about the state, and returns whether it's showing. The previous
 * caption first gets its time, but only for as long as it's true.
 */
export function offerCaption(
  pacer: Pacer,
  view: Pick<PacedView, 'cursor' | 'live' | 'invariants'>,
  aboutEvent: Caption | null,
): boolean {
  const { caption: shown, now } = pacer;
  const truths = statusCaptions(view);
  const caption = aboutEvent ?? truths[0];
  const current = shown?.isAboutState === true ? (truths.find(({ key }) => key === shown.key) ?? null) : shown;
  if (current !== null && current.text !== shown?.text && (current.isCounting || now - pacer.textSince >= FIGURE_MS)) {
    Object.assign(pacer, { caption: current, textSince: now });
  }

  if (pacer.waiting?.key !== caption.key) pacer.waiting = { key: caption.key, since: now };
  if (current?.key === caption.key) return true;

  const isSteady = !caption.isAboutState || now - pacer.waiting.since >= STEADY_MS;
  if (current !== null && (!isSteady || now - pacer.captionSince < CAPTION_MIN_MS)) return false;

  showCaption(pacer, caption);
  return true;
}

function showCaption(pacer: Pacer, caption: Caption): void {
  Object.assign(pacer, { caption, captionSince: pacer.now, textSince: pacer.now });
}

/** If the user has just injected or ended a fault, says so at once, without holding the clock for it. */
export function passUserAction(pacer: Pacer, { live: { action, step }, run }: PacedView): void {
  if (action?.isByUser !== true) return;

  // The step has all the actions of a menu item, such as the kill, the wipe, and the start of a wipe.
  const actions =
    step?.event === action.event && step.facts.kind === 'fault' ? step.facts.actions : ([action] as const);
  const text = actionsText(actions, run);
  pacer.passed = action.event;
  showCaption(pacer, { key: `action ${action.event}`, text, isCounting: false, isAboutState: false });
}

/** Whether the cursor is in a slow replay, which shows every step. */
export function isSlowReplay({ cursor, slowUntil }: Pick<PacedView, 'cursor' | 'slowUntil'>): boolean {
  return cursor.event < slowUntil;
}

/** An action may have put off the step that the clock was heading for. */
export function leaveCourse(pacer: Pacer): void {
  Object.assign(pacer, { glide: null, step: null, leavesAt: null });
}

/** Ends the slow motion of the requests that the user has made so far. */
export function passRequests(pacer: Pacer, { cursor }: PacedView): void {
  leaveCourse(pacer);
  pacer.hurriedUntil = cursor.event;
  if (pacer.caption?.isAboutState === false) pacer.caption = null;
}

/** Returns for how much longer the clock stays at a step, so that its caption can be read. */
export function readingTimeLeftMs({ glide, leavesAt, now }: Pacer): number {
  return glide === null && leavesAt !== null ? leavesAt - now : 0;
}

function isHurried({ hurriedUntil }: Pacer, { sequence }: Step): boolean {
  return isUsersRequest(sequence) && sequence.first <= hurriedUntil;
}

/** With `isStill`, for reduced motion, the clock jumps instead of gliding. */
export function nextClockMove(pacer: Pacer, view: PacedView, isStill: boolean): ClockMove {
  const { live } = view;
  const { glide, now } = pacer;
  const isSlow = isSlowReplay(view);
  const paceOf = (step: Step | null): Pace => ({ factor: 0, step: step && shownAs(step, isSlow) });
  const reached = findReachedStep(glide, view);
  if (reached !== null && reached.event !== pacer.passed && !isHurried(pacer, reached)) {
    const caption = stepCaption(reached, view, isSlow);
    if (!offerCaption(pacer, view, caption)) return { kind: 'hold', pace: paceOf(reached) };

    const holdMs = Math.max(CAPTION_MIN_MS, MS_PER_WORD * caption.text.split(' ').length);
    Object.assign(pacer, { passed: reached.event, step: reached, leavesAt: now + holdMs });
    if (glide === null) return plan(pacer, 'current', paceOf(reached));
  }

  const pace = paceOf(pacer.step ?? live.progress.current);
  if (glide?.phase === 'planned') return { kind: 'hold', pace };

  if (glide?.phase === 'moving') {
    const time = isStill ? null : timeOnCourse(glide.course, now - glide.since);
    if (time !== null) return { kind: 'glide', time, pace };
    pacer.glide = { ...glide, phase: 'over' };
    return { kind: 'arrive', end: glide.course.end, pace };
  }

  pacer.glide = null;
  if (pacer.leavesAt !== null) {
    if (now < pacer.leavesAt) return { kind: 'hold', pace };
    pacer.leavesAt = null;
    if (live.progress.current !== null) return plan(pacer, isSlow ? 'all' : 'shown', pace);
  }

  pacer.step = null;
  offerCaption(pacer, view, null);
  const factor = Math.min(FACTOR_MAX, Math.max(1, Math.ceil(neededSpeedup(view))));
  return { kind: 'run', factor, pace: { factor, step: null } };
}

/** How many times too long the present wait would be in real time. */
function neededSpeedup({ cursor, live: { countdowns, backoff, flow } }: PacedView): number {
  if (countdowns[0] !== undefined) return countdowns[0].lengthUs / WAIT_MAX_US;
  if (backoff !== null) return backoff.lengthUs / BACKOFF_MAX_US;
  return flow === 'none' ? cursor.scriptWaitUs / WAIT_MAX_US : 0;
}

/** The step whose caption is due: the one that the course has passed, or the one at which the worker stopped. */
function findReachedStep(glide: Glide | null, view: PacedView): Step | null {
  const { cursor, live } = view;
  if (glide !== null) {
    return glide.phase !== 'planned' && cursor.event >= glide.course.step.event ? glide.course.step : null;
  }
  return live.step !== null && isAtStep(cursor, live.step) && isShown(live.step, isSlowReplay(view)) ? live.step : null;
}

/** A course without messages is left to real time. */
function plan(pacer: Pacer, target: CourseTarget, pace: Pace): ClockMove {
  const planned = { phase: 'planned' } as const;
  pacer.glide = planned;
  const take = (course: Course | null): void => {
    if (pacer.glide !== planned) return;
    pacer.glide =
      course?.legs.some(({ hasMessages }) => hasMessages) === true
        ? { phase: 'moving', course, since: pacer.now }
        : null;
  };
  return { kind: 'plan', target, take, pace };
}

export function isAtStep({ event, time }: Cursor, step: Step): boolean {
  return step.event === event && step.at === time;
}

/** The last step of a brief sequence stands alone. */
function shownAs(step: Step, isSlow: boolean): Step {
  const { sequence } = step;
  return sequence.isBrief && !isSlow ? { ...step, index: 1, sequence: { ...sequence, count: 1 } } : step;
}
