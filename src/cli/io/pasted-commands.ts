/** Finds the commands that output suggests. */

import { stripVTControlCharacters } from 'node:util';

/** The command alone, or after a label such as "To rerun:". */
const COMMAND_LINE = /^\s*(?:[A-Z][\w ]*: )?(?:npx )?zablab [a-z]+ (?!.* {2})/;
/** A command within a sentence, such as "Run `zablab lab list` to see their subjects." */
const ADVISED_COMMAND = /(?<=(?:^| )`)zablab /g;
/** A line that starts with its time in the run. */
const NARRATION = /^\s*\d+\.\d{3} /;
const QUOTED_VALUE = /("(?:\\.|[^"\\])*")/;

export function isCommandLine(line: string): boolean {
  return COMMAND_LINE.test(stripVTControlCharacters(line));
}

/** Starts each command to paste with `npx`. */
export function addNpx(text: string): string {
  return text
    .split('\n')
    .map((line) => (isCommandLine(line) ? line.replace(/(?:npx )?zablab /, 'npx zablab ') : addNpxToAdvice(line)))
    .join('\n');
}

/** Narration and quoted values stay as they are, because they contain users' own text. */
function addNpxToAdvice(line: string): string {
  if (!line.includes('`zablab ') || NARRATION.test(stripVTControlCharacters(line))) return line;
  return line
    .split(QUOTED_VALUE)
    .map((part) => (part.startsWith('"') ? part : part.replaceAll(ADVISED_COMMAND, 'npx zablab ')))
    .join('');
}
