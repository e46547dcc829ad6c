/** Splits text that arrives in pieces into lines. */

/**
 * Longer lines are truncated, so that a file without line breaks can't fill the memory. A JSON line may hold a whole
 * stack trace.
 */
export const LINE_LENGTH_MAX = 32_000;

export function makeLineSplitter(onLine: (line: string) => void): {
  readonly push: (piece: string) => void;
  readonly end: () => void;
} {
  let rest = '';
  return {
    push: (piece) => {
      // A crash or a log rotation leaves runs of NULs, and UTF-16 without a byte order mark has one between CR and LF.
      const parts = (rest + piece.replaceAll('\0', '')).split(/\r\n|\n|\r(?!$)/);
      rest = parts.pop() ?? '';
      if (rest.length > LINE_LENGTH_MAX && !rest.endsWith('\r')) rest = rest.slice(0, LINE_LENGTH_MAX);
      for (const part of parts) onLine(copyOf(part.slice(0, LINE_LENGTH_MAX)));
    },
    end: () => {
      if (rest !== '') onLine(rest.slice(0, LINE_LENGTH_MAX).replace(/\r$/, ''));
    },
  };
}

/** V8 keeps a whole piece in memory for as long as any substring of it lives. Concatenating first forces a copy. */
function copyOf(text: string): string {
  return ` ${text}`.slice(1);
}
