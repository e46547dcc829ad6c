/**
 * Edits one entry of a scenario's text. The edit is made on the parsed data first, and an edit in place counts only if
 * it parses to that data. Otherwise the text is written again from the data, which loses its comments and layout. All
 * of these throw InputError for invalid YAML.
 */

import { escapeControlChars } from '../base/text.ts';
import { InputError } from './input-error.ts';
import {
  isRecord,
  isSameValue,
  readPlainOrNull,
  readYaml,
  valueAt,
  type ParsedYaml,
  type YamlPath,
} from './yaml-text.ts';

type Entries = readonly (readonly [string, unknown])[];

/**
 * Replaces the key and value at a path with `entry`. Unless that has more lines, later lines keep their numbers, so
 * errors still point into the file.
 */
export function replaceEntry(text: string, path: YamlPath, entry: string): string {
  const source = text.replace(/^\ufeff/, '');
  const yaml = readYaml(source, 'scenario');
  const { from, to } = yaml.rangeOf(path);

  const added = entriesOf(readYaml(entry, 'scenario').plain);
  const wanted = editMapping(yaml.plain, path.slice(0, -1), (entries) =>
    entries.flatMap((old) => (old[0] === path.at(-1) ? added : [old])),
  );
  return chooseText(replaceRange(source, from, to, entry), wanted);
}

/** Removes the key and value at a path, if it's there. Later lines keep their numbers. */
export function removeEntry(text: string, path: YamlPath): string {
  const source = text.replace(/^\ufeff/, '');
  const yaml = readYaml(source, 'scenario');
  if (valueAt(yaml.plain, path) === undefined) return source;

  const { from, to } = yaml.rangeOf(path);
  const comma = /^\s*,/.exec(source.slice(to))?.[0] ?? '';
  const wanted = editMapping(yaml.plain, path.slice(0, -1), (entries) =>
    entries.filter(([key]) => key !== path.at(-1)),
  );
  return chooseText(replaceRange(source, from, to + comma.length, ''), wanted);
}

/** Replaces a top-level entry, or adds it: after the key `after` if the text has that, and otherwise at the end. */
export function setEntry(text: string, key: string, value: string, after?: string): string {
  const source = text.replace(/^\ufeff/, '');
  const yaml = readYaml(source, 'scenario');
  const keys = entriesOf(yaml.plain).map(([each]) => each);
  const entry = `${key}: ${value}`;
  if (keys.includes(key)) return replaceEntry(source, [key], entry);

  const previous = keys.find((each) => each === after) ?? keys.at(-1);
  const inserted =
    previous === undefined ? `${source}\n${entry}\n`.trimStart() : insertAfter(source, yaml, previous, entry);
  // The scenario's parser reports a text that isn't a mapping.
  if (!isRecord(yaml.plain) && yaml.plain !== '') return inserted;

  const added = entriesOf(readYaml(entry, 'scenario').plain);
  const index = previous === undefined ? 0 : keys.indexOf(previous) + 1;
  return chooseText(
    inserted,
    editMapping(yaml.plain, [], (entries) => entries.toSpliced(index, 0, ...added)),
  );
}

/** A draft that isn't valid YAML stays as it is. */
export function withSeed(text: string, seed: string): string {
  try {
    return setEntry(text, 'seed', /^\w[\w.-]*$/.test(seed) ? seed : JSON.stringify(seed), 'name');
  } catch (error) {
    if (error instanceof InputError) return text;
    throw error;
  }
}

function chooseText(edited: string, wanted: unknown): string {
  // JSON is YAML, and it can hold any text exactly.
  return isSameValue(readPlainOrNull(edited), wanted)
    ? edited
    : `${escapeControlChars(JSON.stringify(wanted, null, 2), '\n')}\n`;
}

function entriesOf(value: unknown): Entries {
  return isRecord(value) ? Object.entries(value) : [];
}

/** Returns a copy of the data in which the mapping at this path has other entries. */
function editMapping(value: unknown, [first, ...rest]: YamlPath, edit: (entries: Entries) => Entries): unknown {
  if (first === undefined) return Object.fromEntries(edit(entriesOf(value)));
  if (Array.isArray(value)) {
    return value.map((item: unknown, i) => (i === first ? editMapping(item, rest, edit) : item));
  }
  return Object.fromEntries(
    entriesOf(value).map(([key, each]) => [key, key === first ? editMapping(each, rest, edit) : each]),
  );
}

/**
 * Keeps the number of lines where it can. What follows the range keeps its column, because a line in braces must stay
 * indented.
 */
function replaceRange(source: string, from: number, to: number, replacement: string): string {
  const lines = source.slice(from, to).split(/(\r\n?|\n)/);
  const breaks = lines
    .filter((_, i) => i % 2 === 1)
    .slice(replacement.split('\n').length - 1)
    .join('');

  const rest = source.slice(to);

  const needsIndent = breaks !== '' && /^[^\r\n]/.test(rest);
  const indent = needsIndent ? ' '.repeat(lines.at(-1)?.length ?? 0) : '';
  return source.slice(0, from) + replacement + breaks + indent + rest;
}

function insertAfter(source: string, { rangeOf, keyPlaceOf }: ParsedYaml, previous: string, entry: string): string {
  const { to } = rangeOf([previous]);
  if (source[rangeOf([]).from] === '{') return `${source.slice(0, to)}, ${entry}${source.slice(to)}`;

  const lineEnd = to + source.slice(to).search(/[\r\n]|$/);
  const indent = ' '.repeat(keyPlaceOf([previous]).column - 1);
  return `${source.slice(0, lineEnd)}${/\r\n/.test(source) ? '\r\n' : '\n'}${indent}${entry}${source.slice(lineEnd) || '\n'}`;
}
