/**
 * A course: lessons, labs, and other stops in order. `read-course.ts` makes one from a file, and ours are in
 * docs/courses.
 */

export interface CourseLesson {
  readonly kind: 'lesson';
  /**
   * A scenario's name. The number in a name is only part of that name: a lesson's number is its place among the
   * course's lessons.
   */
  readonly id: string;
  readonly title: string;
  readonly about: string;
  /** Numbers of the steps that are challenges. */
  readonly challenges: readonly number[];
}

/** Enough to offer a lab without loading its grader. */
export interface CourseLab {
  readonly kind: 'lab';
  readonly id: string;
  /** The built-in lab that it is or extends, or else the ID in its lab.yaml. */
  readonly baseId: string;
  readonly number: number;
  readonly title: string;
  /** Null for an instructor's lab. */
  readonly hours: string | null;
  /** The lesson whose end offers the lab; null if none comes before it. */
  readonly offeredBy: string | null;
}

/** A scenario without steps. A lecture is one that asks a question, which is then its `about`. */
export interface CourseScenario {
  readonly kind: 'scenario' | 'lecture';
  readonly id: string;
  readonly title: string;
  readonly about: string;
}

/** Problems to practice. Its ID is their kind, or the name of a scenario that has `problem`. */
export interface CoursePractice {
  readonly kind: 'practice';
  readonly id: string;
  readonly title: string;
  readonly about: string;
}

export const COURSE_PAGES = ['warm-up', 'zab', 'raft'] as const;

interface CoursePage {
  readonly kind: 'page';
  readonly id: (typeof COURSE_PAGES)[number];
}

/** A stop that a reader can finish. Only these count toward their progress. */
export type CourseTask = CourseLesson | CourseLab;
export type CourseStop = CourseTask | CourseScenario | CoursePractice | CoursePage;

export interface Course {
  readonly title: string;
  readonly about: string;
  /** What the reader can do at the end, with the key words between asterisks; '' if the file doesn't say. */
  readonly goal: string;
  /** Whether the site also lists what the course leaves out. */
  readonly hasExtras: boolean;
  readonly parts: readonly { readonly title: string; readonly stops: readonly CourseStop[] }[];
}

export const isLesson = (stop: CourseStop): stop is CourseLesson => stop.kind === 'lesson';
export const isLab = (stop: CourseStop): stop is CourseLab => stop.kind === 'lab';
export const isScenario = (stop: CourseStop): stop is CourseScenario =>
  stop.kind === 'scenario' || stop.kind === 'lecture';

export const stopsOf = ({ parts }: Course): CourseStop[] => parts.flatMap(({ stops }) => stops);
export const tasksOf = (course: Course): CourseTask[] =>
  stopsOf(course).filter((stop) => isLesson(stop) || isLab(stop));
export const lessonsOf = (course: Course): CourseLesson[] => stopsOf(course).filter(isLesson);
export const labsOf = (course: Course): CourseLab[] => stopsOf(course).filter(isLab);

/** Returns the lessons and labs from this one on, or nothing if it isn't part of the course. */
export function tasksFrom(course: Course, id: string | null): CourseTask[] {
  const tasks = tasksOf(course);
  const index = tasks.findIndex((task) => task.id === id);
  return index === -1 ? [] : tasks.slice(index);
}

/** Returns the lesson's number in the course, or 0 if it isn't part of it. */
export function lessonNumber(course: Course, id: string | null): number {
  return lessonsOf(course).findIndex((lesson) => lesson.id === id) + 1;
}
