// Guesses which long test files a change is most likely to break.

import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';

export interface Evidence {
  readonly changed: ReadonlySet<string>;
  /** The paths that each earlier commit changed. */
  readonly commits: readonly (readonly string[])[];
  readonly importsOf: (path: string) => readonly string[];
  readonly costOf: (path: string) => number;
}

const IMPORT = /^(?:import|export) (?!type )[^;]*?from '(\.[^'?]+)|import\('(\.[^'?]+)/gm;

/** A larger commit, such as a renaming, says nothing about which test belongs to which code. */
const COMMIT_FILES_MAX = 30;

/** Returns every changed test, and then the likeliest others that fit into `seconds`. */
export function chooseTests(tests: readonly string[], evidence: Evidence, seconds: number): string[] {
  const { changed, costOf } = evidence;
  const chosen = tests.filter((test) => changed.has(test));

  const history = scoreHistory(tests, evidence);
  const ranked = tests
    .filter((test) => !changed.has(test))
    .map((test) => {
      const score = scoreImports(test, evidence) + scoreFolder(test, evidence) + (history.get(test) ?? 0);
      return { test, value: score / Math.sqrt(costOf(test) + 2) };
    })
    .filter(({ value }) => value > 0)
    .toSorted((a, b) => b.value - a.value);

  let left = seconds - chosen.reduce((sum, test) => sum + costOf(test), 0);
  for (const { test } of ranked) {
    if (costOf(test) > left) continue;
    chosen.push(test);
    left -= costOf(test);
  }

  return chosen;
}

/** Returns a function that lists the project's files that a file imports. */
export function makeImportReader(): (path: string) => readonly string[] {
  const known = new Map<string, readonly string[]>();

  const read = (path: string): string[] => {
    const text = /\.(?:tsx?|mjs)$/.test(path) && existsSync(path) ? readFileSync(path, 'utf8') : '';
    return [...text.matchAll(IMPORT)].map(([, fixed, lazy = '']) => posix.join(posix.dirname(path), fixed ?? lazy));
  };

  return (path) => {
    const imports = known.get(path) ?? read(path);
    known.set(path, imports);
    return imports;
  };
}

/** Nearly every test imports the engine somehow, so a changed file counts less with each import in between. */
function scoreImports(test: string, { changed, importsOf }: Evidence): number {
  const weights = new Map([[test, 0.4]]);
  for (const [path, weight] of weights) {
    for (const next of importsOf(path)) if (!weights.has(next)) weights.set(next, weight / 4);
  }

  return [...changed].reduce((sum, path) => sum + (weights.get(path) ?? 0), 0);
}

/**
 * The folders of `test` mirror those of `src`, and `web`. Sharing one counts more than an import through two other
 * files.
 */
function scoreFolder(test: string, { changed }: Evidence): number {
  const folder = `${test.split('/')[1]}/`;
  return [...changed].some((path) => path.replace(/^src\//, '').startsWith(folder)) ? 0.01 : 0;
}

/**
 * Scores the tests that earlier commits changed along with the same files. Browser tests import little, so this is how
 * they're found.
 */
function scoreHistory(tests: readonly string[], { changed, commits }: Evidence): ReadonlyMap<string, number> {
  const candidates = new Set(tests);
  const scores = new Map<string, number>();

  for (const paths of commits) {
    const code = paths.filter((path) => !path.startsWith('test/'));
    if (code.length > COMMIT_FILES_MAX) continue;

    const shared = code.filter((path) => changed.has(path)).length;
    const own = paths.filter((path) => candidates.has(path));
    for (const test of own) scores.set(test, (scores.get(test) ?? 0) + shared / own.length);
  }
  return scores;
}
