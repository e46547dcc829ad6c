/** Says which bugs of its release made a run fail. */

import { isModelOnly, modelOnlyMark } from '../text/bugs/model-only.ts';
import type { Run } from './run-scenario.ts';

export interface ReleaseBugs {
  /** The first invariant that the scenario doesn't expect to be violated. */
  readonly property: string;
  /** Every bug that this run needs for the violation. */
  readonly ids: readonly string[];
  /** Those of them that are to blame. Each title starts with the ID. */
  readonly bugs: readonly { readonly id: string; readonly title: string }[];
  /** A sentence about the others; empty if there are none. */
  readonly aside: string;
}

export function bugNoun({ bugs }: ReleaseBugs): string {
  return bugs.some(({ id }) => isModelOnly(id)) ? 'modeled bug' : 'known bug';
}

export function releaseBugsText({ preset }: Run, known: ReleaseBugs | null): string {
  if (known === null) return '';
  const { property, bugs, aside } = known;
  const cause = bugs.length === 1 ? `a ${bugNoun(known)}` : `a combination of ${bugs.length} ${bugNoun(known)}s`;
  return `  The ${property} violation comes from ${cause} of ${preset}:\n${bugs.map(({ id, title }) => `    ${title}${modelOnlyMark(id)}\n`).join('')}${aside === '' ? '' : `  ${aside}\n`}`;
}
