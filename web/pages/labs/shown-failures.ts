/** Chooses the failures that a report opens with. One that's on screen stays as it is while the grading continues. */
import { indexOfFirstMistake, isPassed, mainReasons } from '../../../src/lab/first-mistake.ts';
import type { GradedItem } from '../../../src/lab/grade.ts';
import { isSameRun } from '../../../src/lab/last-failure.ts';
import type { ShownGrade } from './grading.ts';

export interface ShownFailure {
  readonly mark: GradedItem;
  /** Whether it's the last failure's run, the first public scenario that fails, or an item of the final grade. */
  readonly origin: 'retry' | 'preview' | 'grade';
  /** The reasons that the final grade added after the failure appeared. */
  readonly laterReasons: readonly string[];
}

/** Returns the last failure if it still happens, and then the first mistake unless that's the same run. */
export function listShownFailures(grade: ShownGrade): ShownFailure[] {
  const { retried } = grade;
  const first = findFirstMistake(grade);
  if (retried === null || isPassed(retried)) return first === null ? [] : [first];

  const again = { mark: retried, origin: 'retry', laterReasons: [] } as const;
  if (first === null) return [again];
  if (!isSameRun(retried, first.mark)) return [again, first];

  // Only the grade minimizes a run of lab 7, which shortens its story.
  return [first.mark.storySteps === undefined ? again : { ...again, mark: first.mark }];
}

function findFirstMistake({ marks, preview }: ShownGrade): ShownFailure | null {
  const final = marks[indexOfFirstMistake(marks)];
  const isPreviewed = preview !== null && (marks.length === 0 || final?.title === preview.title);
  if (!isPreviewed) return final === undefined ? null : { mark: final, origin: 'grade', laterReasons: [] };

  const laterReasons = mainReasons(final ?? preview).filter((each) => !mainReasons(preview).includes(each));
  return { mark: preview, origin: 'preview', laterReasons };
}
