/** Decides what a grade starts with, on the page and in the terminal. */

export interface Item {
  readonly points: number;
  readonly of: number;
  readonly why: readonly string[];
  readonly scenario: string | null;
  readonly story?: string | undefined;
  readonly rerun?: { readonly step: number; readonly seed: number } | undefined;
  readonly summary?: readonly string[] | undefined;
  readonly withheld?: number | undefined;
}

/** Whether the code did all that the item asks, even if the points don't count yet. */
export function isPassed({ points, withheld = 0, of }: Item): boolean {
  return points + withheld === of;
}

/** Returns the index of the item to fix first, or -1 if all passed. Labs list their simplest tests first. */
export function indexOfFirstMistake(items: readonly Item[]): number {
  return items.findIndex((item) => !isPassed(item));
}

/** Whether one error kept every item from running, so that it belongs to none of them. */
export function isFileRejected(items: readonly Item[]): boolean {
  const error = items[0]?.why[0];
  return (
    error !== undefined &&
    items.every(({ why, scenario, story }) => why[0] === error && scenario === null && story === undefined)
  );
}

/** Returns the mistake and its worst result, without the other consequences. */
export function mainReasons({ summary, why }: Item): readonly string[] {
  return summary ?? why;
}
