/** Which result has its card open. */
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import type { State } from '../../store/state.ts';

/** Stays the same while a result is revised. */
export const idOf = (result: FaultResult | undefined): number => result?.faults[0].event ?? 0;

export function openResultOf({
  live: { results, isResultCurrent },
  resultChoice,
  invariants,
  maximized,
  isBroad,
}: State): FaultResult | null {
  const latest = results.at(-1);
  if (latest !== undefined && resultChoice?.latest === idOf(latest))
    return results.find((result) => idOf(result) === resultChoice.open) ?? null;
  // A violation's own explanation needs the room, and so does a pane that was maximized in a small window.
  return isResultCurrent && invariants.first === null && (isBroad || maximized === null) ? (latest ?? null) : null;
}
