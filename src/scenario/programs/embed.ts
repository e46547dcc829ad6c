/**
 * Puts programs' source code into a scenario's text. This happens as soon as a scenario file is read, so links,
 * counterexamples, and queued jobs carry their code, and nothing else ever reads a file.
 */

import { escapeControlChars } from '../../base/text.ts';
import { collectFiles, normalizeFileName, SCRIPT_FILE } from '../../programs/files.ts';
import type { ProgramFiles } from '../../programs/program.ts';
import { removeEntry, replaceEntry } from '../edit-entry.ts';
import { InputError, type SourceLocation } from '../input-error.ts';
import { readPlainOrNull, isRecord, isSameValue, readYaml, valueAt, type YamlPath } from '../yaml-text.ts';

/** Reads a script file by its name relative to the scenario; null if there's none. */
export type ProgramReader = (name: string) => string | null;

/** Whether a `program` key belongs at this path: at the top, or on a client. */
export function isProgramPath(path: YamlPath): boolean {
  return path.at(-1) === 'program' && (path.length === 1 || (path.length === 3 && path[0] === 'clients'));
}

/** Returns the paths of the text's `program` keys. There are none if it isn't valid YAML, which its parser will report. */
export function findProgramPaths(text: string): YamlPath[] {
  if (!/\bprogram["']?\s*:/.test(text)) return [];
  const plain = readPlainOrNull(text);
  const clients = valueAt(plain, ['clients']);
  const paths = [...(Array.isArray(clients) ? clients.map((_, i) => ['clients', i, 'program']) : []), ['program']];
  return paths.filter((path) => valueAt(plain, path) !== undefined);
}

export function hasPrograms(text: string): boolean {
  return findProgramPaths(text).length > 0;
}

/** Replaces each program's path with its files. Throws InputError if one can't be read. */
export function embedPrograms(text: string, file: string, read: ProgramReader): string {
  return findProgramPaths(text).reduce((embedded, path) => {
    const { plain, placeOf } = readYaml(text, file);
    const written = valueAt(plain, path);
    return typeof written === 'string'
      ? withProgram(embedded, path, readProgram(written, placeOf(path), read))
      : embedded;
  }, text);
}

export function readProgram(path: string, place: SourceLocation, read: ProgramReader): ProgramFiles {
  const name = normalizeFileName(path);
  if (!SCRIPT_FILE.test(path)) {
    throw new InputError(
      place,
      `"program" must be a .ts, .js, .mts, or .mjs file, or a mapping from file names to source, but got "${path.slice(0, 60)}".`,
    );
  }

  if (name === null) {
    throw new InputError(
      place,
      `a program must be under the scenario's directory, with a relative path, but got "${path}".`,
    );
  }

  const source = read(name);
  if (source === null) {
    throw new InputError(place, `can't find the program "${path}". Its path is relative to the scenario.`);
  }

  return collectFiles(name, source, read);
}

export function listEmbedded(
  text: string,
): { readonly path: YamlPath; readonly files: readonly (readonly [string, string])[] }[] {
  const plain = readPlainOrNull(text);
  return findProgramPaths(text).flatMap((path) => {
    const files = valueAt(plain, path);
    return isRecord(files)
      ? [{ path, files: Object.entries(files).map(([name, source]) => [name, String(source)] as const) }]
      : [];
  });
}

/** Returns the embedded files without parsing the rest of the scenario. Its own main file comes first. */
export function readProgramFiles(text: string): ProgramFiles {
  return Object.fromEntries(
    listEmbedded(text)
      .toSorted((a, b) => a.path.length - b.path.length)
      .flatMap(({ files }) => files),
  );
}

/** Replaces the source of these files in every embedded program that has them. */
export function withEditedFiles(text: string, edited: ProgramFiles): string {
  return listEmbedded(text).reduce((changed, { path, files }) => {
    if (files.every(([name, source]) => (edited[name] ?? source) === source)) return changed;
    return withProgram(
      changed,
      path,
      Object.fromEntries(files.map(([name, source]) => [name, edited[name] ?? source])),
    );
  }, text);
}

/** Adds a file to every embedded program, so that any of them can import it. */
export function withAddedFile(text: string, name: string, source: string): string {
  return listEmbedded(text).reduce(
    (changed, { path, files }) => withProgram(changed, path, { ...Object.fromEntries(files), [name]: source }),
    text,
  );
}

/**
 * Sets the `program` or `code` at a path. Every other line keeps its number, so the code goes to the end of the text,
 * or else on a single line.
 */
export function withProgram(text: string, path: YamlPath, files: ProgramFiles): string {
  const key = String(path.at(-1));
  const blocks = Object.entries(files).map(([name, source]) => `  ${name}: |\n${source.replace(/^(?=.)/gm, '    ')}`);
  const inline = `${key}: ${escapeControlChars(JSON.stringify(files))}`;
  if (path.length > 1) return replaceEntry(text, path, inline);

  const rest = removeEntry(text, path);
  const readable = `${rest.trimEnd()}\n${key}:\n${blocks.join('')}`;
  const isExact = isSameValue(readPlainOrNull(readable), Object.assign({}, readPlainOrNull(rest), { [key]: files }));
  return isExact ? readable : replaceEntry(text, path, inline);
}
