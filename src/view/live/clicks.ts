/** Finds the actions that came from one click. It imports only types, because the page loads it without the simulator. */

import type { FaultAction } from './fault-actions.ts';

/** A menu item's lines enter a playing run within this time. It only groups them: a kill and a start are a restart. */
export const ONE_CLICK_US = 250_000;

/**
 * Returns the actions without the repairs. The menus restart or wipe a server by killing it first, so such a kill takes
 * the name of what was chosen.
 */
export function chosenFaults(actions: readonly FaultAction[]): FaultAction[] {
  return actions.flatMap((each, i): FaultAction[] => {
    if (each.isRepair) return [];
    const next = actions[i + 1];
    if (each.verb !== 'kill' || next?.targets.join() !== each.targets.join() || next.group !== each.group) {
      return [each];
    }

    if (next.verb === 'wipe') return [{ ...each, verb: 'wipe' }];
    return [next.verb === 'start' ? { ...each, verb: 'restart' } : each];
  });
}

/** Whether an action continues a menu's restart or wipe, whose actions so far are `begun`. */
export function continuesRestart(begun: readonly [FaultAction, ...FaultAction[]], next: FaultAction): boolean {
  const [first] = begun;
  const isUnfinished = first.verb === 'kill' && first.isClick && begun.every(({ isRepair }) => !isRepair);
  const isSameTarget = begun.every(({ targets }) => targets.join() === next.targets.join());
  return isUnfinished && isSameTarget && first.group === next.group && (next.verb === 'wipe' || next.verb === 'start');
}
