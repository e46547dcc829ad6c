/**
 * Decides whether unanswered calls can explain a znode's gaps, which are changes that no client observed. Each call
 * explains at most one change, and only one that happened after the call was made. Versions fix the order, so this is
 * bipartite matching rather than a search over orderings.
 */

import {
  candidateWritesFor,
  type CandidateWrite,
  type ZnodeFact,
  type ZnodeGap,
  type ZnodeHistory,
  type ZnodeTimeline,
} from './znode-history.ts';
import { hasFreeZxids, type ZxidLedger } from './zxid-ledger.ts';

export interface MatchResult {
  /**
   * The newest observed znode state that no remaining unanswered call can explain. Null if there's none, or if the
   * search gave up.
   */
  readonly unexplained: ZnodeFact | null;
  readonly gaveUp: boolean;
  /** Cost of the search: the number of znode states and unanswered calls that it examined. */
  readonly steps: number;
}

interface Matching {
  readonly ledger: ZxidLedger;
  /** Oldest call first. */
  readonly candidates: readonly CandidateWrite[];
  /**
   * Unanswered calls that aren't matched to a change yet, and were made early enough to explain the current znode
   * state.
   */
  readonly free: CandidateWrite[];
  readonly gapOf: Map<CandidateWrite, ZnodeGap>;
  steps: number;
  gaveUp: boolean;
}

/** Limits of the search for augmenting paths, which only histories with many different unknown writes need. */
const STEPS_MAX = 20_000_000;
const PATH_LENGTH_MAX = 1000;

export function matchGaps(nodes: ZnodeHistory, line: ZnodeTimeline, path: string): MatchResult {
  const candidates = [...candidateWritesFor(nodes, path)];
  const matching: Matching = {
    ledger: nodes.ledger,
    candidates,
    free: candidates.slice(),
    gapOf: new Map(),
    steps: candidates.length,
    gaveUp: false,
  };

  const sharing = candidates.filter(({ isOneOfSeveral }) => isOneOfSeveral).length;
  const open: ZnodeFact[] = [];
  for (let i = line.facts.length - 1; i >= 0 && open.length < line.open; i--, matching.steps++) {
    const fact = line.facts[i];
    if (fact !== undefined && fact.gaps.length > 0) open.push(fact);
  }

  const isUnexplained = (fact: ZnodeFact): boolean =>
    !hasEnoughFreeZxids(nodes.ledger, fact.gaps, sharing) || !explainFact(matching, fact);
  const unexplained = open.find(isUnexplained) ?? line.discardedOpen.findLast(isUnexplained) ?? null;
  const { steps, gaveUp } = matching;
  return { unexplained: gaveUp ? null : unexplained, gaveUp, steps };
}

/**
 * Whether there are enough unused zxids for the unobserved changes. Each change whose zxid isn't in any Stat needs an
 * unused zxid, unless it shares one with another change by the same call.
 */
function hasEnoughFreeZxids(ledger: ZxidLedger, gaps: readonly ZnodeGap[], sharing: number): boolean {
  const unnamed = gaps.filter(({ isNamed }) => !isNamed);
  const [first] = unnamed;
  const count = unnamed.reduce((sum, gap) => sum + gap.count, 0);
  return first === undefined || hasFreeZxids(ledger, first.since, unnamed.at(-1)?.until ?? 0, count - sharing);
}

/**
 * Matches each unobserved change before this state to the newest unanswered call that fits. Identical calls then never
 * need reassigning.
 */
function explainFact(matching: Matching, { from, gaps }: ZnodeFact): boolean {
  const { free } = matching;
  while ((free.at(-1)?.call.after?.zxid ?? -1) > from) free.pop();
  for (const gap of gaps.toReversed()) {
    for (let i = gap.count - 1; i >= 0; i--) {
      const single = gap.count === 1 ? gap : { ...gap, version: gap.version + i, count: 1 };
      if (!takeFreeCandidate(matching, single) && !findAugmentingPath(matching, single, new Set(), 0)) return false;
    }
  }
  return true;
}

function takeFreeCandidate(matching: Matching, gap: ZnodeGap): boolean {
  const { free, gapOf } = matching;
  const index = free.findLastIndex((candidate) => canExplainGap(matching, gap, candidate) && !gapOf.has(candidate));
  const [taken] = index === -1 ? [] : free.splice(index, 1);
  if (taken !== undefined) gapOf.set(taken, gap);
  return taken !== undefined;
}

function findAugmentingPath(matching: Matching, gap: ZnodeGap, tried: Set<CandidateWrite>, length: number): boolean {
  const { candidates, gapOf } = matching;
  const fitting = candidates.filter((candidate) => canExplainGap(matching, gap, candidate));
  const free = fitting.find((candidate) => !gapOf.has(candidate));
  if (free === undefined && (matching.steps > STEPS_MAX || length > PATH_LENGTH_MAX)) matching.gaveUp = true;

  // Mark all fitting calls as tried before recursing. That keeps augmenting paths short, since deeper levels needn't
  // retry them.
  const untried = free === undefined && !matching.gaveUp ? fitting.filter((candidate) => !tried.has(candidate)) : [];
  for (const candidate of untried) tried.add(candidate);
  const chosen =
    free ??
    untried.find(
      (candidate) => !matching.gaveUp && findAugmentingPath(matching, gapOf.get(candidate) ?? gap, tried, length + 1),
    );

  if (chosen !== undefined) gapOf.set(chosen, gap);
  return chosen !== undefined;
}

function canExplainGap(
  matching: Matching,
  gap: ZnodeGap,
  { call, change, version, data, isOneOfSeveral }: CandidateWrite,
): boolean {
  matching.steps += 1;
  const after = call.after?.zxid ?? -1;
  if (change !== gap.change || after >= gap.until) return false;

  if (change === 'delete' ? version !== -1 && version < gap.version : gap.data !== undefined && gap.data !== data) {
    return false;
  }

  if (change === 'set' && version !== -1 && version !== gap.version - 1) return false;
  return gap.isNamed || isOneOfSeveral || hasFreeZxids(matching.ledger, Math.max(gap.since, after), gap.until, 1);
}
