/**
 * Moves the keyboard focus through a lesson: to a new question or challenge, to the button after an answer, and to the
 * end of the lesson. The focus moves only if it is already inside the lesson.
 */
import { useEffect, useRef, type RefObject } from 'react';
import type { LessonStepProps } from './step.ts';

export function useLessonFocus(
  box: RefObject<HTMLElement | null>,
  { progress, beat }: LessonStepProps,
  isLast: boolean,
): void {
  const isHere = useRef(false);
  useEffect(() => {
    const onFocus = ({ target }: FocusEvent): void => {
      isHere.current = target instanceof Node && box.current?.contains(target) === true;
    };
    document.addEventListener('focusin', onFocus);
    return () => document.removeEventListener('focusin', onFocus);
  }, [box]);
  const place = focusSelector({ progress, beat }, isLast);
  useEffect(() => {
    if (isHere.current && place !== null) {
      box.current?.querySelector<HTMLElement>(place)?.focus({ preventScroll: true });
    }
    // `progress.beat` is a dependency because the next question may have the same selector.
    // oxlint-disable-next-line react/exhaustive-effect-dependencies
  }, [box, progress.beat, place]);
}

/** Selector of the element to focus; null to leave the focus on the pressed button, which also runs the next step. */
function focusSelector({ progress: { phase }, beat }: LessonStepProps, isLast: boolean): string | null {
  if (isLast && (phase === 'over' || beat.isStill)) return '.lesson-end';
  // Next has just become "Show me a solution".
  if (beat.isGoal && (phase === 'setup' || phase === 'told')) return '.lesson-headline';
  if (beat.ask === null) return null;
  return phase === 'told' ? '.lesson-ask' : phase === 'over' ? '.lesson-actions > :last-child' : null;
}
