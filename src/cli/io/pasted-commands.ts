/** Finds the commands that output suggests. */
import { stripVTControlCharacters } from 'node:util';

/** The command alone, or after a label such as "To rerun:". */
const COMMAND_LINE = /^\s*(?:[A-Z][\w ]*: )?(?:npx )?zablab [a-z]+ (?!.* {2})/;
/** A command within a sentence, such as "Run `zablab lab list` to see their subjects." */
const ADVISED_COMMAND = /(?<=(?:^| )`)zablab /g;

export function isCommandLine(line: string): boolean {
  return COMMAND_LINE.test(stripVTControlCharacters(line));
}

/** Starts each command to paste with `npx`. */
export function addNpx(text: string): string {
  return text
    .split('\n')
    .map((line) =>
      isCommandLine(line) ? line.replace(/(?:npx )?zablab /, 'npx zablab ') : line.replaceAll(ADVISED_COMMAND, 'npx zablab '),
    )
    .join('\n');
}
