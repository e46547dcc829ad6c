/** Reads a scenario's top-level keys without the YAML parser, which the pages that list scenarios don't load. */

import { alignWhitespace } from './whitespace.ts';

/** Returns the name or description on a single line; '' if the text has none. */
export function readHeaderField(text: string, key: 'name' | 'about'): string {
  const source = alignWhitespace(text);
  const indent = ` {${indentOfKeys(source).length}}`;
  const entry = new RegExp(`^${indent}${key}[ \\t]*:[ \\t]*(.*)((?:\\r?\\n${indent}[ \\t]+\\S.*)*)`, 'm');
  const [, first = '', more = ''] = entry.exec(source) ?? [];
  const lines = [first.replace(/^[>|][+-]?$/, ''), ...more.split('\n')].map((line) => line.trim());
  return lines
    .filter((line) => line !== '')
    .join(' ')
    .replace(/^(["'])(.*)\1$/, '$2');
}

/**
 * The name of a scenario that has none. Text from the editor, a link, or standard input has a label without an
 * extension instead of a file.
 */
export function defaultScenarioName(file: string): string {
  return /([^/\\]*[^/\\\s])\.\w+$/.exec(file)?.[1] ?? 'Untitled';
}

/** With a seed or clicks, an experiment's text was saved from one of its runs. */
export function scenarioKind(text: string): 'experiment' | 'lesson' | 'run' {
  const keys = topLevelKeys(text);
  const has = (...wanted: readonly string[]): boolean => wanted.some((key) => keys.includes(key));
  if (has('outages')) return 'experiment';
  if (has('vary', 'seeds') && !has('seed', 'clicks')) return 'experiment';
  return has('beats') ? 'lesson' : 'run';
}

export function isMapText(text: string): boolean {
  return topLevelKeys(text).includes('outages');
}

/** Whether the text is a map that names no preset. */
export function followsNewestRelease(text: string): boolean {
  return isMapText(text) && !topLevelKeys(text).includes('preset');
}

/** The offset of a text's first key or brace, after any comments and document marker. */
export function contentStart(text: string): number {
  return /^(?:\s|[#%].*|---)*/.exec(text)?.[0].length ?? 0;
}

/** The spaces before each top-level key. */
export function indentOfKeys(text: string): string {
  const start = contentStart(text);
  const indent = text.slice(text.lastIndexOf('\n', start) + 1, start);
  return /^ +$/.test(indent) ? indent : '';
}

/** Quoted text, a comment, a bracket, or plain text. */
export const FLOW_TOKEN =
  /"(?:[^"\\]|\\.)*"|'[^']*'|#.*|[[\]{},:]|[^\s[\]{},:](?:[^\s[\]{},:]|[ \t]+(?=[^\s#[\]{},:]))*/g;

export function topLevelKeys(written: string): string[] {
  const text = alignWhitespace(written);
  const start = contentStart(text);
  if (text[start] !== '{') {
    const keyLine = new RegExp(`^ {${indentOfKeys(text).length}}["']?(\\w+)["']?[ \\t]*:`, 'gm');
    return [...text.matchAll(keyLine)].map(([, key = '']) => key);
  }

  const tokens = text.slice(start).match(FLOW_TOKEN) ?? [];
  let depth = 0;
  return tokens.flatMap((token, i) => {
    depth += Number('[{'.includes(token)) - Number(']}'.includes(token));
    return depth === 1 && tokens[i + 1] === ':' ? token.replace(/["']/g, '') : [];
  });
}
