/** Parsers for the options of the commands that alter the simulator. */

import { InvalidArgumentError } from 'commander';

export function parsePositiveInteger(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('It must be a positive integer.');
  return Number(text);
}
