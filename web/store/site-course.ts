/**
 * The course that the site shows: the one that `zablab page --include` has put into its HTML, or else the reader's
 * choice of ours.
 */
import { stopsOf, type Course } from '../../src/lab/course.ts';
import courses from './courses.generated.json' with { type: 'json' };
import { readSetting, saveSetting } from './saved-settings.ts';

/**
 * By the names of their files in docs/courses. `npm run generate` reads those, so that the page needs no YAML parser
 * for them.
 */
const BUILT_IN_COURSES = courses as Readonly<Record<keyof typeof courses, Course>>;

const OWN_COURSE = readOwnCourse();

function readOwnCourse(): Course | null {
  if (typeof document === 'undefined') return null;
  return JSON.parse(document.querySelector('#zablab-course')?.textContent ?? 'null') as Course | null;
}

/** Returns the courses that a reader can choose from, by name. An instructor's course is the only one on its site. */
export function listCourses(): [name: string, course: Course][] {
  return OWN_COURSE === null ? Object.entries(BUILT_IN_COURSES) : [];
}

const findCourse = (name: string | null): Course | undefined => listCourses().find(([each]) => each === name)?.[1];

/** `wanted` is the name in Learn's address, which counts for more than the stored choice. */
export function currentCourse(wanted = ''): Course {
  return OWN_COURSE ?? findCourse(wanted) ?? findCourse(readSetting('course')) ?? BUILT_IN_COURSES.full;
}

export function chooseCourse(name: string): void {
  if (findCourse(name) !== undefined) saveSetting('course', name);
}

/** Whether links and search lead to ZooKeeper's seven services. An instructor's course has them only among its extras. */
export function offersServices(): boolean {
  return OWN_COURSE?.hasExtras ?? true;
}

/** Whether the site's instructor has left this lesson or lab out. No list shows it then, but links to it still work. */
export function isLeftOut(id: string): boolean {
  return OWN_COURSE !== null && !OWN_COURSE.hasExtras && !stopsOf(OWN_COURSE).some((stop) => stop.id === id);
}
