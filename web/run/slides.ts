/** The slides of presentation mode: the scenario's question, the run itself, its violation, and the answers. */
import { scriptPhase } from '../store/outline.ts';
import type { State } from '../store/state.ts';
import { getState, update } from '../store/store.ts';
import { awaitSteps, halt } from './controller.ts';
import { moveByStep } from './next-step.ts';
import { enqueue } from './queue.ts';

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

/**
 * Handles the presenter's keys. At the end of a run, the violation comes first and the answers follow with the next
 * key.
 */
export function stepSlide(direction: 1 | -1): void {
  void enqueue(async (turn) => {
    if (getState().lessonProgress !== null) return (await import('./lesson.ts')).stepLesson(turn, direction);

    await halt(turn);
    await awaitSteps(turn);
    const state = getState();
    const slide = currentSlide(state);
    if (direction === 1 && scriptPhase(state) === 'after' && slide === 'violation') {
      update((draft) => void (draft.isAnswered = true));
    } else if (direction === -1 && state.isAnswered && slide === 'answers') {
      update((draft) => void (draft.isAnswered = false));
    } else if (direction === -1 || slide !== 'answers') await moveByStep(turn, direction);
  }, 'press');
}
