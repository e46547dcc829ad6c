/**
 * Keeps the entries that match a rule in bounded space, as bursts, so that the diagnosis can tell one episode from the
 * next.
 */

import type { RuleMatch } from './rules/match.ts';
import type { LogQuote } from './source.ts';

/** Consecutive entries of one source that match one rule and concern the same peer. */
export interface RuleMatches {
  /** The first match, or the one with the longest duration if the rule measures one. */
  match: RuleMatch;
  quote: LogQuote;
  /** What that entry says. Others may name another file, host, or session. */
  text: string;
  /** Null while every entry says `text`, because a long log has thousands of bursts. */
  countsByText: Map<string, number> | null;
  firstMs: number;
  lastMs: number;
  count: number;
  /** Changes when the source changes its state or connects. */
  readonly stateKey: number;
}

/** This many bursts stay apart however close they are. Harmless entries, which explain no incident, get no more. */
const BURSTS_MIN = 32;
/** Enough for each of a thousand incidents to keep its own entries. */
export const BURSTS_MAX = 2048;
const SAME_BURST_MS = 1000;
const TEXTS_MAX = 32;

export function addRuleMatch(
  bursts: RuleMatches[],
  entry: Pick<RuleMatches, 'match' | 'quote' | 'text' | 'stateKey'>,
): void {
  const { match, quote, text, stateKey } = entry;
  const burst = { match, quote, text, stateKey, countsByText: null, firstMs: quote.atMs, lastMs: quote.atMs, count: 1 };
  const last = bursts.at(-1);
  const continuesLast = last !== undefined && match.rule.isStall !== true && gapBetween(last, burst) < SAME_BURST_MS;
  if (continuesLast && bursts.length >= BURSTS_MIN) absorbMatches(last, burst);
  else bursts.push(burst);

  const isMinor = match.rule.weight === 'harmless' || match.reach === 'request';
  if (bursts.length > (isMinor ? BURSTS_MIN : BURSTS_MAX)) mergeClosestHalf(bursts);
}

/** A recovery is least likely in a short gap without a change of state. */
function mergeClosestHalf(bursts: RuleMatches[]): void {
  const gaps = bursts.map((burst, i) => ({ i, ms: gapBetween(bursts[i - 1], burst) })).sort((a, b) => a.ms - b.ms);
  const merged = new Set(gaps.slice(0, gaps.length / 2).map(({ i }) => i));
  for (const [i, burst] of bursts.splice(0).entries()) {
    const last = bursts.at(-1);
    if (last !== undefined && merged.has(i)) absorbMatches(last, burst);
    else bursts.push(burst);
  }
}

const STATE_CHANGE_MS = 3_600_000;

function gapBetween(earlier: RuleMatches | undefined, later: RuleMatches): number {
  if (earlier === undefined) return Infinity;
  return later.firstMs - earlier.lastMs + (earlier.stateKey === later.stateKey ? 0 : STATE_CHANGE_MS);
}

/** Joins the bursts into episodes. `isBreak` says whether an episode ends between two times. */
export function joinBursts(
  bursts: readonly RuleMatches[],
  isBreak: (fromMs: number, toMs: number) => boolean,
): RuleMatches[] {
  const episodes: RuleMatches[] = [];
  for (const burst of bursts) {
    const last = episodes.at(-1);
    if (last !== undefined && !isBreak(last.lastMs, burst.firstMs)) absorbMatches(last, burst);
    else episodes.push({ ...burst, countsByText: burst.countsByText && new Map(burst.countsByText) });
  }
  return episodes;
}

function absorbMatches(into: RuleMatches, later: RuleMatches): void {
  if (into.text !== later.text || into.countsByText !== null || later.countsByText !== null) {
    const counts = (into.countsByText ??= new Map([[into.text, into.count]]));
    for (const [text, count] of later.countsByText ?? [[later.text, later.count] as const]) {
      if (counts.size < TEXTS_MAX || counts.has(text)) counts.set(text, (counts.get(text) ?? 0) + count);
    }
  }

  if (Number(later.match.groups['ms']) > Number(into.match.groups['ms'])) {
    [into.match, into.quote, into.text] = [later.match, later.quote, later.text];
  }

  into.count += later.count;
  into.firstMs = Math.min(into.firstMs, later.firstMs);
  into.lastMs = Math.max(into.lastMs, later.lastMs);
}
