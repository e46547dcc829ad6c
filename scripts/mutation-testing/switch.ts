/**
 * The switch that instrumented code checks before each mutant, to decide whether to run the mutant or the original
 * code.
 */

/**
 * A mutant that runs this often within one event is in an endless loop. Counting is much faster than waiting for the
 * timeout.
 */
const HITS_MAX = 1_000_000;

export const mutantSwitch = {
  /** Index of the mutant that is switched on. */
  active: null as number | null,
  /** How often the active mutant ran in the current event. */
  hits: 0,
  /** Mutants whose location was executed while no mutant was switched on. */
  reached: new Set<number>(),
};

/** @public Only instrumented code imports it. */
export function isMutantOn(mutant: number): boolean {
  if (mutantSwitch.active === null) mutantSwitch.reached.add(mutant);
  if (mutant !== mutantSwitch.active) return false;
  if (++mutantSwitch.hits > HITS_MAX) throw new Error('endless loop');
  return true;
}
