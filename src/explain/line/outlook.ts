/** Finds out what would have changed if the script had only waited. */

import { CONTINUATION_EVENTS_MAX, openContinuation } from '../../simulation/continuation.ts';
import { runInSlices } from '../run-in-slices.ts';
import { chainOf, type Cause, type Outlook, type Prospect } from './cause.ts';

/** Longer than the longest session timeout, and than two of the leader's checks for containers. */
const HORIZON_US = 130_000_000;

/**
 * Continues a copy of the run without its script, and returns how many microseconds pass until `isOver`. Null if that
 * isn't soon.
 */
export function* measureTimeUntil({ from, isOver }: Prospect): Generator<void, number | null> {
  const later = openContinuation(from);
  const { world } = later.ensemble;
  const { now, events } = world;
  let hasEnded = false;
  yield* runInSlices(later, events + CONTINUATION_EVENTS_MAX, {
    until: now + HORIZON_US,
    stops: (ensemble) => (hasEnded = isOver(ensemble)),
  });

  return hasEnded ? world.now - now : null;
}

/** `hopeless` is a moment from which waiting doesn't help the line, so it doesn't matter which of its states end. */
export function* findOutlook(cause: Cause | null, hopeless: Prospect['from'] | null): Generator<void, Outlook> {
  const outlook = new Map<Cause, number>();
  for (const each of chainOf(cause)) {
    const leftUs =
      each.prospect === null || each.prospect.from === hopeless ? null : yield* measureTimeUntil(each.prospect);
    if (leftUs !== null) outlook.set(each, leftUs);
  }
  return outlook;
}
