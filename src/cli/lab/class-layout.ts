/**
 * Tells a class from one student's project. Both can hold several copies of a lab's file in the same shape, so a shape
 * proves nothing. An entry is a class only if a name says so, or if nobody could be graded otherwise. Any other entry
 * that may be one is reported as unclear.
 */

import { LABS } from '../../lab/labs.ts';
import { parseMoodleName } from './student-names.ts';

export interface LayoutFile {
  /** The directories and archives between the entry and the file. */
  readonly directories: readonly string[];
  readonly name: string;
  /** The ID of the lab whose file this is; null for any other file. */
  readonly lab: string | null;
  /** The `alice` of `alice_vote.ts`. */
  readonly prefix: string | null;
}

/** A directory or an archive, with every file below it. */
export interface LayoutEntry {
  readonly name: string;
  readonly files: readonly LayoutFile[];
}

/** What an entry's neighbors say about it. Only those with a lab's file count. */
export interface Neighborhood {
  readonly isAlone: boolean;
  readonly mayAllBeClasses: boolean;
  readonly isAnyoneGradable: boolean;
}

export type Layout =
  | { readonly kind: 'student' | 'class' }
  /** `directories` lead from the entry to what may be the class, and `names` may be its students or sections. */
  | { readonly kind: 'unclear'; readonly directories: readonly string[]; readonly names: readonly string[] };

/**
 * Words in the names of a project's directories and versions. A missing one causes a needless warning, but changes no
 * score.
 */
const PROJECT_WORDS = new Set([
  ...`src source sources lib code app main java python ts js go dist build out bin target test tests doc docs lab labs runs hints project work
  hw homework assignment utils scripts report notes images screenshots old older new final draft drafts wip first second broken saved backup
  backups bak copy of version versions v attempt try tmp temp archive orig original previous latest fixed starter template handout example
  examples solution solutions my mine part step milestone raft zab paxos`.split(/\s+/),
  ...LABS.map(({ id }) => id),
]);
const CLASS_NAME = /^((all|class|late|students|submissions|section([ _-][a-z])?)[\d _-]*)+(\.zip)?$/i;
/** Canvas puts the student's name and two IDs before the name of a file. */
const CANVAS_NAME = /^(?:\D+_\d{3,}|(?:LATE_)?anon_[A-Za-z\d]{5})_\d{3,}_/;

export const isFromCourseSystem = (name: string): boolean => parseMoodleName(name) !== null || CANVAS_NAME.test(name);

export const mayBeClass = (entry: LayoutEntry): boolean => countAuthors(sharedFiles(entry)) > 1;

export function classifyEntry(
  entry: LayoutEntry,
  { isAlone, mayAllBeClasses, isAnyoneGradable }: Neighborhood,
): Layout {
  const files = sharedFiles(entry);
  const copies = files.filter(({ lab }) => lab !== null);
  const authors = countAuthors(copies);
  if (authors === 0) {
    // The names contradict each other in `class/test1` and `class/test2`.
    const names = [...new Set(copies.flatMap((file) => namesAbove(file).slice(0, 1)))];
    return CLASS_NAME.test(entry.name) && names.length > 1
      ? { kind: 'unclear', directories: [], names }
      : { kind: 'student' };
  }

  const isInClass = copies.every(({ directories }) => directories.some((name) => CLASS_NAME.test(name)));
  const isNamed = CLASS_NAME.test(entry.name) || countEnrolled(entry) > 1 || (mayAllBeClasses && isInClass);
  if (isNamed || (authors > 1 && !isAnyoneGradable)) return { kind: 'class' };

  // In a small class, the others may have misnamed their files or done another lab.
  const others = isAlone ? files.filter((file) => !copies.some((copy) => isBelow(file, copy.directories))) : [];
  return authors > 1 || isAlone ? findFork([...copies, ...others]) : { kind: 'student' };
}

/**
 * Leaves out the subdirectories of what's known to be one student's: a course system's entry, or a directory from `lab
 * start`.
 */
function sharedFiles({ name: top, files }: LayoutEntry): LayoutFile[] {
  if (isFromCourseSystem(top)) return [];
  const packages = new Set(
    files.filter(({ name }) => name === 'package.json').map(({ directories }) => directories.join('/')),
  );
  const isHandout = ({ directories, lab, prefix }: LayoutFile): boolean =>
    lab !== null &&
    prefix === null &&
    packages.has(directories.join('/')) &&
    !CLASS_NAME.test(directories.at(-1) ?? top);

  const handouts = files.filter(isHandout);
  return files.filter((file) => isHandout(file) || !handouts.some(({ directories }) => isBelow(file, directories)));
}

const isBelow = (file: LayoutFile, directories: readonly string[]): boolean =>
  directories.every((name, i) => file.directories[i] === name);

const namesAbove = ({ directories, prefix }: LayoutFile): string[] => [
  ...directories,
  ...(prefix === null ? [] : [prefix]),
];

/**
 * Counts the students that a course system has named. Canvas's IDs don't count, because a backup's date and time look
 * like them.
 */
function countEnrolled({ files }: LayoutEntry): number {
  const names = files.flatMap(({ directories, name }) => [...directories, name]).filter(isFromCourseSystem);
  return new Set(names.map((name) => parseMoodleName(name)?.number ?? name.replace(/\d.*/s, ''))).size;
}

/** Counts the students who may have done the same lab. */
function countAuthors(files: readonly LayoutFile[]): number {
  const labs = [...new Set(files.flatMap(({ lab }) => lab ?? []))];
  return Math.max(0, ...labs.map((id) => countStudents(files.filter(({ lab }) => lab === id).map(namesAbove))));
}

/** Finds the directory in which the files divide among names that may be students'. */
function findFork(all: readonly LayoutFile[]): Layout {
  const files = all.filter((file) => namesAbove(file).some(mayNameStudent));
  const first = files[0]?.directories ?? [];
  const directories = first.filter((_, i) => files.every((file) => isBelow(file, first.slice(0, i + 1))));
  const below = (file: LayoutFile): string[] => namesAbove(file).slice(directories.length);
  const hasAuthor = files.some((file) => file.lab !== null && below(file).some(mayNameStudent));
  if (!hasAuthor || countStudents(files.map(below)) < 2) return { kind: 'student' };
  return { kind: 'unclear', directories, names: [...new Set(files.flatMap((file) => below(file).slice(0, 1)))] };
}

function countStudents(paths: readonly (readonly string[])[]): number {
  const branches = new Map<string, string[][]>();
  for (const [name, ...rest] of paths) {
    const key = name?.replace(/\.zip$/i, '').replace(/( - Copy| copy| ?\(\d+\))$/, '');
    if (key !== undefined && branches.get(key)?.push(rest) === undefined) branches.set(key, [rest]);
  }
  return [...branches].reduce(
    (sum, [name, below]) => sum + Math.max(Number(mayNameStudent(name)), countStudents(below)),
    0,
  );
}

/** A number alone, or a long one, may be a student's ID. */
function mayNameStudent(name: string): boolean {
  if (name.startsWith('.') || /^\d{4}-\d\d-\d\d$/.test(name)) return false;
  const words =
    name
      .toLowerCase()
      .replace(/\.zip$/, '')
      .match(/\p{L}+/gu) ?? [];
  return words.length === 0 || /\d{5}/.test(name) || words.some((word) => !PROJECT_WORDS.has(word));
}
