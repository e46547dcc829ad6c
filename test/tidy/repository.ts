// No file of the repository contains paths or addresses of a particular machine, or the host name of a registry.

import { readdirSync, readFileSync } from 'node:fs';
import type { Finding } from './source.ts';

// The brackets prevent this file from matching its own pattern.
const forbidden = /npm[j]s\.(org|com)|yarn[p]kg\.com|deb\.[d]ebian\.org|[p]ypi\.org|(?<![\w.\-/*])\/(work|farm)\/[\w.]/;

const FOLDERS = ['.ci', '.github', 'docs', 'fixtures', 'public', 'scenarios', 'scripts', 'src', 'test', 'web'];

/**
 * Lists the project's files without Git, which a ZIP download lacks. Each line of .gitignore is a name, or `*` and an
 * ending.
 */
export function repositoryFiles(): string[] {
  const ignored = ['.git', ...readFileSync('.gitignore', 'utf8').split(/\/?\r?\n/)];
  const isIgnored = (name: string): boolean =>
    ignored.some((each) => (each.startsWith('*') ? name.endsWith(each.slice(1)) : name === each));
  const list = (folder: string): string[] =>
    readdirSync(`./${folder}`, { withFileTypes: true }).flatMap((entry) => {
      if (isIgnored(entry.name)) return [];
      if (!entry.isDirectory()) return folder + entry.name;
      return folder !== '' || FOLDERS.includes(entry.name) ? list(`${folder}${entry.name}/`) : [];
    });
  return list('');
}

export function addressesIn(path: string, text: string): Finding[] {
  if (text.includes('\0')) return []; // A binary file.
  if (!forbidden.test(text)) return [];

  const lines = text.split('\n');
  return lines.flatMap((line, index) => {
    const found = forbidden.exec(line)?.[0];
    return found === undefined ? [] : [`${path}:${index + 1} names ${found}`];
  });
}

interface Lock {
  readonly packages: Readonly<Record<string, { readonly optionalDependencies?: Readonly<Record<string, string>> }>>;
}

/**
 * Returns packages for other platforms that are missing from the lock file. npm omits those that the registry lacked
 * when the lock was made, and `npm ci` then rejects the lock.
 */
export function missingFromLock(text: string): Finding[] {
  const { packages } = JSON.parse(text) as Lock;
  const found: Finding[] = [];
  for (const [path, entry] of Object.entries(packages)) {
    for (const name of Object.keys(entry.optionalDependencies ?? {})) {
      const isThere = `${path}/node_modules/${name}` in packages || `node_modules/${name}` in packages;
      if (!isThere) found.push(`${name} of ${path}`);
    }
  }
  return found;
}

/** Returns the text of a file, or null if the file was listed but has just been removed. */
export function textOf(path: string): string | null {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}
