/**
 * Lays out JSON with one field to a line. It copies each token, because parsing would round large numbers and drop
 * repeated keys.
 */

export interface JsonLine {
  /** Identifies the field in every version of the value. */
  readonly field: string;
  /** The keys of the objects around it, outermost first. An element of a list has its index. */
  readonly within: readonly string[];
  /** The indentation and the key. */
  readonly label: string;
  /** A scalar, a bracket, or a short list of scalars. */
  readonly value: string;
  /** Where the value is in the original text. */
  readonly start: number;
  readonly end: number;
  hasComma: boolean;
}

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\[[^[\]{}"]{0,40}\]|\{\s*\}|[[\]{},:]|[^\s[\]{},:]+/g;
const DEPTH_MAX = 40;

/** Returns null unless the text is a JSON object or array that's shallow enough to indent. */
export function jsonLines(text: string): JsonLine[] | null {
  if (!isJson(text)) return null;

  const lines: JsonLine[] = [];
  const open: { readonly field: string; readonly within: readonly string[]; index: number }[] = [];
  let key = '';
  for (const { 0: token, index: start } of text.matchAll(TOKEN)) {
    const [parent, last] = [open.at(-1), lines.at(-1)];
    if (token === ':' && last !== undefined) {
      key = last.value;
      lines.pop();
    } else if (token === ',' && parent !== undefined && last !== undefined) {
      last.hasComma = true;
      parent.index += 1;
    } else {
      const isClosing = token === '}' || token === ']';
      if (isClosing) open.pop();
      const field = parent === undefined ? '' : `${parent.field}/${isClosing ? token : key || parent.index}`;
      const label = '  '.repeat(open.length) + (key === '' ? '' : `${key}: `);
      const value = token.startsWith('"') ? token : token.replace(/\s/g, '').replaceAll(',', ', ');
      const within = open.at(-1)?.within ?? [];
      const name = parent === undefined ? [] : [key === '' ? String(parent.index) : key.slice(1, -1)];
      lines.push({ field, within, label, value, start, end: start + token.length, hasComma: false });
      key = '';
      if (token === '{' || token === '[') open.push({ field, within: [...within, ...name], index: 0 });
      if (open.length > DEPTH_MAX) return null;
    }
  }

  return lines;
}

function isJson(text: string): boolean {
  if (!/^\s*[[{]/.test(text)) return false;
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
