/** `--against original` compares a change that's given as `--bug` with the same servers without it. */

import { isCustomMutation } from '../../mutations/custom-mutations.ts';
import { InputError } from '../../scenario/input-error.ts';

/** A folder of this name is `./original`. */
export const ORIGINAL = 'original';

/**
 * Returns the bugs that the original keeps. The change is the user's own rules, or all of the bugs if there are none.
 * Throws InputError if there's no change.
 */
export function listOriginalBugs(bugs: readonly string[]): string[] {
  if (bugs.every((id) => id === 'none')) {
    throw new InputError(
      { file: '--against', line: 0, column: 0 },
      `"${ORIGINAL}" needs a change to leave out, such as --bug ./mine.mjs. For a folder of that name, use ./${ORIGINAL}`,
    );
  }

  return bugs.some(isCustomMutation) ? bugs.filter((id) => !isCustomMutation(id)) : [];
}
