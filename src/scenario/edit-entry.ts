/** Edits one entry of a scenario's text in place. */
import { readYaml, isRecord, type YamlPath } from './yaml-text.ts';
import { InputError } from './input-error.ts';

/** Replaces the key and value at a path with `entry`, which has one line. Later lines keep their numbers, so errors still point into the file. */
export function replaceEntry(text: string, path: YamlPath, entry: string): string {
  const source = text.replace(/^\ufeff/, '');
  const { from, to } = readYaml(source, 'scenario').rangeOf(path);
  return source.slice(0, from) + entry + source.slice(from, to).replace(/[^\n]/g, '') + source.slice(to);
}

/** Replaces a top-level entry, or adds it: after the key `after` if the text has that, and otherwise at the end. Throws InputError for invalid YAML. */
export function setEntry(text: string, key: string, value: string, after?: string): string {
  const source = text.replace(/^\ufeff/, '');
  const { plain, rangeOf, keyPlaceOf } = readYaml(source, 'scenario');
  const keys = isRecord(plain) ? Object.keys(plain) : [];
  const entry = `${key}: ${value}`;
  if (keys.includes(key)) return replaceEntry(source, [key], entry);
  const previous = keys.find((each) => each === after) ?? keys.at(-1);
  if (previous === undefined) return `${source}\n${entry}\n`.trimStart();
  const { to } = rangeOf([previous]);
  if (source[rangeOf([]).from] === '{') return `${source.slice(0, to)}, ${entry}${source.slice(to)}`;
  const lineEnd = to + source.slice(to).search(/[\r\n]|$/);
  const indent = ' '.repeat(keyPlaceOf([previous]).column - 1);
  return `${source.slice(0, lineEnd)}${/\r\n/.test(source) ? '\r\n' : '\n'}${indent}${entry}${source.slice(lineEnd) || '\n'}`;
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
