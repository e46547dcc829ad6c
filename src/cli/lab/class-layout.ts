/** Tells a class from one student's project. Both can hold several copies of a lab's file, so only the names around those differ. */

/** Words in the names of a project's directories and versions. */
const PROJECT_WORDS = new Set(
  `src source sources lib code app main java python ts js go dist build out bin target test tests doc docs lab labs runs hints project work
  old older new final draft backup backups bak copy of version versions v attempt try tmp temp archive orig original previous latest fixed
  starter template handout example examples solution solutions my mine part step milestone raft zab paxos`.split(/\s+/),
);

const wordsOf = (name: string): string[] => name.toLowerCase().match(/\p{L}+/gu) ?? [];

const CLASS_NAME = /^((all|class|late|students|submissions|section([ _-][a-z])?)[\d _-]*)+(\.zip)?$/i;

export const isClassName = (name: string): boolean => CLASS_NAME.test(name);

/** A number alone, or a long one, may be a student's ID. */
function mayNameStudent(name: string, lab: string): boolean {
  const words = wordsOf(name);
  if (name.startsWith('.')) return false;
  return words.length === 0 || /\d{5}/.test(name) || words.some((word) => word !== lab && !PROJECT_WORDS.has(word));
}

/** Counts the students that these paths may stand for. Each lists the directories above one file, and then the prefix of its name. */
export function countStudents(paths: readonly (readonly string[])[], lab: string): number {
  const branches = new Map<string, string[][]>();
  for (const [name, ...rest] of paths) {
    const key = name?.replace(/\.zip$/i, '').replace(/( - Copy| copy| ?\(\d+\))$/, '');
    if (key !== undefined && branches.get(key)?.push(rest) === undefined) branches.set(key, [rest]);
  }
  return [...branches].reduce((sum, [name, below]) => sum + Math.max(Number(mayNameStudent(name, lab)), countStudents(below, lab)), 0);
}
