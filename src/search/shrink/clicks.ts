/** Minimizes clicks: the actions that a user or a hunt performed at fixed times, beside the script. */

import { formatDuration } from '../../base/duration.ts';
import { deltaDebug, removeItemPairs, type SufficiencyTest } from './delta-debugging.ts';
import { clicksOf, isRecoveryLine, withKey, type PlainMapping } from './document.ts';
import { timeOf } from './inline-clicks.ts';
import { tryAcceptCandidate, type ShrinkState } from './state.ts';

type Clicks = readonly PlainMapping[];

const PAIR_REMOVAL_CLICKS_MAX = 10;
const SECOND_US = 1_000_000;

export function* shrinkClicks(shrinking: ShrinkState): Generator<void> {
  const { best, checked } = shrinking;
  yield* minimizeClicks(clicksOf(best), checked.scriptEndedAt, (fewer) =>
    tryAcceptCandidate(shrinking, withKey(best, 'clicks', fewer.length === 0 ? null : fewer)),
  );
}

/**
 * Removes clicks, and moves the others to earlier and rounder times after `from`. `recover` stays, because correct code
 * would fail without it.
 */
export function* minimizeClicks(
  clicks: Clicks,
  from: number,
  enough: SufficiencyTest<PlainMapping>,
): Generator<void, Clicks> {
  const withRecovery = (kept: Clicks): Clicks =>
    clicks.filter((click) => isRecoveryLine(click) || kept.includes(click));
  const enoughWithRecovery: SufficiencyTest<PlainMapping> = (kept) => enough(withRecovery(kept));
  let kept = yield* deltaDebug(
    clicks.filter((click) => !isRecoveryLine(click)),
    enoughWithRecovery,
  );

  if (kept.length <= PAIR_REMOVAL_CLICKS_MAX) kept = yield* removeItemPairs(kept, enoughWithRecovery);
  let best = withRecovery(kept);
  for (let i = 0; i < best.length; i++) {
    best = yield* firstEnough(best, withShorterGap(best, i, from), enough);
    best = yield* firstEnough(best, withRounderTime(best, i), enough);
    best = yield* firstEnough(best, withFewerSpares(best, i), enough);
  }

  return best;
}

function* firstEnough(
  best: Clicks,
  candidates: readonly Clicks[],
  enough: SufficiencyTest<PlainMapping>,
): Generator<void, Clicks> {
  for (const candidate of candidates) if (yield* enough(candidate)) return candidate;
  return best;
}

/** Moves a click and the later ones by whole seconds, which keeps their place in most periodic work. */
function withShorterGap(clicks: Clicks, index: number, from: number): Clicks[] {
  const gap = timeOf(clicks[index] ?? {}) - Math.max(from, timeOf(clicks[index - 1] ?? {}));
  const most = Math.ceil(gap / SECOND_US) - 1;
  const shifts = [...new Set([most, most - 1, most - 2, most >> 1, most >> 2])].filter((seconds) => seconds > 0);
  return shifts.map((seconds) =>
    clicks.map((click, i) => (i < index ? click : withTime(click, timeOf(click) - seconds * SECOND_US))),
  );
}

function withRounderTime(clicks: Clicks, index: number): Clicks[] {
  const [click = {}, next] = clicks.slice(index);
  const at = timeOf(click);
  const times = [SECOND_US, 100_000, 1000].map((unit) => Math.ceil(at / unit) * unit);
  return times
    .filter((each) => each > at && (next === undefined || each < timeOf(next)))
    .map((each) => clicks.with(index, withTime(click, each)));
}

function withFewerSpares(clicks: Clicks, index: number): Clicks[] {
  const click = clicks[index] ?? {};
  const [all, ...spares] = isRecoveryLine(click) ? String(click['recover']).split(' except ') : [];
  const fewer = spares.length < 2 ? spares.map(() => []) : [[], ...spares.map((_, i) => spares.toSpliced(i, 1))];
  return fewer.map((names) => clicks.with(index, { ...click, recover: [all, ...names].join(' except ') }));
}

export function withTime(click: PlainMapping, us: number): PlainMapping {
  return { ...withKey(click, 'after', null), at: formatDuration(us) };
}
