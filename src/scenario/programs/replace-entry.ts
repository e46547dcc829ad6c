/** Edits one entry of a scenario's text in place. */
import { readYaml, type YamlPath } from '../yaml-text.ts';

/** Replaces the key and value at a path with `entry`, which has one line. Later lines keep their numbers, so errors still point into the file. */
export function replaceEntry(text: string, path: YamlPath, entry: string): string {
  const source = text.replace(/^\ufeff/, '');
  const { from, to } = readYaml(source, 'scenario').rangeOf(path);
  return source.slice(0, from) + entry + source.slice(from, to).replace(/[^\n]/g, '') + source.slice(to);
}
