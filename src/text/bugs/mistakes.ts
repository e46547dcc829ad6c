/** What a cataloged bug makes a server or client do, such as "saves its epoch before its log". */

import { decisionNameOf, type Mutation } from '../../mutations/mutation.ts';
import generated from './mistakes.generated.json' with { type: 'json' };

const MISTAKES = new Map<string, string>(Object.entries(generated));

/**
 * Returns the mistake of the bug that changes this decision. Null if that's a user's own rule, a lab's answer, or a
 * sealed bug.
 */
export function describeMistake(bugs: readonly Mutation[], decision: string): string | null {
  const owners = bugs.filter(({ edits }) => edits.some((edit) => decisionNameOf(edit) === decision));
  const mistakes = owners.flatMap(({ id }) => MISTAKES.get(`${id} ${decision}`) ?? MISTAKES.get(id) ?? []);

  // Several bugs can edit one plan, and then each has its share.
  return mistakes.length > 0 && mistakes.length === owners.length ? [...new Set(mistakes)].join(', and ') : null;
}
