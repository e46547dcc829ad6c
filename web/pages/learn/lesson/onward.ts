/** Where a lesson leads. */
import { isLesson, tasksFrom, type CourseLab } from '../../../../src/lab/course.ts';
import { isPitfall } from '../../../../src/scenario/pitfall.ts';
import type { RunInfo } from '../../../protocol/protocol.ts';
import { countsAsLesson, findScenario } from '../../../run/scenarios.ts';
import { EMBEDDED } from '../../../store/embed.ts';
import { isLabFinished } from '../../../store/lab-scores.ts';
import { currentCourse } from '../../../store/site-course.ts';

export interface Onward {
  /** The next lesson; null after the course's last one. */
  readonly lesson: string | null;
  /** The unfinished labs before it. */
  readonly labs: readonly CourseLab[];
}

/**
 * Returns where the lesson leads; null for nowhere. One outside the course leads to its first `next`, if that's a
 * lesson. A pitfall leads back instead.
 */
export function findOnward(id: string | null, { next: [next] }: RunInfo): Onward | null {
  if (isPitfall(id)) return null;

  const [current, ...later] = tasksFrom(currentCourse(), id);
  if (current === undefined) {
    const isNextLesson = next !== undefined && countsAsLesson(findScenario(next));
    return isNextLesson ? { lesson: next, labs: [] } : null;
  }

  const labs: CourseLab[] = [];
  for (const stop of later) {
    if (isLesson(stop)) return { lesson: stop.id, labs };
    if (EMBEDDED === null && !isLabFinished(stop.id)) labs.push(stop);
  }

  return { lesson: null, labs };
}
