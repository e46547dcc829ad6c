/**
 * Reorders a result's schedule so that a client reads each reply as soon as it's sent. Otherwise a server could catch
 * up while its stale reply is still on the way, and someone who steps through the run would see a picture that
 * contradicts the reply.
 */

import { isServer } from '../../ensemble/views.ts';
import type { ExplorationModel } from './model.ts';
import {
  eventsByNode,
  toScheduleEntry,
  type EventMove,
  type ExplorationMove,
  type ExploredScheduleEntry,
} from './moves.ts';
import { applyMoveInPlace, restoreState, type ExplorationStepper } from './step.ts';

export interface ScheduledMove {
  readonly move: ExplorationMove;
  readonly entry: ExploredScheduleEntry;
  /** Whether it's an event that takes no time. Those of different nodes commute. */
  readonly isDue: boolean;
}

/** Returns the same moves, and the original order if one of them isn't possible in the new one. */
export function withPromptReplies(
  stepper: ExplorationStepper,
  path: readonly ScheduledMove[],
): ExploredScheduleEntry[] {
  const { model } = stepper;
  const left = [...path];
  const entries: ExploredScheduleEntry[] = [];
  restoreState(stepper, stepper.root);
  while (left.length > 0) {
    const possible = new Map(
      eventsByNode(model).flatMap((moves) => moves.map((move) => [toScheduleEntry(model, move), move] as const)),
    );
    const [next] = left.splice(indexOfNextMove(model, left, possible), 1);
    const move = next?.move.type === 'event' ? possible.get(next.entry) : next?.move;
    if (next === undefined || move === undefined) break;

    applyMoveInPlace(stepper, move);
    entries.push(next.entry);
  }

  stepper.entered = null;
  return entries.length === path.length ? entries : path.map(({ entry }) => entry);
}

/** A client's next event may overtake the servers' events, but not a fault, a timeout, or another client's move. */
function indexOfNextMove(
  { run: { ensemble } }: ExplorationModel,
  left: readonly ScheduledMove[],
  possible: ReadonlyMap<ExploredScheduleEntry, EventMove>,
): number {
  const index = left.findIndex(
    ({ move, isDue }) => move.type !== 'event' || !isDue || !isServer(ensemble, move.event.node),
  );
  const own = left[index];
  const event = own?.isDue === true ? possible.get(own.entry)?.event : undefined;
  return event !== undefined && event.node !== -1 && event.at <= ensemble.world.now ? index : 0;
}
