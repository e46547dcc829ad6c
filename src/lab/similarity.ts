/**
 * Measures how much code two submissions share beyond the starter. It compares sequences of tokens, and ignores layout
 * and comments.
 */

/** Number of consecutive tokens in an n-gram, the unit of comparison. */
const NGRAM_LENGTH = 3;
/** Minimum number of n-grams beyond the starter. Shorter submissions are always similar, and count as 0 percent. */
const NGRAMS_MIN = 40;

export interface SimilarPair {
  readonly students: readonly [string, string];
  /** Shared token n-grams, as a percentage of all n-grams in both submissions. */
  readonly percent: number;
}

export interface SubmissionText {
  readonly student: string;
  readonly source: string;
}

/** Pairs that share at least `leastPercent`, most similar first. */
export function findSimilarPairs(
  submissions: readonly SubmissionText[],
  starter: string,
  leastPercent: number,
): SimilarPair[] {
  const known = tokenNgrams(starter);
  const pieces = submissions.map(
    ({ source }) => new Set([...tokenNgrams(source)].filter((piece) => !known.has(piece))),
  );
  const found: SimilarPair[] = [];
  submissions.forEach(({ student }, i) => {
    for (let j = i + 1; j < submissions.length; j++) {
      const percent = overlapPercent(pieces[i] ?? known, pieces[j] ?? known);
      if (percent >= leastPercent) found.push({ students: [student, submissions[j]?.student ?? ''], percent });
    }
  });

  return found.sort((a, b) => b.percent - a.percent);
}

export function tokenize(source: string): string[] {
  return source.replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, ' ').match(/[\p{L}\p{N}_$]+|[^\s\p{L}\p{N}_$]/gu) ?? [];
}

function tokenNgrams(source: string): Set<string> {
  const tokens = tokenize(source);
  return new Set(tokens.slice(NGRAM_LENGTH - 1).map((_, i) => tokens.slice(i, i + NGRAM_LENGTH).join(' ')));
}

function overlapPercent(one: ReadonlySet<string>, other: ReadonlySet<string>): number {
  const shared = [...one].filter((piece) => other.has(piece)).length;
  const all = one.size + other.size - shared;
  return Math.min(one.size, other.size) < NGRAMS_MIN ? 0 : Math.floor((100 * shared) / all);
}
