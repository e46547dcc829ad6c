/** What a step's keys, and the reader's place in it, allow its picture to show. */
import type { StepScope } from '../../../src/view/lesson/step-picture.ts';
import type { BeatInfo } from '../../protocol/protocol.ts';
import type { LessonStepProps } from './lesson/step.ts';

/**
 * Returns the first event of the step that `event` belongs to. That's an earlier step while the reader watches it
 * again.
 */
export function stepStart(begun: readonly number[], event: number): number {
  return begun.findLast((each) => each <= event) ?? event;
}

export function isPastQuestion({ phase }: LessonStepProps['progress']): boolean {
  return phase !== 'setup' && phase !== 'told';
}

export function listWithheld({ ask, withhold }: BeatInfo, isAnswered: boolean): BeatInfo['withhold'] {
  return ask !== null && isAnswered ? [] : withhold;
}

export function allowedDetails(details: BeatInfo['draw'], { withheld }: StepScope): BeatInfo['draw'] {
  return details.filter((detail) => !withheld.some((each) => each === detail));
}

/** `begun` holds the first event of each step up to this one. */
export function stepScope(beat: BeatInfo, begun: readonly number[], event: number, isAnswered: boolean): StepScope {
  const start = stepStart(begun, event);
  const previous = begun.findLast((each) => each < start) ?? (beat.hasSetup ? 0 : start);

  const isAsking = beat.ask !== null && !isAnswered;

  // A reply from before a challenge could pass for its solution.
  const withheld = [...listWithheld(beat, isAnswered), ...(beat.isGoal ? (['replies'] as const) : [])];
  return {
    start,
    recallsFrom: event === start || beat.hasSetup ? previous : start,
    pointed: beat.show,
    hasTree: beat.panes.includes('znodes') && !withheld.includes('panes'),
    withheld: isAsking || withheld.includes('sessions') ? [...withheld, 'countdowns'] : withheld,
  };
}
