/** Finds a program's files by their imports. Names are relative to the scenario, with forward slashes. */

import type { ProgramFiles } from './program.ts';

export const SCRIPT_FILE = /\.m?[jt]s$/;

const IMPORT = /\b(?:from|import)\s*(?:\(\s*)?(['"])(\.\.?\/[^'"\n]*)\1/g;

/** Removes `.` and `..` from a path. Returns null if it's absolute or leaves the scenario's directory. */
export function normalizeFileName(path: string): string | null {
  if (/^(?:[/\\]|[A-Za-z]:)/.test(path)) return null;
  const parts: string[] = [];
  for (const part of path.split(/[/\\]/)) {
    if (part === '..' && parts.pop() === undefined) return null;
    if (part !== '..' && part !== '.' && part !== '') parts.push(part);
  }
  return parts.join('/');
}

/** Returns the files that an import may mean. TypeScript projects leave out the extension, or write `.js` for `.ts`. */
export function importCandidates(importer: string, specifier: string): string[] {
  const name = /^\.\.?\//.test(specifier) ? normalizeFileName(`${importer}/../${specifier}`) : null;
  if (name === null) return [];
  return SCRIPT_FILE.test(name)
    ? [name, name.replace(/js$/, 'ts')]
    : ['ts', 'js', 'mts', 'mjs'].map((extension) => `${name}.${extension}`);
}

/**
 * Returns a main file with everything that it imports. `read` returns null for a missing file, which is left out: the
 * import may be in a comment, and otherwise the interpreter reports it with its line.
 */
export function collectFiles(main: string, source: string, read: (name: string) => string | null): ProgramFiles {
  const files = new Map([[main, source]]);
  for (const [importer, text] of files) {
    for (const [, , specifier = ''] of text.matchAll(IMPORT)) {
      for (const name of importCandidates(importer, specifier)) {
        const found = files.get(name) ?? read(name);
        if (found === null) continue;
        files.set(name, found);
        break;
      }
    }
  }
  return Object.fromEntries(files);
}

/** Gives a file the same text however it was saved. */
export function normalizeSource(text: string): string {
  const source = text.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');
  return `${source.trimEnd()}\n`;
}

/** Keeps the line numbers. */
export function withoutComments(script: string): string {
  return script.replaceAll(
    /((['"`])(?:\\.|(?!\2)[^\\\n])*\2|\\.)|\/\/.*|\/\*[^]*?(?:\*\/|$)/g,
    (match, kept?: string) => kept ?? match.replaceAll(/[^\n]+/g, ''),
  );
}
