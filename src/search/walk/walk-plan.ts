/** Turns a walk into an ordinary plan, which repeats it event by event without any forks. */

import type { Action } from '../../actions/action.ts';
import { isGeneratorState, type ActionGenerator, type GeneratorState, type HuntPlan } from '../strategies/plan.ts';

/** What all walks of a seed have in common. */
export type WalkSetup = Pick<HuntPlan, 'seed' | 'head' | 'servers'>;

/** One event of the driver. Without an action, it only moves the clock. */
export interface DriverTurn {
  readonly at: number;
  readonly action: Action | null;
}

/**
 * If the walk stopped at a violation, its plan keeps the faults for this long, so that the mistake can have
 * consequences.
 */
const AFTERMATH_US = 500_000;

export function makeWalkPlan(setup: WalkSetup, turns: readonly DriverTurn[], endUs: number): HuntPlan {
  const lastUs = Math.max(endUs, turns.at(-1)?.at ?? 0);
  const calm = turns.find(({ action }) => action?.type === 'calm');
  if (calm !== undefined) return { ...setup, strategy: 'walks', hunter: repeatTurns(turns), watchUs: lastUs - calm.at };

  const ending: DriverTurn = { at: lastUs + AFTERMATH_US, action: { type: 'calm' } };
  return { ...setup, strategy: 'walks', hunter: repeatTurns([...turns, ending]), watchUs: AFTERMATH_US };
}

function repeatTurns(turns: readonly DriverTurn[]): ActionGenerator {
  return {
    wakes: () => false,
    next: (_, hand) => {
      const step = isGeneratorState(hand.state) ? hand.state.step : 0;
      const state: GeneratorState = { type: 'hunt', step: step + 1, last: null };
      hand.state = state;
      hand.dueAt = turns[step + 1]?.at ?? Infinity;
      return turns[step]?.action ?? null;
    },
  };
}
