/** Counts the changed lines between two versions of a text. */

export interface TextChanges {
  readonly changed: number;
  readonly added: number;
  readonly removed: number;
}

/** Counts changed, added and removed lines. A moved line does not count. */
export function countChangedLines(before: string, after: string): TextChanges {
  const removed = extraLines(before, after);
  const added = extraLines(after, before);
  const changed = Math.min(removed, added);
  return { changed, added: added - changed, removed: removed - changed };
}

/** Counts the lines of `text` that are missing in `other`, including surplus repetitions. Empty lines are ignored. */
function extraLines(text: string, other: string): number {
  const left = new Map<string, number>();
  for (const line of other.split('\n')) left.set(line, (left.get(line) ?? 0) + 1);
  let extra = 0;
  for (const line of text.split('\n')) {
    const count = left.get(line) ?? 0;
    if (count > 0) left.set(line, count - 1);
    else if (line.trim() !== '') extra += 1;
  }

  return extra;
}
