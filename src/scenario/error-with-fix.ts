/** Builds the InputError for an invalid value in a scenario, with an example that can replace the value. */

import { exampleForPath, pathWithinLine, type NodeNames } from './examples.ts';
import { InputError, type FixExample, type SourceLocation } from './input-error.ts';
import { isRecord, readYaml, valueAt, type YamlPath, type ParsedYaml } from './yaml-text.ts';

/** How to correct an error. If no field is set, the error shows the default example of the nearest key that has one. */
export interface SuggestedFix {
  /** Where the correction goes, if not at the error itself. */
  readonly at?: YamlPath;
  /** A better key for the entry. */
  readonly key?: string;
  /** A better value, as plain data. */
  readonly value?: unknown;
  /** With `key`, more keys for the same mapping. */
  readonly beside?: Readonly<Record<string, unknown>>;
  /** A misspelled word in the value, and its correction. */
  readonly swap?: readonly [string, string];
  /** Set if the entry should be removed from its mapping. */
  readonly isUnwanted?: true;
  /** Set if the default example would be unrelated to what the user wrote, so that none is better. */
  readonly skipsDefault?: true;
  /** Where the error points, if not at the value. */
  readonly place?: SourceLocation;
  /** Lines to print below the message. */
  readonly choices?: readonly string[];
}

/** Longest value that an example repeats after a corrected key. */
const REPEATED_VALUE_LENGTH_MAX = 80;

export function inputErrorAt(yaml: ParsedYaml, path: YamlPath, message: string, fix: SuggestedFix = {}): InputError {
  return new InputError(fix.place ?? yaml.placeOf(path), message, fix.choices, buildExample(yaml, fix.at ?? path, fix));
}

function buildExample(
  yaml: ParsedYaml,
  path: YamlPath,
  { key, value, beside, swap, isUnwanted, skipsDefault }: SuggestedFix,
): FixExample | null {
  const found = valueAt(yaml.plain, path);
  const parent = valueAt(yaml.plain, path.slice(0, -1));
  const others = isRecord(parent)
    ? Object.fromEntries(Object.entries(parent).filter(([name]) => name !== path.at(-1)))
    : null;
  if (key !== undefined && beside !== undefined) {
    return replacementExample(yaml, path.slice(0, -1), { [key]: value ?? found, ...beside, ...others });
  }

  if (key !== undefined) {
    const text = `${scalarText(key)}: ${flowYaml(value ?? found)}`;
    if (value !== undefined || text.length <= REPEATED_VALUE_LENGTH_MAX) {
      return { text, insert: text, ...yaml.rangeOf(path) };
    }
    const { from } = yaml.rangeOf(path);
    return { text: `${key}:`, insert: key, from, to: from + String(path.at(-1)).length };
  }

  if (value !== undefined) return replacementExample(yaml, path, value);
  // The word may come from `$it` or from a group's count, and then the file doesn't have it.
  const swapped = swap === undefined ? found : replaceWord(found, swap);
  if (JSON.stringify(swapped) !== JSON.stringify(found)) return replacementExample(yaml, path, swapped);
  if (isUnwanted === true && others !== null) return replacementExample(yaml, path.slice(0, -1), others);
  if (skipsDefault === true) return null;

  const names = extractNodeNames(yaml.plain);
  for (let at = path; at.length > 0; at = at.slice(0, -1)) {
    const example = exampleForPath(at, names);
    if (example === null) continue;

    const needsClient = names.clients.length === 0 && pathWithinLine(at) !== null && /\balice\b/.test(example);
    if (needsClient) return replacementExample(yaml, ['clients'], ['alice']);

    // A whole section without the wrong key wouldn't show how to write it, and would replace the user's other keys.
    const key = path.findLast((part) => typeof part === 'string');
    const hidesKey =
      found !== undefined &&
      pathWithinLine(path) === null &&
      key !== undefined &&
      !at.includes(key) &&
      !example.includes(`${key}:`);

    return hidesKey ? null : replacementExample(yaml, at, readYaml(example, 'example').plain);
  }

  return path.length === 0 ? replacementExample(yaml, [], { name: 'My scenario' }) : null;
}

/**
 * Shows the new value with its key, or as a whole entry of a section such as `script`, because a bare value doesn't say
 * where it goes.
 */
function replacementExample(yaml: ParsedYaml, path: YamlPath, value: unknown): FixExample {
  const last = path.at(-1);
  const outer = path.slice(0, -1);
  const parent = valueAt(yaml.plain, outer);
  const isSection = outer.length === 1 && !['clients', 'mutations', 'check', 'next'].includes(String(outer[0]));
  if (typeof last === 'number' && !isSection) {
    return replacementExample(yaml, outer, Array.isArray(parent) ? parent.with(last, value) : value);
  }

  if (typeof last !== 'string') {
    const text = entryText(value);
    return { text, insert: text, ...yaml.rangeOf(path) };
  }

  const text = `${scalarText(last)}: ${flowYaml(value)}`;
  if (valueAt(yaml.plain, path) !== undefined) return { text, insert: text, ...yaml.rangeOf(path) };
  if (outer.length > 0) return replacementExample(yaml, outer, { ...(isRecord(parent) ? parent : {}), [last]: value });

  const { from } = yaml.rangeOf(last !== 'name' && valueAt(yaml.plain, ['script']) !== undefined ? ['script'] : []);
  return { text, insert: `${text}\n`, from, to: from };
}

function replaceWord(value: unknown, swap: readonly [string, string]): unknown {
  // An entry that's wrong as a whole may also be the start of a correct one.
  if (Array.isArray(value) && value.includes(swap[0])) {
    return value.map((each: unknown) => (each === swap[0] ? swap[1] : each));
  }

  if (Array.isArray(value)) return value.map((each) => replaceWord(each, swap));
  if (isRecord(value)) {
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, replaceWord(each, swap)]));
  }

  const word = new RegExp(`(?<![\\w/.-])${RegExp.escape(swap[0])}(?![\\w/.-])`, 'g');
  return String(value).replace(word, () => swap[1]);
}

/** Formats plain data as YAML on one line. */
function flowYaml(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(entryText).join(', ')}]`;
  if (!isRecord(value)) return scalarText(String(value));
  const entries = Object.entries(value).map(([key, each]) => `${scalarText(key)}: ${flowYaml(each)}`);
  return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`;
}

/** In a list, a mapping with one key needs no braces. */
export function entryText(value: unknown): string {
  const text = flowYaml(value);
  return isRecord(value) && Object.keys(value).length === 1 ? text.slice(2, -2) : text;
}

function scalarText(text: string): string {
  return /^(?:[\w/.$]|-\d)[\w/.<>%=?+&'$!* -]*(?<! )$/.test(text) ? text : JSON.stringify(text);
}

/** Names of the servers and clients in plain data that may be invalid. */
export function extractNodeNames(plain: unknown): NodeNames {
  const namesOf = (list: unknown): string[] =>
    (Array.isArray(list) ? list : [])
      .map((each: unknown) => (isRecord(each) ? ('count' in each ? `${String(each['name'])}1` : each['name']) : each))
      .filter((name) => typeof name === 'string');
  const servers = valueAt(plain, ['ensemble', 'servers']);
  const count = Math.min(99, Number(typeof servers === 'string' ? servers : 3) || 3);
  return {
    servers: Array.isArray(servers) ? namesOf(servers) : Array.from({ length: count }, (_, i) => `s${i + 1}`),
    clients: namesOf(valueAt(plain, ['clients'])),
  };
}
