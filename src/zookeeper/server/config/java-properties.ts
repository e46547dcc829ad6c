/**
 * Parser for java.util.Properties, the format of zoo.cfg and of dynamic configurations, with its comments, continued
 * lines and escapes.
 */

import { illegalArgument } from './config-error.ts';

export interface Property {
  readonly key: string;
  /** Value, including spaces at its end. */
  readonly value: string;
  /** Whether the line contains a `\\u` without four hex digits. Java then refuses the whole text. */
  readonly isMalformed: boolean;
  /** Line and column of the key, from 1. */
  readonly line: number;
  readonly column: number;
}

/** Returns the properties in file order. If a key occurs twice, only the last one counts, as in Java. */
export function parseProperties(text: string): Property[] {
  const properties = new Map<string, Property>();
  for (const { content, line, column } of logicalLines(text)) {
    const end = endOfKey(content);
    const value = /^[ \t\f]*[=:]?[ \t\f]*(.*)$/s.exec(content.slice(end))?.[1] ?? '';
    const key = unescaped(content.slice(0, end));
    properties.delete(key);
    properties.set(key, { key, value: unescaped(value), isMalformed: MALFORMED.test(content), line, column });
  }
  return [...properties.values()];
}

/** Properties.load. Throws a ConfigError for a malformed escape. */
export function loadProperties(text: string): Property[] {
  const properties = parseProperties(text);
  if (properties.some(({ isMalformed }) => isMalformed)) throw illegalArgument('Malformed \\uxxxx encoding.');
  return properties;
}

const MALFORMED = /(?:^|[^\\])(?:\\\\)*\\u(?![0-9a-fA-F]{4})/;

interface LogicalLine {
  readonly content: string;
  readonly line: number;
  readonly column: number;
}

/**
 * Yields the lines without comments and empty lines. A line that ends in a backslash continues in the next one, without
 * its indentation.
 */
function* logicalLines(text: string): Generator<LogicalLine> {
  const lines = text.split(/\r\n|\n|\r/);
  for (let i = 0; i < lines.length; i++) {
    const first = lines[i] ?? '';
    const indent = /^[ \t\f]*/.exec(first)?.[0].length ?? 0;
    let content = first.slice(indent);
    const line = i + 1;
    if (content === '' || content.startsWith('#') || content.startsWith('!')) continue;

    while (/(^|[^\\])(\\\\)*\\$/.test(content)) {
      i += 1;
      content = content.slice(0, -1) + (lines[i] ?? '').replace(/^[ \t\f]*/, '');
      if (i >= lines.length) break;
    }

    yield { content, line, column: indent + 1 };
  }
}

/** Index of the first `=`, `:` or space that is not escaped. */
function endOfKey(content: string): number {
  for (let i = 0; i < content.length; i++) {
    const unit = content.charAt(i);
    if (unit === '\\') i += 1;
    else if (/[=: \t\f]/.test(unit)) return i;
  }
  return content.length;
}

const CONTROLS: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', f: '\f' };

function unescaped(text: string): string {
  return text.replace(/\\(?:u([0-9a-fA-F]{4})|(.))/gs, (_, hex: string | undefined, unit: string | undefined) =>
    hex === undefined ? (CONTROLS[unit ?? ''] ?? unit ?? '') : String.fromCharCode(Number.parseInt(hex, 16)),
  );
}
