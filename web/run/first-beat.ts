/** The parts of a lesson's playback that are needed before the lesson's own code has loaded. */
import type { BeatDestination, BeatInfo } from '../protocol/protocol.ts';
import type { LessonProgress, State } from '../store/state.ts';

/** Progress within a beat that hasn't been played. */
export const UNPLAYED = {
  todo: 0,
  startedAt: null,
  answer: -1,
  right: -1,
  verdict: null,
  isHeld: false,
} as const satisfies Partial<LessonProgress>;

/** State of a lesson at its first beat; null for a run without a lesson. */
export function firstBeat({ run, cursor, branches }: State): LessonProgress | null {
  const beat = run?.beats[0];
  if (beat === undefined) return null;
  const phase = beat.hasSetup ? 'setup' : isAutomaticBeat(beat) ? 'running' : 'told';
  const branch = branches.branches[branches.active]?.id ?? 0;
  return { beat: 0, phase, since: cursor.time, ...UNPLAYED, begun: [{ branch, event: cursor.event }], bound: [] };
}

/** Whether the beat runs without any action or choice by the reader. */
export function isAutomaticBeat({ isStill, isGoal, ask, lines }: BeatInfo): boolean {
  return !isStill && !isGoal && ask === null && lines.length === 0;
}

export function beatDestination({ beat, begun, since, todo, bound }: LessonProgress, time: number): BeatDestination {
  return { time, beat, from: begun.at(-1)?.event ?? 0, since, todo, bound };
}
