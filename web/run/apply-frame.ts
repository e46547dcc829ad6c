/** Puts the worker's replies into the store, and stops playback where they call for it. */
import { castDraft, type Draft } from 'immer';
import type { BranchFacts } from '../protocol/branch-facts.ts';
import {
  EVENTS_MAX,
  type BeatStatus,
  type CursorDestination,
  type RunSnapshot,
  type WorkerReply,
} from '../protocol/protocol.ts';
import { isChallengeLost } from '../store/current-step.ts';
import { stoppingPoint } from '../store/outline.ts';
import { PAUSED, STOPPED, isRunPlaying } from '../store/playback.ts';
import { currentPosition, type State } from '../store/state.ts';
import { getState, update } from '../store/store.ts';
import { bringStoryForward } from '../store/story.ts';
import { shareUnchanged } from '../store/structural-sharing.ts';
import { writeAddress } from './address-bar.ts';
import { animateTo, showTime } from './clock.ts';
import { dismiss, notify, notifyActionFailed } from './notify.ts';
import * as words from '../text/notices.ts';

type FrameReply = Extract<WorkerReply, RunSnapshot>;

/**
 * Returns the move that must follow if playback has stopped at this frame, and otherwise null. With `glides`, a short
 * step is animated.
 */
export function applyFrame(reply: FrameReply, glides: boolean): CursorDestination | null {
  const before = getState();
  storeSnapshot(reply, before);
  if (glides) animateTo(reply.frame.cursor.time, performance.now());
  else showTime(reply.frame.cursor.time);
  if (before.playback.kind === 'catching-up' && reply.catchingUpTo !== null) return null;

  if ('beat' in reply && reply.beat !== undefined) applyBeat(reply.beat);
  notifyAboutFrame(before);
  const next = stopPlayback(before);
  if (!isRunPlaying(getState()) || reply.branches.branches.length !== before.branches.branches.length) writeAddress();
  return next;
}

function storeSnapshot({ frame, facts, run, branches, clicks, lastActionText, bug }: RunSnapshot, before: State): void {
  const parts = shareUnchanged(before, {
    ...frame,
    run,
    branches,
    clicks,
    lastActionText,
    internalError: bug,
    progress: null,
  });
  const branch = branches.branches[branches.active];
  const isSameBranch = before.branches.branches.length === 0 || branch?.id === currentPosition(before).branch;

  update((draft) => {
    Object.assign(draft, parts);
    storeFacts(draft, facts);
    if (isSameBranch && callsForStory(frame, before)) bringStoryForward(draft);
    if (isSameBranch || branch === undefined) return;

    draft.scenario.overrides = castDraft(branch.overrides);
    draft.notices = draft.notices.filter((notice) => notice.of !== 'branch');
  });
}

/** A lesson leads up to its violation by itself, so it gets no explanation. */
export function storeFacts(draft: Draft<State>, facts: BranchFacts): void {
  const before = getState();
  const isLesson = before.lessonProgress !== null;
  Object.assign(draft, shareUnchanged(before, isLesson ? { ...facts, explanation: null, missingFacts: null } : facts));
}

/**
 * Whether the run has reached a violation for the first time. Someone who is editing shouldn't lose their tab at every
 * keystroke.
 */
function callsForStory({ invariants: { first } }: RunSnapshot['frame'], before: State): boolean {
  const isNew = first !== null && first.event > before.cursor.head;
  return isNew && before.lessonProgress === null && !before.isEditing;
}

/** Ends the beat at its last event, or when it has waited too long for that. */
function applyBeat({
  isOver,
  right,
  verdict,
  needsOnlyTime,
  todo,
  since,
  problems,
  isOverdue,
  startedAt,
}: BeatStatus): void {
  for (const text of problems) notifyActionFailed(text);

  update((draft) => {
    const progress = draft.lessonProgress;
    if (progress === null) return;

    const isAstray = progress.phase === 'running' && isOverdue;
    Object.assign(progress, { verdict, startedAt, isHeld: progress.isHeld && !needsOnlyTime });
    if (progress.todo > todo) Object.assign(progress, { todo, since });
    if (isOver || isAstray) Object.assign(progress, { phase: isOver ? 'over' : 'astray', right });
    if ((isOver || isAstray || isChallengeLost(draft)) && isRunPlaying(draft)) draft.playback = STOPPED;
  });
}

function notifyAboutFrame(before: State): void {
  const { internalError, refusal, cursor, run, notices } = getState();
  if (internalError !== null && internalError.functionError === undefined && !notices.some(({ id }) => id === 'bug')) {
    const { event, seed, message } = internalError;
    notify({
      id: 'bug',
      of: 'branch',
      kind: 'bug',
      ...words.internalErrorNotice(event, seed, message),
      offers: ['copy-link', 'restart'],
    });
  }

  if (cursor.head >= EVENTS_MAX && before.cursor.head < EVENTS_MAX) {
    notify({ id: 'full', of: 'branch', kind: 'info', ...words.runFullNotice(EVENTS_MAX), offers: ['restart'] });
  }

  // A rejected reconfiguration has its notice until another succeeds, or the run goes back before it.
  if (before.refusal !== null && before.refusal.event !== refusal?.event) dismiss('members');
  if (refusal !== null && refusal.event > before.cursor.event) {
    const offers = refusal.isBySettings && run?.recorded === null ? (['reconfigure'] as const) : [];
    notify({ id: 'members', of: 'branch', kind: 'warning', title: refusal.title, text: refusal.text, offers });
  }
}

/** Stops at a violation, at the end of the story or of a lesson's replay, and when nothing more can happen. */
function stopPlayback(before: State): CursorDestination | null {
  const state = getState();
  const { cursor, lessonReplay, run, clicks } = state;
  const isReplayOver = lessonReplay !== null && cursor.event >= lessonReplay.event;
  if (isReplayOver) update((draft) => void (draft.lessonReplay = null));
  if (!isRunPlaying(before)) return null;

  const violatedAt = findReachedViolation(before, state);
  const end = stoppingPoint(state)?.event ?? Infinity;
  const isAtEnd = before.cursor.event < end && end <= cursor.event;
  const playsOn = isRunPlaying(state) && violatedAt === null && !isAtEnd && !isReplayOver && cursor.nextAt !== null;
  if (playsOn) return null;

  update((draft) => {
    draft.playback = violatedAt === null ? STOPPED : PAUSED;
    // A guide sums up the run and suggests faults to try.
    if (violatedAt !== null || (isAtEnd && run?.hasGuide === true && clicks.length === 0)) bringStoryForward(draft);
  });

  // Playback may have passed several events at once, and its frames leave out what only a resting run shows.
  return violatedAt === null ? { stay: true } : { event: violatedAt };
}

/** A counterexample plays on past the mistakes that lead to its harm, and a lesson's step to its own end. */
function findReachedViolation(before: State, { invariants: { first }, verdict }: State): number | null {
  if (first === null || first.id === before.invariants.first?.id || before.lessonProgress?.phase === 'running') {
    return null;
  }
  return first.event >= (verdict.violation?.event ?? 0) ? first.event : null;
}
