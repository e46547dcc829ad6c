// What comes from the files in docs/courses: the page's copy of them, the course plan's table, and the lessons in each
// handout.

import { readFileSync } from 'node:fs';
import { assert } from '../../src/base/assert.ts';
import { joinWithAnd } from '../../src/base/english.ts';
import { listCourseMaterial } from '../../src/cli/course-material.ts';
import { isLab, isLesson, lessonNumber, tasksOf, type Course } from '../../src/lab/course.ts';
import { findLab, LABS } from '../../src/lab/labs.ts';
import { LAB_PREPARATION } from '../../src/lab/preparation.ts';
import { readCourse } from '../../src/lab/read-course.ts';
import { readHeaderField } from '../../src/scenario/header.ts';

/** In the order in which Learn offers them. */
const COURSE_NAMES = ['full', 'one-week', 'replicated-log'];

/** The full course's weeks, each with its last lesson or lab. */
const WEEKS = [
  ['1', 'happen', 'quorums, commits, and lost replies'],
  ['2', 'order', 'elections, partitions, ensemble sizes, and fsync'],
  ['3', 'lock', 'znodes, watches, sessions, versions, and locks'],
  ['4', 'repair', 'more recipes. Read sections 1 to 3 of the ZooKeeper paper'],
  ['5', 'lessons/12-the-day-they-forgot', 'discovery, synchronization, and a real bug'],
  [
    '6',
    'lessons/13-now-you',
    'snapshots, primary order, and performance. Read the rest of that paper, and the Zab paper beside [the specification](specification.md)',
  ],
  ['Exam', 'find', ''],
  ['Project', 'log', 'The Zab, Raft, or Paxos paper'],
] as const;

const LESSON_LINK = /\[[^\]]+\]\([./]+scenarios\/(lessons\/[^)]+)\.yaml\)/g;
const NEEDED_LESSONS = new RegExp(`(?<=The lessons )(?:${LESSON_LINK.source}(?:,? and |, )?)+(?= prepare you)`);
const PLAN_ROWS = /(?<=\| Week \|.*\n.*\n)(?:\|.*\n)+/;

const handoutOf = (id: string): string => `labs/${findLab(id)!.folder}/handout.md`;

export const COURSE_FILES: Readonly<Record<string, () => string>> = {
  'web/store/courses.generated.json': () =>
    `${JSON.stringify(Object.fromEntries(COURSE_NAMES.map((name) => [name, load(name)])), null, 2)}\n`,
  'docs/teaching.md': () => replaceIn(readFileSync('docs/teaching.md', 'utf8'), PLAN_ROWS, planRows(load('full'))),
  ...Object.fromEntries(LABS.map(({ id }) => [`docs/${handoutOf(id)}`, () => linkHandout(id)])),
};

function load(name: string): Course {
  const file = `docs/courses/${name}.yaml`;
  const { course, warnings } = readCourse(readFileSync(file, 'utf8'), file, listCourseMaterial(new Map(), new Map()));
  assert(warnings.length === 0, warnings.join('\n'));
  return course;
}

function planRows(course: Course): string {
  const left = tasksOf(course);
  const rows = WEEKS.map(([week, last, topics]) => {
    const tasks = left.splice(0, left.findIndex(({ id }) => id === last) + 1);
    const lessons = tasks.filter(isLesson).map(({ id }) => lessonNumber(course, id));
    const range = lessons.length === 1 ? lessons[0] : `${lessons[0]} to ${lessons.at(-1)}`;
    const labs = tasks.filter(isLab);
    const cells = [
      week,
      lessons.length === 0 ? topics : `${range}: ${topics}`,
      labs.map(({ id, number }) => `[${number}](${handoutOf(id)})`).join(' and '),
      labs.map(({ hours }) => hours).join(' + '),
    ];

    return `| ${cells.join(' | ')} |\n`;
  });
  assert(left.length === 0, 'every lesson and lab has a week');
  return rows.join('');
}

/** A lesson's number depends on the course, so handouts use its title. */
function linkHandout(lab: string): string {
  const link = (id: string): string =>
    `[${readHeaderField(readFileSync(`scenarios/${id}.yaml`, 'utf8'), 'name')}](../../../scenarios/${id}.yaml)`;

  const text = readFileSync(`docs/${handoutOf(lab)}`, 'utf8').replaceAll(LESSON_LINK, (_, id: string) => link(id));
  return replaceIn(text, NEEDED_LESSONS, joinWithAnd(LAB_PREPARATION.get(lab)!.lessons.map(link)));
}

function replaceIn(text: string, part: RegExp, by: string): string {
  assert(part.test(text), `"${text.split('\n')[0]}" has nothing that matches ${part.source}`);
  return text.replace(part, by);
}
