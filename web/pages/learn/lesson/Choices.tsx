/** The possible answers to a step's question. */
import type { ReactElement } from 'react';
import { chooseAnswer } from '../../../run/lesson.ts';
import { ChoiceList } from './ChoiceList.tsx';
import type { LessonStepProps } from './step.ts';

export function AnswerChoices({ progress: { phase, answer, right }, beat }: LessonStepProps): ReactElement | null {
  if (beat.ask === null) return null;

  return (
    <ChoiceList
      choices={beat.answerOrder.map((index) => ({ index, text: beat.answers[index]?.text }))}
      chosen={answer}
      right={phase === 'over' ? right : null}
      onChoose={phase === 'told' ? chooseAnswer : null}
    />
  );
}
