/**
 * Remembers the texts that a control has rewritten in this tab, as for another size. The user's text then follows the
 * run, where another scenario would replace it.
 */
import { replaceClicksSection } from '../../src/scenario/click.ts';

export interface Revision {
  readonly before: string;
  readonly after: string;
  /** Makes the same change in a text with other edits. Returns null if it can't. */
  readonly repeat: (text: string) => string | null;
}

const revisions: Revision[] = [];

export function recordRevision({ before, after, repeat }: Revision): void {
  revisions.push({ before, after: replaceClicksSection(after, []), repeat });
}

/** Also finds a revision that's being undone. Returns null if the texts are different scenarios. */
export function findRevision(before: string, after: string): Revision | null {
  const made = revisions.findLast((each) => each.before === before && each.after === after);
  if (made !== undefined) return made;

  const isUndone = revisions.some((each) => each.before === after && each.after === before);
  return isUndone ? { before, after, repeat: () => null } : null;
}
