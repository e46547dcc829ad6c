/** What a step's keys, and the reader's place in it, allow its picture to show. */
import type { StepScope } from '../../../../src/view/lesson/step-picture.ts';
import type { BeatInfo } from '../../../protocol/protocol.ts';

/** Returns the first event of the step that `event` belongs to. That's an earlier step while the reader watches it again. */
export function stepStart(begun: readonly number[], event: number): number {
  return begun.findLast((each) => each <= event) ?? event;
}

/** `begun` holds the first event of each step up to this one. */
export function stepScope(beat: BeatInfo, begun: readonly number[], event: number, isAnswered: boolean): StepScope {
  const start = stepStart(begun, event);
  const previous = begun.findLast((each) => each < start) ?? (beat.hasSetup ? 0 : start);

  const isAsking = beat.ask !== null && !isAnswered;
  const withheld = isAsking || beat.ask === null ? beat.withhold : [];
  return {
    start,
    recallsFrom: event === start || beat.hasSetup ? previous : start,
    pointed: beat.show,
    hasTree: beat.panes.includes('znodes'),
    withheld: isAsking || withheld.includes('sessions') ? [...withheld, 'countdowns'] : withheld,
  };
}
