/** Places a bar's label where nothing covers it. All numbers are pixels. */

export interface Stretch {
  readonly from: number;
  readonly to: number;
}

/** Returns where the label begins in the first part of the bar that's free and wide enough; null if there is none. */
export function placeLabel(width: number, bar: Stretch, obstacles: readonly Stretch[]): number | null {
  const starts = [bar.from, ...obstacles.map(({ to }) => to)].filter((x) => x >= bar.from).toSorted((a, b) => a - b);
  const isFree = (x: number): boolean => obstacles.every(({ from, to }) => to <= x || x + width <= from);
  return starts.find((x) => x + width <= bar.to && isFree(x)) ?? null;
}
