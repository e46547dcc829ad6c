/** Where a lesson leads. */
import { isLesson, tasksFrom, type CourseLab } from '../../../../src/lab/course.ts';
import { scenarioKind } from '../../../../src/scenario/header.ts';
import type { RunInfo } from '../../../protocol/protocol.ts';
import { findScenario } from '../../../run/scenarios.ts';
import { EMBEDDED } from '../../../store/embed.ts';
import { isLabFinished } from '../../../store/lab-scores.ts';
import { currentCourse } from '../../../store/site-course.ts';

export interface Onward {
  /** The next lesson; null after the course's last one. */
  readonly lesson: string | null;
  /** The unfinished labs before it. */
  readonly labs: readonly CourseLab[];
}

/** A lesson outside the course leads to its first `next`, if that's a lesson. Otherwise, this returns null. */
export function findOnward(id: string | null, { next: [next] }: RunInfo): Onward | null {
  const [current, ...later] = tasksFrom(currentCourse(), id);
  if (current === undefined) {
    const isNextLesson = next !== undefined && scenarioKind(findScenario(next)?.text ?? '') === 'lesson';
    return isNextLesson ? { lesson: next, labs: [] } : null;
  }

  const labs: CourseLab[] = [];
  for (const stop of later) {
    if (isLesson(stop)) return { lesson: stop.id, labs };
    if (EMBEDDED === null && !isLabFinished(stop.id)) labs.push(stop);
  }

  return { lesson: null, labs };
}
