/** Whitespace that YAML doesn't allow, but that editors, web pages, and word processors leave in a scenario. */

export const NO_BREAK_SPACE = /[\u00a0\u2007\u202f]/g;
const BYTE_ORDER_MARK = /^\ufeff/;
/** The start of a line, up to its value: indentation, list markers, and a plain key. */
const LINE_START = /^(?:[ \u00a0\u2007\u202f]|-(?=[ \u00a0\u2007\u202f]))*(?:[\w.-]+:[ \u00a0\u2007\u202f]+)?/gm;

/**
 * Replaces line ends of a single CR, and no-break spaces in a line's structure. Values keep their text. Every offset
 * stays the same, so an edit that's planned on the result fits the user's text. That's why a byte order mark becomes an
 * empty line.
 */
export function alignWhitespace(text: string): string {
  const lines = text.replace(/\r(?!\n)/g, '\n').replace(BYTE_ORDER_MARK, '\n');
  return lines.search(NO_BREAK_SPACE) === -1
    ? lines
    : lines.replace(LINE_START, (start) => start.replace(NO_BREAK_SPACE, ' '));
}

/** Like `alignWhitespace`, but removes a byte order mark, so that every line keeps its number. */
export function normalizeWhitespace(text: string): string {
  return alignWhitespace(text.replace(BYTE_ORDER_MARK, ''));
}
