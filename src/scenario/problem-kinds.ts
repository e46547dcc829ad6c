/** The values of a scenario's `problem`. src/practice sets and marks them. */

export const PROBLEM_KINDS = ['winners', 'entries', 'reads', 'history'] as const;

export type ProblemKind = (typeof PROBLEM_KINDS)[number];

/** The other kinds are about requests. */
export function isAboutLogs(kind: ProblemKind | undefined): boolean {
  return kind === 'winners' || kind === 'entries';
}
