/** The parts of a lesson's playback that are needed before the lesson's own code has loaded. */
import type { BeatDestination, BeatInfo } from '../protocol/protocol.ts';
import { currentPosition, type LessonProgress, type State, type RunPosition } from '../store/state.ts';

/** Progress within a beat that hasn't been played. */
export const UNPLAYED = {
  todo: 0,
  startedAt: null,
  answer: -1,
  right: -1,
  verdict: null,
  isHeld: false,
  following: undefined,
} as const satisfies Partial<LessonProgress>;

/** State of a lesson at its first beat; null for a run without a lesson. */
export function firstBeat(state: State): LessonProgress | null {
  const beat = state.run?.beats[0];
  if (beat === undefined) return null;
  const phase = beat.hasSetup ? 'setup' : isAutomaticBeat(beat) ? 'running' : 'told';
  return { beat: 0, phase, since: state.cursor.time, ...UNPLAYED, begun: [beatStart(state)], bound: [] };
}

/** A link holds only the event at which each beat began, so Back doesn't return to the time either. */
export function beatStart(state: State): RunPosition {
  const { branch, event } = currentPosition(state);
  return { branch, event };
}

/** Whether the beat runs without any action or choice by the reader. */
export function isAutomaticBeat({ isStill, isGoal, ask, lines }: BeatInfo): boolean {
  return !isStill && !isGoal && ask === null && lines.length === 0;
}

export function beatDestination({ beat, begun, since, todo, bound }: LessonProgress, time: number): BeatDestination {
  const earlier = begun.slice(0, -1).map(({ event }) => event);
  return { time, beat, from: begun.at(-1)?.event ?? 0, earlier, since, todo, bound };
}
