/** All output of the commands passes through here. It's made safe for a terminal and wrapped at the terminal's width. */

import { escapeControlChars, truncateText } from '../../base/text.ts';
import { addNpx } from './pasted-commands.ts';
import type { Terminal } from './terminal.ts';
import { wrapLines } from './wrap-lines.ts';

/** The flags that select how much a command prints. */
export interface OutputFlags {
  readonly json?: boolean;
  readonly quiet?: boolean;
  readonly level?: string;
}

export interface CommandResult {
  readonly json: unknown;
  /** The lines that answer the user's question. */
  readonly answer: string;
  /** What follows the answer, unless `--quiet` is given. */
  readonly rest?: string;
}

const ESCAPE = '\u001B';
const ERASE_LINE = `\r${ESCAPE}[2K`;
/** Escape sequences that Zablab itself prints: colors, and erasing the progress line. */
const FORMATTING = new RegExp(String.raw`(${ESCAPE}\[(?:[12]|22|3[1-3]|39)m|\r${ESCAPE}\[2K)`);

/** Returns the terminal that commands print to. While `isData` holds, stdout is for a program, so it isn't wrapped. */
export function makePrinter(bare: Terminal, isData: () => boolean): Terminal {
  const forReader = (text: string, width: number): string => fitToWidth(bare.isUnderNpx ? addNpx(text) : text, width);
  return {
    ...bare,
    out: (text) => bare.out(isData() ? sanitize(text) : forReader(sanitize(text), bare.outWidth)),
    err: (text) => bare.err(forReader(sanitize(text), bare.errWidth)),
    data: (text) => bare.data(sanitize(text)),
  };
}

/** Prints a command's result: as JSON, or as text that opens with the answer. */
export function printResult(terminal: Terminal, flags: OutputFlags, { json, answer, rest = '' }: CommandResult): void {
  if (flags.json === true) terminal.data(`${JSON.stringify(json, null, 2)}\n`);
  else terminal.out(flags.quiet === true ? answer : answer + rest);
}

/** Whether the user asked for internals and statistics too. */
export function isDetailed({ level }: OutputFlags): boolean {
  return level === 'detail';
}

/**
 * Whether a long list should be shortened, so that the answer stays on the screen. A pipe, a file, and either `--level`
 * get all of it.
 */
export function isAbridged({ level }: OutputFlags, { outWidth }: Terminal): boolean {
  return level === undefined && outWidth !== Infinity;
}

/** A progress line is cut instead of wrapped, because only one line can be erased. */
function fitToWidth(text: string, width: number): string {
  if (!text.startsWith(ERASE_LINE)) return wrapLines(text, width);
  return ERASE_LINE + truncateText(text.slice(ERASE_LINE.length), width - 1);
}

/**
 * Escapes control characters from untrusted text. Zablab's own colors and progress lines pass unchanged.
 *
 * Text from files and clients is already escaped with `escapeControlChars` where a line is composed, because only that
 * code knows where a line break came from. This function is a second line of defense.
 */
function sanitize(text: string): string {
  return text
    .split(FORMATTING)
    .map((part, i) => (i % 2 === 1 ? part : escapeControlChars(part, '\n\t')))
    .join('');
}
