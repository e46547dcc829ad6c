/**
 * Progress of a lesson as a part of a link: `<phase>-<lines left>.<selected answer>.<right answer>.<since>`, followed
 * by the events at which its beats began; or `left`. A reader who reloads the page or opens the link continues from
 * there. A link may also hold just a step's number.
 *
 * `step-3`, and progress without the lines left, count a lesson's steps as they were first released.
 */
import type { BeatInfo } from '../protocol/protocol.ts';
import { fromStoredStep, isCutStep, releasedSteps, toStoredStep, type StepPlace } from '../store/released-steps.ts';
import type { LessonProgress, RunPosition } from '../store/state.ts';
import { UNPLAYED } from './first-beat.ts';

const LEFT = 'left';
const PHASES = ['setup', 'told', 'running', 'over', 'astray'] as const satisfies readonly LessonProgress['phase'][];

/** The start or the end of a beat, given by its index. */
export interface StepAddress {
  readonly beat: number;
  readonly isOver: boolean;
}

export function formatLessonProgress(progress: LessonProgress | null, id: string | null): string {
  if (progress === null) return LEFT;
  const { phase, todo, answer, right, since, begun } = progress;
  const events = Array.from(
    { length: toStoredStep(id, begun.length) },
    (_, i) => begun[fromStoredStep(id, i + 1) - 1]?.event,
  );
  return [`${phase}-${todo}`, answer, right, Math.floor(since), ...events].join('.');
}

/** Parses `3` or `step-3` in a link to the lesson `id`; null for any other text. */
export function parseStepAddress(text: string, id: string | null): StepAddress | null {
  const [, prefix, number] = /^(step-)?([1-9]\d?)$/.exec(text) ?? [];
  if (number === undefined) return null;
  const place = prefix === undefined ? undefined : releasedSteps(id)?.places[Number(number) - 1];
  return { beat: (place?.step ?? fromStoredStep(id, Number(number))) - 1, isOver: place?.at === 'end' };
}

/**
 * Parses the progress; null for a lesson that was left and for invalid text. A newly opened run has one branch with the
 * whole past, so every place is on branch 0.
 */
export function parseLessonProgress(text: string, id: string | null): LessonProgress | null {
  const [head = '', ...numbers] = text.split('.');
  const [, name, todo] = /^([a-z]+)(?:-(\d{1,4}))?$/.exec(head) ?? [];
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
  const progress = {
    ...UNPLAYED,
    beat: begun.length - 1,
    phase,
    since,
    todo: Number(todo ?? 0),
    answer,
    right,
    begun: places,
    bound: [],
  };

  const released = todo === undefined ? releasedSteps(id) : undefined;
  return released === undefined ? withoutCutSteps(progress, id) : renumber(progress, released.places);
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

/** A challenge needs its setup, so progress that it has replaced resumes at the end of the step before it. */
function renumber(old: LessonProgress, places: readonly StepPlace[]): LessonProgress | null {
  const place = places[old.beat];
  if (place === undefined) return null;

  const steps = place.at === 'before' ? place.step - 1 : place.step;
  const begun = old.begun.filter((_, i) => places[i]?.step !== places[i - 1]?.step).slice(0, steps);
  return {
    ...old,
    beat: begun.length - 1,
    begun,
    ...(place.at !== 'start' && { phase: 'over', answer: -1, right: -1 }),
  };
}

/** Progress in a step that was cut resumes at the end of the step before it. */
function withoutCutSteps(stored: LessonProgress, id: string | null): LessonProgress {
  const begun = stored.begun.filter((_, i) => !isCutStep(id, i + 1));
  return {
    ...stored,
    beat: begun.length - 1,
    begun,
    ...(isCutStep(id, stored.begun.length) && { ...UNPLAYED, phase: 'over' }),
  };
}
