/** Finds where two runs diverge by comparing the hashes of their traces at a few events. */

export interface Divergence {
  /** Last compared event at which the traces are equal; 0 for none. */
  readonly after: number;
  /** First compared event at which the traces differ. */
  readonly upTo: number;
}

/**
 * Finds the first difference; null if the traces are equal at all `events`. `isSame` compares them at the event with
 * the given index in `events`.
 */
export function findDivergence(events: readonly number[], isSame: (index: number) => boolean): Divergence | null {
  const index = events.findIndex((_, i) => !isSame(i));
  return index === -1 ? null : { after: events[index - 1] ?? 0, upTo: events[index] ?? 0 };
}
