/** Lines of output that end with a command to paste: the command alone, or after a label such as "To rerun:". */
import { stripVTControlCharacters } from 'node:util';

const COMMAND_LINE = /^\s*(?:[A-Z][\w ]*: )?(?:npx )?zablab [a-z]+ (?!.* {2})/;

export function isCommandLine(line: string): boolean {
  return COMMAND_LINE.test(stripVTControlCharacters(line));
}

/** Starts each command to paste with `npx`. */
export function addNpx(text: string): string {
  return text
    .split('\n')
    .map((line) => (isCommandLine(line) ? line.replace(/(?:npx )?zablab /, 'npx zablab ') : line))
    .join('\n');
}
