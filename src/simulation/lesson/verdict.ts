/** Decides whether a challenge is solved, and says what's missing. The page and the command share this. */

import { formatDuration } from '../../base/duration.ts';
import { pluralize } from '../../base/english.ts';
import type { LessonBeat } from '../../scenario/lesson/beat-schema.ts';
import { listGoals } from '../../scenario/lesson/challenge.ts';
import { findFailedTest } from './fault-tests.ts';
import { describeMissingGoal } from './missing-goal.ts';
import { playStep, type StepHost, type StepLimits, type StepPosition, type StepStatus } from './play-step.ts';
import { listReaderActions } from './reader-actions.ts';
import { afterLines, branchRun, hostStep, untilDecided } from './simulation-host.ts';
import { partHolds, type Loss, type StepHistory } from './step-history.ts';

export interface ChecklistItem {
  readonly text: string;
  readonly state: 'open' | 'met' | 'failed';
  /** What the run has instead; '' if there's nothing to add. */
  readonly found: string;
}

export interface ChallengeVerdict {
  readonly checklist: readonly ChecklistItem[];
  readonly loss: Loss | null;
  /** The event before the action that lost the challenge. */
  readonly undoTo: number;
}

/** Keeps the page responsive under a workload. The reader can always wait by hand. */
const LOOKAHEAD_EVENTS_MAX = 5000;

/** Like `playStep`, but an answer that reaches the goal also has to survive the challenge's faults. */
export function playCheckedStep(host: StepHost, start: StepPosition, limits: StepLimits): StepStatus {
  const status = playStep(host, start, limits);
  const loss = status.isOver ? findFailedTest(host) : null;
  if (loss === null) return status;

  Object.assign(host.history, { loss, heldSince: null });
  return { ...status, isOver: false };
}

/** Whether the run would reach the goal without another action. */
export function needsOnlyTime(host: StepHost): boolean {
  const ahead = hostStep(branchRun(host), host.history.beat, host.history);
  return playStep(ahead, afterLines(ahead), untilDecided(ahead, LOOKAHEAD_EVENTS_MAX)).isOver;
}

export function challengeVerdict(host: StepHost, isSolved: boolean): ChallengeVerdict {
  const { beat, loss, from } = host.history;
  const failedTest = loss?.replay?.name;
  const item = (text: string, isMet: boolean): ChecklistItem => ({
    text,
    state: isSolved || isMet ? 'met' : 'open',
    found: '',
  });
  return {
    checklist: [
      ...listGoals(beat).map(({ text, when }) => checkGoal(host, text, when)),
      ...describeTiming(beat).map((text) => item(text, failedTest !== undefined)),
      ...(failedTest === undefined ? [] : [{ text: failedTest, state: 'failed', found: '' } as const]),
      ...checkMoves(host.history, isSolved),
    ],
    loss,
    undoTo: listReaderActions(host).findLast(({ behind }) => behind < (loss?.event ?? Infinity))?.behind ?? from,
  };
}

function checkMoves({ beat, moves }: StepHistory, isSolved: boolean): ChecklistItem[] {
  if (beat.moves === undefined) return [];
  const advice = moves === beat.moves && !isSolved ? 'so wait or reset' : 'and waiting is free';
  const text = `It takes at most ${pluralize(beat.moves, 'move')} (${moves} used, ${advice})`;
  if (moves > beat.moves) return [{ text, state: 'failed', found: '' }];
  return [{ text, state: isSolved ? 'met' : 'open', found: '' }];
}

function describeTiming({ notBefore, for: span }: LessonBeat): string[] {
  return [
    ...(notBefore === undefined ? [] : [`That's true after ${formatDuration(notBefore)} or more`]),
    ...(span === undefined ? [] : [`It stays that way for ${formatDuration(span)}`]),
  ];
}

function checkGoal({ history, context }: StepHost, text: string, when: string): ChecklistItem {
  const state = context();
  const unmet = history.conditions.get(when)?.find((part) => !partHolds(history, state, part));
  if (unmet === undefined) return { text, state: 'met', found: '' };
  return { text, state: 'open', found: describeMissingGoal(history, state, unmet) };
}
