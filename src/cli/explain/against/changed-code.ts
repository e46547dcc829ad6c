/** Finds the edits between two checkouts that are inside the functions that ran during an event. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SourceRange } from './source-lines.ts';

export interface NumberedLine {
  readonly line: number;
  readonly text: string;
}

/** Adjacent lines that differ between the two versions of a file. */
export interface SourceEdit {
  readonly file: string;
  readonly here: readonly NumberedLine[];
  readonly there: readonly NumberedLine[];
}

export interface ExecutedFunctions {
  readonly folder: string;
  readonly functions: readonly SourceRange[];
}

/**
 * Returns a source file's lines without indentation, or null if the build has no such file. An installed package has no
 * sources.
 */
export function readSourceLines(folder: string, file: string): string[] | null {
  const path = join(folder, file);
  if (!existsSync(path)) return null;
  return readFileSync(path, 'utf8')
    .split('\n')
    .map((line) => line.trim());
}

export function findExecutedEdits(here: ExecutedFunctions, there: ExecutedFunctions): SourceEdit[] {
  const all = [...new Set([...here.functions, ...there.functions].map(({ file }) => file))].toSorted();
  // The invariants only watch a run. The servers' code is the likeliest cause, so it comes first.
  const files = all.filter((file) => !file.startsWith('src/properties/'));
  const isOfServers = (file: string): boolean => file.startsWith('src/zookeeper/');
  return [...files.filter(isOfServers), ...files.filter((file) => !isOfServers(file))].flatMap((file) => {
    const mine = readSourceLines(here.folder, file);
    const theirs = readSourceLines(there.folder, file);
    if (mine === null || theirs === null) return [];

    const ran = ({ functions }: ExecutedFunctions, lines: readonly NumberedLine[]): boolean =>
      functions.some((each) => each.file === file && lines.some(({ line }) => line >= each.first && line <= each.last));
    return diffLines(codeLines(mine), codeLines(theirs)).flatMap((edit) =>
      ran(here, edit.here) || ran(there, edit.there) ? [{ file, ...edit }] : [],
    );
  });
}

/** Leaves out blank lines and comments, which can't change a run. */
function codeLines(lines: readonly string[]): NumberedLine[] {
  return lines.flatMap((text, i) => (/^($|\/\/|\/\*\*|\*)/.test(text) ? [] : [{ line: i + 1, text }]));
}

/** Returns the runs of lines outside the longest common subsequence. */
function diffLines(mine: readonly NumberedLine[], theirs: readonly NumberedLine[]): Omit<SourceEdit, 'file'>[] {
  const width = theirs.length + 1;
  const lengths = new Uint32Array((mine.length + 1) * width);
  const common = (i: number, j: number): number => lengths[i * width + j] ?? 0;
  const isSame = (i: number, j: number): boolean => mine[i]?.text === theirs[j]?.text;
  for (let i = mine.length - 1; i >= 0; i--) {
    for (let j = theirs.length - 1; j >= 0; j--) {
      lengths[i * width + j] = isSame(i, j) ? common(i + 1, j + 1) + 1 : Math.max(common(i + 1, j), common(i, j + 1));
    }
  }

  const edits = [];
  for (let [i, j] = [0, 0]; i < mine.length || j < theirs.length; [i, j] = [i + 1, j + 1]) {
    const fromI = i;
    const fromJ = j;
    while (!isSame(i, j)) {
      if (j === theirs.length || (i < mine.length && common(i + 1, j) >= common(i, j + 1))) i++;
      else j++;
    }
    if (i > fromI || j > fromJ) edits.push({ here: mine.slice(fromI, i), there: theirs.slice(fromJ, j) });
  }

  return edits;
}
