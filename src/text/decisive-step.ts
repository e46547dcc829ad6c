/** The words for the step at which a bug, or a student's code, decides the outcome. */

import { capitalize } from '../base/english.ts';

type Sides<T> = Readonly<Record<'bug' | 'fix', T>>;

interface DecisiveStep {
  readonly node: number;
  readonly mistake?: string | null;
  readonly studentCode?: string | null;
}

interface ContrastedStep {
  readonly contrast: Sides<readonly string[]> | null;
  readonly studentCode?: string;
}

/** Returns what the step's node does, or a whole clause if the step has no node. */
export function describeDeed({ node, mistake = null, studentCode = null }: DecisiveStep): string {
  if (node < 0) return `${studentCode ?? 'the bug'} takes effect`;
  return mistake ?? (studentCode === null ? 'hits the bug' : `acts on ${studentCode}`);
}

export function contrastLabels(studentCode: string | undefined): Sides<string> {
  return studentCode === undefined ? { bug: 'Bug', fix: 'Fix' } : { bug: capitalize(studentCode), fix: "ZooKeeper's" };
}

/** Returns a line for each side, or none if the step has no contrast. */
export function contrastLines({ contrast, studentCode }: ContrastedStep): string[] {
  const labels = contrastLabels(studentCode);
  return contrast === null
    ? []
    : [`${labels.bug}: ${contrast.bug.join(' → ')}`, `${labels.fix}: ${contrast.fix.join(' → ')}`];
}
