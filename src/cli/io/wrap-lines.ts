/** Fits finished output to the terminal's width. Lines break between words, under the column where their text starts. */

import stringWidth from 'string-width';
import { isCommandLine } from './pasted-commands.ts';

const ESCAPE = '\u001B';
const COLOR = new RegExp(String.raw`${ESCAPE}\[\d+m`, 'g');
/** Least room for text beside a hanging indent. */
const TEXT_COLUMNS_MIN = 24;

/** Wraps each line that is wider than `width`. A word is never split, so that a long path or link can still be copied. */
export function wrapLines(text: string, width: number): string {
  if (width === Infinity) return text;
  return text
    .split('\n')
    .map((line) => (stringWidth(line) <= width ? line : wrapLine(line, width)))
    .join('\n');
}

function wrapLine(line: string, width: number): string {
  const plain = line.replace(COLOR, '');
  // No way of continuing a line works in every shell.
  if (isCommandLine(plain)) return line;

  const indent = ' '.repeat(hangingColumn(plain, width));
  const [first = '', ...words] = line.match(/\s*\S+/g) ?? [];
  const lines: string[] = [];
  let [current, used] = [first, stringWidth(first)];
  for (const word of words) {
    const size = stringWidth(word);
    if (used + size <= width) {
      current += word;
      used += size;
      continue;
    }

    lines.push(current);
    const bare = word.trimStart();
    current = indent.slice(0, Math.max(2, width - stringWidth(bare))) + bare;
    used = stringWidth(current);
  }

  return [...lines, current].join('\n');
}

/** Returns where a line's text starts: in its last column, after its list marker, or just right of its indentation. */
function hangingColumn(plain: string, width: number): number {
  const head = plain.slice(0, Math.max(0, width - TEXT_COLUMNS_MIN));
  const column = /^.*\S {2,}(?=\S)/.exec(head) ?? /^\s*(?:\d+\.|-) /.exec(head);
  return column === null ? (/^ +/.exec(head)?.[0].length ?? 0) + 2 : stringWidth(column[0]);
}
