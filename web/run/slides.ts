/** The slides of presentation mode: the scenario's question, the run itself, its violation, and the answers. */
import type { State } from '../store/state.ts';
import { getState, update } from '../store/store.ts';
import { stepNarration } from './next-step.ts';
import { scriptPhase } from './outline.ts';

export type Slide = 'question' | 'run' | 'violation' | 'answers' | 'lesson';

export function currentSlide(state: State): Slide {
  if (state.lessonProgress !== null) return 'lesson';
  const phase = scriptPhase(state);
  if (phase === 'before') return 'question';
  const { first } = state.invariants;
  const isViolated = first !== null && first.event <= state.cursor.event;
  const hasAnswers = state.run !== null && (state.run.answer !== null || state.run.points.length > 0);
  if (phase === 'after' && hasAnswers && (!isViolated || state.isAnswered)) return 'answers';
  return isViolated ? 'violation' : 'run';
}

/** Handles the presenter's keys. At the end of a run, the violation comes first and the answers follow with the next key. */
export function stepSlide(direction: 1 | -1): void {
  const state = getState();
  const slide = currentSlide(state);
  if (slide === 'lesson') void import('./lesson.ts').then(({ stepLesson }) => stepLesson(direction));
  else if (direction === 1 && scriptPhase(state) === 'after' && slide === 'violation') update((draft) => void (draft.isAnswered = true));
  else if (direction === -1 && state.isAnswered && slide === 'answers') update((draft) => void (draft.isAnswered = false));
  else if (direction === -1 || slide !== 'answers') stepNarration(direction);
}
