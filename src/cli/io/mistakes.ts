/** Lists all the mistakes of an invalid scenario, whichever command has met the first. */

import type { InputError } from '../../scenario/input-error.ts';
import { listOtherErrors } from '../../simulation/other-errors.ts';
import { describeInputError } from './scenario-code.ts';
import { latestInputOf } from './scenario-input.ts';
import type { Terminal } from './terminal.ts';

/** Returns this error's message, and then those of its scenario's other mistakes. */
export function listMistakes(error: InputError, terminal: Terminal): string[] {
  const input = latestInputOf(terminal);
  const others = input?.file === error.place.file ? listOtherErrors(error, input.text) : [];
  return [error, ...others].map((each) => describeInputError(each, terminal));
}
