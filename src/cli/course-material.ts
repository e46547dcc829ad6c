/** What a course's file can name: the built-in scenarios and labs, and an instructor's own. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { lessonsOf } from '../lab/course.ts';
import type { Lab } from '../lab/lab.ts';
import { LABS } from '../lab/labs.ts';
import { readCourse, type AvailableLab, type CourseMaterial } from '../lab/read-course.ts';
import { listBuiltInScenarios } from './io/scenario-input.ts';
import { packageFolder } from './package-root.ts';

export const OWN_PREFIX = 'own/';

/** `scenarios` has texts by file name. An instructor's lab replaces the built-in one of the same name. */
export function listCourseMaterial(
  scenarios: ReadonlyMap<string, string>,
  labs: ReadonlyMap<string, Lab>,
): CourseMaterial {
  const readBuiltIn = (id: string): string => readFileSync(join(packageFolder, 'scenarios', `${id}.yaml`), 'utf8');
  const summarize = ({ id, number, title }: Lab, isBuiltIn: boolean): AvailableLab => ({
    id,
    number,
    title,
    isBuiltIn,
  });

  return {
    scenarios: new Map([
      ...listBuiltInScenarios().map((id) => [id, () => readBuiltIn(id)] as const),
      ...[...scenarios].map(([name, text]) => [OWN_PREFIX + name, () => text] as const),
    ]),
    labs: new Map([
      ...LABS.map((lab) => [lab.id, summarize(lab, true)] as const),
      ...[...labs].map(([name, lab]) => [name, summarize(lab, false)] as const),
    ]),
  };
}

/** Returns the built-in lessons' IDs, in the order of the full course. */
export function listCourseLessons(): string[] {
  const file = join(packageFolder, 'docs', 'courses', 'full.yaml');
  const { course } = readCourse(readFileSync(file, 'utf8'), file, listCourseMaterial(new Map(), new Map()));
  return lessonsOf(course).map(({ id }) => id);
}
