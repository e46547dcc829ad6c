/** The step of the lesson that's on the screen. */
import { isActionAllowed } from '../../src/scenario/lesson/beats.ts';
import type { BeatInfo } from '../protocol/protocol.ts';
import type { State } from './state.ts';

type LessonState = Pick<State, 'guide' | 'run'>;

export function currentStep({ guide, run }: LessonState): BeatInfo | undefined {
  return guide === null ? undefined : run?.beats[guide.beat];
}

/** Whether the reader may perform a script line. A step's limits end with the step. */
export function mayPerform(state: LessonState, verb: string, value: unknown): boolean {
  const allow = currentStep(state)?.allow ?? null;
  return allow === null || state.guide?.phase === 'over' || isActionAllowed(allow, verb, value);
}

export function isInChallenge(state: LessonState): boolean {
  return currentStep(state)?.isGoal === true && state.guide?.phase !== 'over';
}

export function mayChangeLinks(state: LessonState): boolean {
  return mayPerform(state, 'cut', '') || mayPerform(state, 'link', '');
}
