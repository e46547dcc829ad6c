/** Minimizes clicks: the actions that a user or a hunt performed at fixed times, beside the script. */
import { deltaDebug, type SufficiencyTest } from './delta-debugging.ts';
import { clicksOf, withKey, type PlainMapping } from './document.ts';
import { tryAcceptCandidate, type ShrinkState } from './state.ts';

export function* shrinkClicks(shrinking: ShrinkState): Generator<void> {
  const { best } = shrinking;
  yield* minimizeClicks(clicksOf(best), (fewer) =>
    tryAcceptCandidate(shrinking, withKey(best, 'clicks', fewer.length === 0 ? null : fewer)),
  );
}

export function* minimizeClicks(
  clicks: readonly PlainMapping[],
  enough: SufficiencyTest<PlainMapping>,
): Generator<void, readonly PlainMapping[]> {
  return yield* deltaDebug(clicks, enough);
}
