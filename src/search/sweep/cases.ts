/**
 * The order of a sweep's runs. The kinds of change take turns, so any budget tries some of each. Cases are made on
 * demand, because a long script has millions.
 */

import { assert } from '../../base/assert.ts';
import { STALL_KINDS, type SweepFault } from './faults.ts';
import type { ScriptSlot } from './script-slots.ts';

export type SweepCase =
  | { readonly seed: string }
  | { readonly fault: SweepFault; readonly slot: ScriptSlot; readonly seed?: string };

export interface CaseSeries {
  /** Such as "other seeds" or "disconnects". */
  readonly kind: string;
  /** Whether it repeats an earlier series with other seeds, and so waits for the rest. */
  readonly isRepeat: boolean;
  readonly size: number;
  readonly caseAt: (index: number) => SweepCase;
  done: number;
}

const EXTRA_STALL_SEEDS = 3;

/** Returns the series with the mildest first. */
export function listCaseSeries(
  faults: readonly SweepFault[],
  slots: readonly ScriptSlot[],
  otherSeeds: readonly string[],
): CaseSeries[] {
  const seriesOf = (kind: string, seeds: readonly string[] | null): CaseSeries => {
    const own = faults.filter((fault) => fault.kind === kind);
    const perSeed = slots.length * own.length;
    const caseAt = (index: number): SweepCase => ({
      fault: itemAt(own, index % own.length),
      // The later a fault comes, the closer it is to the expectation that it breaks.
      slot: itemAt(slots, slots.length - 1 - Math.floor((index % perSeed) / own.length)),
      ...(seeds !== null && { seed: itemAt(seeds, Math.floor(index / perSeed)) }),
    });
    return { kind, isRepeat: seeds !== null, size: perSeed * (seeds?.length ?? 1), caseAt, done: 0 };
  };
  return [
    {
      kind: 'other seeds',
      isRepeat: false,
      size: otherSeeds.length,
      caseAt: (index) => ({ seed: itemAt(otherSeeds, index) }),
      done: 0,
    },
    ...[...new Set(faults.map(({ kind }) => kind))].map((kind) => seriesOf(kind, null)),
    ...STALL_KINDS.map((kind) => seriesOf(kind, otherSeeds.slice(0, EXTRA_STALL_SEEDS))),
  ];
}

/** Returns the series whose turn it is, or undefined when all are done. */
export function nextSeries(all: readonly CaseSeries[]): CaseSeries | undefined {
  return all
    .filter(({ done, size }) => done < size)
    .toSorted((a, b) => Number(a.isRepeat) - Number(b.isRepeat) || a.done - b.done)[0];
}

/** Adds up a count by kind, and leaves out the zeros. */
export function countByKind(
  all: readonly CaseSeries[],
  countOf: (series: CaseSeries) => number,
): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const series of all) if (countOf(series) > 0) counts[series.kind] = (counts[series.kind] ?? 0) + countOf(series);
  return counts;
}

function itemAt<T>(list: readonly T[], index: number): T {
  const item = list[index];
  assert(item !== undefined, 'a case is inside its series');
  return item;
}
