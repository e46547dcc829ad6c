/** Groups the runs that crashed or hung, so that a bug that affects most runs is reported once. */

import type { Counterexample } from './campaign.ts';
import type { AbortedRun } from './chunk.ts';

/** Runs that ended the same way. `message` is that of the first one. */
export interface AbortedRunGroup extends Pick<AbortedRun, 'kind' | 'message'> {
  /** The lowest seeds, in ascending order. */
  readonly seeds: readonly number[];
}

/** Maximum number of seeds in a group. A hunt also gives up after this many hangs, because each one costs seconds. */
export const ABORTED_SEEDS_MAX = 20;

export function makeAbortedRunGroup({ seed, kind, message }: AbortedRun): AbortedRunGroup {
  return { kind, message, seeds: [seed] };
}

/** A violation that its own scenario doesn't reproduce is a bug in Zablab. */
export function unreproducedRun({ seed, property }: Counterexample): AbortedRun {
  return {
    seed,
    kind: 'crash',
    message: `${property} was violated, but Zablab couldn't write a scenario that reproduces it`,
  };
}

/** Merges groups whose messages differ only in numbers and paths. */
export function mergeAbortedRunGroups(groups: readonly AbortedRunGroup[]): AbortedRunGroup[] {
  const merged = new Map<string, AbortedRunGroup>();
  for (const group of groups.toSorted((a, b) => (a.seeds[0] ?? 0) - (b.seeds[0] ?? 0))) {
    const key = `${group.kind} ${group.message.replace(/\/\S*|\w*\d\w*/g, '')}`;
    const first = merged.get(key) ?? group;
    const seeds = [...new Set([...first.seeds, ...group.seeds])].sort((a, b) => a - b).slice(0, ABORTED_SEEDS_MAX);
    merged.set(key, { ...first, seeds });
  }
  return [...merged.values()];
}

export function hangsTooOften(groups: readonly AbortedRunGroup[]): boolean {
  return groups.flatMap(({ kind, seeds }) => (kind === 'hang' ? seeds : [])).length >= ABORTED_SEEDS_MAX;
}

export function abortedGroupTitle({ kind, message }: AbortedRunGroup): string {
  return kind === 'hang' ? `Hang: ${message || 'a step of the simulation never returned'}` : `Crash: ${message}`;
}
