/**
 * Keeps a command's output from replacing an input of the same format, under whatever path or link the two are named.
 * output.ts protects the files of every other format.
 */

import { existsSync, statSync } from 'node:fs';
import { InputError } from '../../scenario/input-error.ts';

/** The flags that write what a command can also read, by the key of their value. */
const OUTPUT_FLAGS: Readonly<Record<string, string>> = {
  record: '--record',
  saveScript: '--save-script',
};

/** Throws InputError if one of the flags would write to one of the inputs. */
export function assertInputsSurvive(flags: object, inputs: readonly string[]): void {
  for (const [key, path] of Object.entries(flags)) {
    const flag = OUTPUT_FLAGS[key];
    if (flag !== undefined && typeof path === 'string' && isAmong(path, inputs)) {
      throw new InputError(
        { file: flag, line: 0, column: 0 },
        `can't write to "${path}", because this command reads it. Choose another file name.`,
      );
    }
  }
}

function isAmong(path: string, others: readonly string[]): boolean {
  const identity = identifyFile(path);
  return identity !== null && others.some((other) => identifyFile(other) === identity);
}

/** Null for anything but a regular file, such as a terminal, a built-in scenario's name, or a link to the web UI. */
function identifyFile(path: string): string | null {
  if (!existsSync(path)) return null;
  const stats = statSync(path, { bigint: true });
  return stats.isFile() ? `${stats.dev} ${stats.ino}` : null;
}
