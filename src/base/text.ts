/* Comparison, similarity and safe display of texts. */

/** Compares by UTF-16 unit. All sorting uses this order, because locales differ between machines. */
export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/**
 * Candidate most similar to `name`, for "did you mean"; null if none is close. The first of equals wins. Case is
 * ignored.
 */
export function closestMatch(name: string, candidates: readonly string[]): string | null {
  let best: string | null = null;
  let limit = Math.min(3, Math.max(1, Math.floor(name.length / 3)));
  for (const candidate of candidates) {
    const edits = editDistance(name.toLowerCase(), candidate.toLowerCase(), limit);
    if (edits <= limit) {
      best = candidate;
      limit = edits - 1;
    }
  }
  return best;
}

/**
 * Candidate whose version number is closest to `name`, such as 3.8.4. Null if `name` or every candidate is not a
 * version.
 */
export function nearestVersion(name: string, candidates: readonly string[]): string | null {
  const wanted = versionRank(name);
  if (wanted === null) return null;

  let [best, least]: [string | null, number] = [null, Infinity];
  for (const candidate of candidates) {
    const distance = Math.abs((versionRank(candidate) ?? Infinity) - wanted);
    if (distance < least) [best, least] = [candidate, distance];
  }

  return best;
}

/**
 * Maps a version to a number. A release line counts as a hundred patch releases, so a version of the same line is
 * always closer than one of the next.
 */
function versionRank(text: string): number | null {
  const [, major, minor, patch = '0'] = /^v?(\d{1,3})\.(\d{1,3})(?:\.(\d{1,2}))?\b/.exec(text) ?? [];
  return major === undefined ? null : Number(major) * 100_000 + Number(minor) * 100 + Number(patch);
}

/**
 * Restricted Damerau-Levenshtein distance: insertions, removals, replacements and swaps of adjacent characters that
 * turn `a` into `b`. Returns some number above `limit` if the distance exceeds it.
 */
export function editDistance(a: string, b: string, limit: number): number {
  if (Math.abs(a.length - b.length) > limit) return limit + 1;
  let beforePrevious: number[] = [];
  let previous = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const same = a[i - 1] === b[j - 1];
      const swapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      row.push(
        Math.min(
          cell(previous, j) + 1,
          cell(row, j - 1) + 1,
          cell(previous, j - 1) + (same ? 0 : 1),
          swapped ? cell(beforePrevious, j - 2) + 1 : Infinity,
        ),
      );
    }
    beforePrevious = previous;
    previous = row;
  }

  return cell(previous, b.length);
}

function cell(row: readonly number[], j: number): number {
  return row[j] ?? Infinity;
}

/**
 * Control characters, line ends, and marks that change the reading direction. A terminal or a page would interpret
 * them.
 */
const UNSEEN = /[\p{Cc}\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069]/gu;
const SHORT: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/**
 * Makes text from outside safe to display on one line: control characters appear escaped, as `\n`, `\x1b` or `\u202e`.
 * `exempt` lists characters to leave as they are. Above \x1f the escapes are those of JSON, so that JSON keeps its
 * meaning.
 */
export function escapeControlChars(text: string, exempt = ''): string {
  return text.replace(UNSEEN, (char) => {
    if (exempt.includes(char)) return char;
    const code = char.charCodeAt(0);
    return (
      SHORT[char] ??
      (code < 0x20 ? `\\x${code.toString(16).padStart(2, '0')}` : `\\u${code.toString(16).padStart(4, '0')}`)
    );
  });
}

/** Cuts users' text to at most `length` characters, the last of which is an ellipsis. */
export function truncateText(text: string, length = 60): string {
  if (text.length <= length) return text;
  // A character takes at most two UTF-16 units.
  const characters = Array.from(text.slice(0, 2 * length + 1));
  return characters.length > length ? `${characters.slice(0, length - 1).join('')}…` : text;
}

/**
 * Shortens a name to at most `length` characters. It keeps both ends, because similar names tend to differ in the last
 * few.
 */
export function shortenMiddle(name: string, length: number): string {
  const characters = Array.from(name);
  if (characters.length <= length) return name;

  const kept = Math.max(0, length - 1);
  const head = Math.floor(kept / 2);
  return `${characters.slice(0, head).join('')}…${characters.slice(characters.length - (kept - head)).join('')}`;
}
