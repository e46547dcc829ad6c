/** Groups the built-in scenarios for `zablab list`, with the everyday ones first. */

import { listCourseLessons } from '../course-material.ts';
import type { ListJson } from './list-json.ts';

type Scenarios = NonNullable<ListJson['scenarios']>;

/** A short list names the scenarios of the first groups, and only counts the others. */
const NAMED_GROUPS = 3;
const GROUPS = Object.entries({
  failures: 'Crashes, partitions, and power loss',
  basics: 'Elections, writes, watches, and sessions',
  apps: 'Applications that you can break',
  pitfalls: 'Mistakes in using ZooKeeper, and their cures',
  experiments: 'Questions that compare settings',
  services: 'Recipes and server features',
  sync: 'How a leader synchronizes a follower',
  lessons: 'The course',
  bugs: 'One scenario for each bug',
  releases: 'Other bugs of ZooKeeper releases',
  models: 'Small models for `zablab explore`',
});

/** Returns each section's title and rows. */
export function groupScenarios(scenarios: Scenarios, isShort: boolean): [string, string[][]][] {
  const groups = GROUPS.map(([folder, about]) => ({
    folder,
    about,
    members: scenarios.filter(({ id }) => id.startsWith(`${folder}/`)),
  }));

  const sections = groups.map(({ folder, about, members }): [string, string[][]] => [
    `${about} (${members.length})`,
    folder === 'lessons' ? lessonRows(members) : members.map(({ id, name }) => [id, name]),
  ]);
  if (!isShort) return sections;

  const counts = groups
    .slice(NAMED_GROUPS)
    .map(({ folder, about, members }) => [`${folder}/`, String(members.length).padStart(3), about]);
  return [
    ...sections.slice(0, NAMED_GROUPS),
    ['More scenarios (to list them, add --level detail or --search WORDS)', counts],
  ];
}

/** The number in a lesson's ID isn't its place in the course. A lesson that the course doesn't have yet comes last. */
function lessonRows(lessons: Scenarios): string[][] {
  const course = listCourseLessons();
  const numbered = course.flatMap((stop, i) =>
    lessons.filter(({ id }) => id === stop).map(({ id, name }) => [id, `${String(i + 1).padStart(2)}. ${name}`]),
  );
  return [...numbered, ...lessons.filter(({ id }) => !course.includes(id)).map(({ id, name }) => [id, name])];
}
