/**
 * Progress of a lesson as a part of a link: `<phase>-<lines left>.<selected answer>.<right answer>.<since>`, followed
 * by the events at which its beats began; or `left`. A reader who reloads the page or opens the link continues from
 * there. A link may also hold just a step: `3` for its start, or `3-end`.
 */
import type { BeatInfo } from '../protocol/protocol.ts';
import type { LessonProgress, RunPosition } from '../store/state.ts';
import { UNPLAYED } from './first-beat.ts';

const LEFT = 'left';
const PHASES = ['setup', 'told', 'running', 'over', 'astray'] as const satisfies readonly LessonProgress['phase'][];

/** The start or the end of a beat, given by its index. */
export interface StepAddress {
  readonly beat: number;
  readonly isOver: boolean;
}

export function formatLessonProgress(progress: LessonProgress | null): string {
  if (progress === null) return LEFT;
  const { phase, todo, answer, right, since, begun } = progress;
  return [`${phase}-${todo}`, answer, right, Math.floor(since), ...begun.map(({ event }) => event)].join('.');
}

/** Parses `3` or `3-end`; null for any other text. */
export function parseStepAddress(text: string): StepAddress | null {
  const [, number, end] = /^([1-9]\d?)(-end)?$/.exec(text) ?? [];
  return number === undefined ? null : { beat: Number(number) - 1, isOver: end !== undefined };
}

/**
 * Parses the progress; null for a lesson that was left and for invalid text. A newly opened run has one branch with the
 * whole past, so every place is on branch 0.
 */
export function parseLessonProgress(text: string): LessonProgress | null {
  const [head = '', ...numbers] = text.split('.');
  const [, name, todo] = /^([a-z]+)-(\d{1,4})$/.exec(head) ?? [];
  const phase = PHASES.find((each) => each === name);
  const [answer = -1, right = -1, since = 0, ...begun] = numbers.map(Number);
  if (
    phase === undefined ||
    begun.length === 0 ||
    since < 0 ||
    ![answer, right, since, ...begun].every((number) => Number.isSafeInteger(number) && number >= -1)
  ) {
    return null;
  }

  const places = begun.map((event) => ({ branch: 0, event: Math.max(0, event) }));
  return {
    ...UNPLAYED,
    beat: begun.length - 1,
    phase,
    since,
    todo: Number(todo),
    answer,
    right,
    begun: places,
    bound: [],
  };
}

/**
 * Whether the run still has the start of an earlier beat. A rewind or a change of bugs leaves that on another branch,
 * and a link holds only the branch that's shown.
 */
export function hasBeatStart(
  beats: readonly Pick<BeatInfo, 'rewind' | 'bugs'>[],
  begun: readonly RunPosition[],
  place: number,
): boolean {
  return !beats.some(
    ({ rewind, bugs }, i) =>
      i > place && (bugs !== null || (rewind ?? Infinity) <= place) && begun[i]?.branch === begun[place]?.branch,
  );
}
