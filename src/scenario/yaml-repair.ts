/**
 * Explains a YAML syntax error by trying the usual corrections on the lines around it. The first one that parses
 * becomes the example.
 */

import type { FixExample } from './input-error.ts';
import { ALL_MODIFIERS } from './modifier-names.ts';

export interface YamlCorrection {
  readonly message: string;
  readonly example: FixExample;
}

/** Each attempt parses the whole text again, so longer texts keep the parser's own message. */
const CHARACTERS_MAX = 20_000;
const LINES_BACK = 2;

type Correction = readonly [message: string, correct: (line: string) => readonly string[]];

const MISSING_DASH = 'each entry of a list must start with a dash';
const CLOSERS: Readonly<Record<string, string>> = { '[': ']', '{': ' }' };

const CORRECTIONS: readonly Correction[] = [
  [
    "YAML doesn't allow tabs for indentation. Use spaces",
    (line) => [line.replace(/^\s+/, (indent) => indent.replaceAll('\t', '  '))],
  ],
  [
    'a quote is never closed',
    (line) => ['"', "'"].filter((quote) => line.includes(` ${quote}`)).map((quote) => line + quote),
  ],
  ['a bracket is never closed', (line) => [line + missingClosers(line)]],
  ['a dash needs a space after it', (line) => [line.replace(/^(\s*)-(?=\w)/, '$1- ')]],
  ['a colon needs a space after it', (line) => [line.replace(/^([\s-]*[\w-]+):(?=\S)/, '$1: ')]],
  ['a key needs a colon after it', (line) => [line.replace(/^([\s-]*[\w-]+)(?= [^:]*$|$)/, '$1:')]],
  ['a comma is missing between two entries', (line) => [line.replace(/(\{.*?: [^\s,]+) (?=[\w-]+: )/g, '$1, ')]],
  [
    'this value needs quotes, because it contains characters that are special in YAML',
    (line) => [
      line.replace(/^([\s-]*[\w-]+: +)([^[{].*)$/, (_, key: string, value: string) => key + JSON.stringify(value)),
    ],
  ],
  [MISSING_DASH, (line) => (/^ +[\w-]+: +\S/.test(line) && !isModifier(line) ? [withDash(line)] : [])],
  [
    "this line's indentation doesn't match the lines above it",
    // At the top level, a modifier would be valid YAML too, but it belongs to the item above.
    (line) => (isModifier(line) ? [2, 4, 6, 8, 10] : [2, 0, 4, 6]).map((n) => ' '.repeat(n) + line.trimStart()),
  ],
  [MISSING_DASH, (line) => [withDash(line)]],
];

/** `firstError` returns the offset of the first syntax error in a text, or null if it has none. */
export function suggestYamlCorrection(
  source: string,
  offset: number,
  firstError: (text: string) => number | null,
): YamlCorrection | null {
  if (source.length > CHARACTERS_MAX) return null;
  const lines = [...source.matchAll(/^.*\S.*$/gm)].map(({ 0: text, index }) => ({ text: text.trimEnd(), from: index }));
  const at = lines.findLastIndex(({ from }) => from <= offset);

  // An unclosed quote is reported at the end of the text, however early it was opened.
  const unquoted = lines.filter(({ text }) => /: (?:"[^"]*|'[^']*)$/.test(text)).slice(0, 1);
  const near = [...lines.slice(at, at + 2), ...lines.slice(Math.max(0, at - LINES_BACK), at).toReversed(), ...unquoted];
  const repairs = CORRECTIONS.flatMap(([message, correct]) =>
    near.flatMap(({ text, from }) =>
      correct(text)
        .filter((better) => better !== text)
        .map((better) => ({ message, example: { text: better, insert: better, from, to: from + text.length } })),
    ),
  );

  const errorAfter = ({ example: { from, to, insert } }: YamlCorrection): number | null =>
    firstError(source.slice(0, from) + insert + source.slice(to));

  // A text may have a second, unrelated error further down.
  const later = lines[at + 2]?.from ?? Infinity;
  return (
    repairs.find((repair) => errorAfter(repair) === null) ??
    repairs.find((repair) => (errorAfter(repair) ?? 0) > later) ??
    null
  );
}

/** Without a value, `expect` is the scenario's own. */
function isModifier(line: string): boolean {
  const [, key] = /^ +(\w+): +\S/.exec(line) ?? [];
  return ALL_MODIFIERS.some((each) => each === key);
}

function withDash(line: string): string {
  return line.replace(/^(\s*)(?=\w)/, '$1- ');
}

function missingClosers(line: string): string {
  const open: string[] = [];
  for (const character of line) {
    if (character === ']' || character === '}') open.pop();
    else if (character === '[' || character === '{') open.push(CLOSERS[character] ?? '');
  }
  return open.toReversed().join('');
}
