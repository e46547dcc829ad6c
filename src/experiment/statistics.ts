/** What the seeds can tell: whether two settings differ, and whether one setting's runs split into groups. */

import type { Figure, Spread } from './summary.ts';

export type Comparison = 'different' | 'alike' | 'too-few-seeds';

/** With this many seeds, medians that are close and can't be told apart count as alike. */
const ENOUGH_SEEDS = 10;
const CLOSE_RATIO = 1.25;
/** Chance alone gives a rank sum this many standard deviations from its mean about once in 80 times. */
const DEVIATIONS_MIN = 2.5;
/** Adding 2 ln 2 to the square of those deviations halves that chance, or more. */
const SQUARED_DEVIATIONS_PER_HALVING = 1.39;
const GROUP_RATIO = 5;
/** Smaller gaps are ordinary jitter, whatever their ratio. */
const GROUP_GAP_US = 20_000;

/** `low` has the lower median. */
export function compareSpreads(low: Spread, high: Spread): Comparison {
  const seeds = Math.min(low.figures.length, high.figures.length);
  const gap = high.lowest.value - low.highest.value;
  const isClose = areClose(low, high);
  // A throughput is already an average over many requests.
  if (gap > 0 && !isClose && low.median.measured.kind === 'throughput') return 'different';

  const isFarApart =
    gap === Infinity ||
    isWideGap(low.median, low.highest.value, high.lowest.value) ||
    [low, high].every(({ lowest, highest }) => gap > highest.value - lowest.value);
  if ((seeds >= 3 && isFarApart) || hasHigherRanks(low.figures, high.figures)) return 'different';
  return seeds >= ENOUGH_SEEDS * (isClose ? 1 : 10) ? 'alike' : 'too-few-seeds';
}

export function areClose(low: Spread, high: Spread): boolean {
  return high.median.value <= CLOSE_RATIO * low.median.value;
}

/** Whether two settings differ by more than chance would make the best of so many `comparisons` differ. */
export function standsOut(low: Spread, high: Spread, comparisons: number): boolean {
  const seeds = Math.min(low.figures.length, high.figures.length);
  const isFarApart = seeds >= 3 && isWideGap(low.median, low.highest.value, high.lowest.value);

  // Bonferroni's correction: each doubling of the comparisons halves the chance that one of them is allowed.
  const doublings = 32 - Math.clz32(comparisons - 1);
  return isFarApart || hasHigherRanks(low.figures, high.figures, doublings * SQUARED_DEVIATIONS_PER_HALVING);
}

/**
 * Splits the runs at a wide gap; null if there's none. Counts split only into none and some, and only if the median
 * hides that.
 */
export function splitIntoGroups({
  figures,
  median,
}: Spread): readonly [lower: readonly Figure[], upper: readonly Figure[]] | null {
  const { unit } = median.measured;
  const at = figures.findLastIndex(({ value }, i) => {
    const below = figures[i - 1]?.value ?? Infinity;
    if (unit === 'count') return below === 0 && value > 0 && median.value === 0;
    return isWideGap(median, below, value);
  });
  return at === -1 || figures.length < 3 ? null : [figures.slice(0, at), figures.slice(at)];
}

function isWideGap({ measured: { unit } }: Figure, below: number, above: number): boolean {
  return unit !== 'count' && above > GROUP_RATIO * below && (unit !== 'us' || above - below >= GROUP_GAP_US);
}

/** The Mann-Whitney U test, on sorted figures. `margin` is added to the squared deviations that it demands. */
function hasHigherRanks(low: readonly Figure[], high: readonly Figure[], margin = 0): boolean {
  let [below, notAbove, wins] = [0, 0, 0];
  for (const { value } of high) {
    while ((low[below]?.value ?? NaN) < value) below += 1;
    while ((low[notAbove]?.value ?? NaN) <= value) notAbove += 1;
    wins += (below + notAbove) / 2;
  }

  const pairs = low.length * high.length;
  const excess = wins - pairs / 2;
  const variance = (pairs * (low.length + high.length + 1)) / 12;
  return excess > 0 && excess * excess >= (DEVIATIONS_MIN * DEVIATIONS_MIN + margin) * variance;
}
