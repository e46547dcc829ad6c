// The parts of the manual that come from src/lab/course.ts: the course plan's table, and the lessons in each handout. The rest of those pages stays.

import { readFileSync } from 'node:fs';
import { assert } from '../../src/base/assert.ts';
import { joinWithAnd } from '../../src/base/english.ts';
import { COURSE_LABS, COURSE_LESSONS, COURSE_WEEKS, isLab, isLesson, type CourseLab, type CourseStop } from '../../src/lab/course.ts';
import { findLab } from '../../src/lab/labs.ts';

const NUMBERS = String.raw`\d+(?:(?:,? and|,| to) \d+)*`;
const NEEDED_LESSONS = new RegExp(`(?<=(?:follows|Start with) lessons )${NUMBERS}`);
const MENTIONED_LESSONS = new RegExp(`lessons? ${NUMBERS}`, 'gi');
const LESSON_LINK = /\[([^\]]+)\]\([./]+scenarios\/lessons\/[^)]+\)/g;
const PLAN_ROWS = /(?<=\| Week \|.*\n.*\n)(?:\|.*\n)+/;

const handoutOf = ({ id }: CourseLab): string => `labs/${findLab(id)!.folder}/handout.md`;

export const COURSE_FILES: Readonly<Record<string, () => string>> = {
  'docs/teaching.md': () => replaceIn(readFileSync('docs/teaching.md', 'utf8'), PLAN_ROWS, COURSE_WEEKS.map(planRow).join('')),
  ...Object.fromEntries(COURSE_LABS.map((lab) => [`docs/${handoutOf(lab)}`, () => linkHandout(lab)])),
};

function planRow({ week, topics, stops }: { week: string; topics: string; stops: readonly CourseStop[] }): string {
  const lessons = stops.filter(isLesson).map((id) => COURSE_LESSONS.indexOf(id) + 1);
  const labs = stops.filter(isLab);
  const cells = [
    week,
    lessons.length === 0 ? topics : `${formatRanges(lessons)}: ${topics}`,
    labs.map((lab) => `[${lab.number}](${handoutOf(lab)})`).join(' and '),
    labs.map(({ hours }) => hours).join(' + '),
  ];
  return `| ${cells.join(' | ')} |\n`;
}

function linkHandout(lab: CourseLab): string {
  const unlinked = readFileSync(`docs/${handoutOf(lab)}`, 'utf8').replaceAll(LESSON_LINK, '$1');
  const link = (text: string, number: string): string => `[${text}](../../../scenarios/${COURSE_LESSONS[Number(number) - 1]}.yaml)`;

  const text = replaceIn(unlinked, NEEDED_LESSONS, formatRanges(lab.needs));
  return text.replaceAll(MENTIONED_LESSONS, (mention) => mention.replaceAll(/(?:lesson )?(\d+)/gi, link));
}

/** For example "1 to 7, 17, and 18". */
function formatRanges(numbers: readonly number[]): string {
  const ranges: number[][] = [];
  for (const number of numbers) {
    if (numbers.includes(number - 1)) ranges.at(-1)!.push(number);
    else ranges.push([number]);
  }
  return joinWithAnd(ranges.flatMap((range) => (range.length > 2 ? `${range[0]} to ${range.at(-1)}` : range.map(String))));
}

function replaceIn(text: string, part: RegExp, by: string): string {
  assert(part.test(text), `"${text.split('\n')[0]}" has nothing that matches ${part.source}`);
  return text.replace(part, by);
}
