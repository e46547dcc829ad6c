/** Chooses the mutants to test. */

import { createHash } from 'node:crypto';
import type { Mutant } from './mutants.ts';

/** Code that no hunt runs: byte formats, admin commands, and zkCli's syntax. It has conformance tests instead. */
const NOT_SIMULATED = /^(wire\/|server\/admin\/|client\/(zkcli|command-error))/;

/**
 * Returns the mutants in `places`: folders, files, `file:line`, or whole IDs. Without any, it returns all mutants of
 * the code that hunts of `fixed` run. Throws if a place has no mutant.
 */
export function selectMutants(mutants: readonly Mutant[], places: readonly string[]): Mutant[] {
  if (places.length === 0) return mutants.filter(({ file, needsBug }) => !NOT_SIMULATED.test(file) && !needsBug);
  const isIn = ({ id }: Mutant, place: string): boolean =>
    id === place || id.startsWith(`${place}:`) || id.startsWith(`${place}/`);
  const empty = places.find((place) => !mutants.some((mutant) => isIn(mutant, place)));
  if (empty !== undefined) {
    throw new Error(`No mutants in "${empty}". Name a place below src/zookeeper, such as zab or zab/reconfig.ts:20.`);
  }

  return mutants.filter((mutant) => places.some((place) => isIn(mutant, place)));
}

/** Draws `size` mutants uniformly. The same seed draws the same ones. */
export function sampleMutants(mutants: readonly Mutant[], size: number, seed: string): Mutant[] {
  return mutants
    .map((mutant) => ({ mutant, rank: createHash('sha1').update(`${seed} ${mutant.id}`).digest().readUIntBE(0, 6) }))
    .sort((a, b) => a.rank - b.rank)
    .slice(0, size)
    .map(({ mutant }) => mutant);
}
