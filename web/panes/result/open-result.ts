/** Which result has its card open. */
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import { refreshFrame } from '../../run/controller.ts';
import type { State } from '../../store/state.ts';
import { getState, update } from '../../store/store.ts';
import { showsStoryRows } from '../../store/story.ts';

/** Stays the same while a result is revised. */
export const idOf = (result: FaultResult | undefined): number => result?.faults[0].event ?? 0;

/** Returns the result that the user has opened: null if they've folded it, and undefined if they've done neither. */
export function chosenResultOf({ live: { results }, resultChoice }: State): FaultResult | null | undefined {
  const latest = results.at(-1);
  if (latest === undefined || resultChoice?.latest !== idOf(latest)) return undefined;
  return results.find((result) => idOf(result) === resultChoice.open) ?? null;
}

/** Story may still fold it, in favor of a chart. */
export function openResultOf(state: State): FaultResult | null {
  const { live, invariants, maximized, isBroad, storyDetail } = state;
  const chosen = chosenResultOf(state);
  if (chosen !== undefined) return chosen;

  // A violation's own explanation needs the room, and so does a pane that was maximized in a small window.
  const isExplainingViolation = invariants.first !== null && !(storyDetail === 'steps' && showsStoryRows(state));
  return live.isResultCurrent && !isExplainingViolation && (isBroad || maximized === null)
    ? (live.results.at(-1) ?? null)
    : null;
}

/** Returns the first invariant that was violated by the time of the result. */
export function violatedBy({ invariants: { first } }: State, { event }: FaultResult): string | null {
  return first !== null && first.event <= event ? first.id : null;
}

/** Opens the card of the result with this ID; 0 folds it. */
export function chooseResult(open: number): void {
  update((draft) => void (draft.resultChoice = { latest: idOf(getState().live.results.at(-1)), open }));
  // The timeline reaches back to an open card's fault.
  refreshFrame();
}
