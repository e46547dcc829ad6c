/** Decides whether it mattered that an unclear entry was graded as one student. */

import { dirname, join, sep } from 'node:path';
import type { GradingReportJson } from './json.ts';
import { collectSubmissions, type StudentFile } from './submissions.ts';

type UnclearEntries = GradingReportJson['unclear'];

/**
 * Lists the unclear entries that got the grade of one possible student, although another might have lost points. A file
 * beside the possible students, or in `src`, is the entry's own.
 */
export async function listGuessedEntries(
  { unclear, skipped }: GradingReportJson,
  submitted: readonly StudentFile[],
  haveFullPoints: (files: readonly StudentFile[]) => Promise<boolean>,
): Promise<UnclearEntries> {
  const guessed: UnclearEntries = [];
  for (const entry of unclear) {
    const places = entry.found.map((name) => join(entry.directory, name));
    const isCandidate = ({ file }: { readonly file: string }): boolean => places.some((place) => isAt(place, file));
    const graded = submitted.filter(isCandidate);
    if (graded.length === 0) continue;

    const others = skipped
      .filter(isCandidate)
      .flatMap(({ file }) => graded.flatMap((each) => readAlternative(each, file)));
    const hasEveryone = places.every((place) => [...graded, ...others].some(({ file }) => isAt(place, file)));
    const different = others.filter((other) => !graded.some((each) => contentOf(each) === contentOf(other)));
    const isHarmless = hasEveryone && (different.length === 0 || (await haveFullPoints(different)));
    if (!isHarmless) guessed.push(entry);
  }
  return guessed;
}

const isAt = (place: string, file: string): boolean => [sep, '_', '-'].some((end) => file.startsWith(place + end));

const contentOf = ({ source, helpers }: StudentFile): string => JSON.stringify([source, helpers]);

/**
 * Reads the file as if the student had submitted only its directory. Returns nothing if it isn't that directory's
 * submission.
 */
function readAlternative({ lab, student }: StudentFile, path: string): StudentFile[] {
  const { submitted } = collectSubmissions(dirname(path), {
    labs: [lab],
    except: [],
    isOneStudent: false,
    studentDepth: 1,
  });
  return submitted.filter(({ file }) => file === path).map((each) => ({ ...each, student }));
}
