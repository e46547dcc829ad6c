/** Compares what a reply says about one znode with what earlier replies showed. */

import type { Zxid } from '../../base/zxid.ts';
import type { LinearizabilityViolation as Contradiction } from '../checks/linearizable.ts';
import type { CallIdentity } from './history.ts';
import { matchGaps } from './match-gaps.ts';
import { recomputeZnodeGaps, mayEphemeralHaveExpired } from './znode-gaps.ts';
import {
  candidateWritesFor,
  discardOldFacts,
  hasCandidateWrites,
  lastFactIndexAt,
  isSystemPath,
  isContainerOrTtlZnode,
  NO_ZNODE_GAPS,
  writableZnodeTimeline,
  parentPath,
  type ZnodeFact,
  type ZnodeHistory,
  type ZnodeTimeline,
  type ObservedZnodeState,
} from './znode-history.ts';
import { hasFreeZxids, callOfZxid } from './zxid-ledger.ts';

type ContradictionOrNull = Contradiction | null;

/**
 * Adds the state that `by` saw at `zxid`; null if the znode did not exist. `isMade`: the call created this state
 * itself.
 */
export function recordZnodeState(
  nodes: ZnodeHistory,
  path: string,
  shown: ObservedZnodeState | null,
  how: {
    readonly by: CallIdentity;
    readonly zxid: Zxid;
    readonly isMade: boolean;
    readonly isAtOnce?: boolean;
    readonly met?: number;
  },
): ContradictionOrNull {
  if (isSystemPath(path) || nodes.renumbered.includes(path)) return null;
  const state = shown?.owner === null && isContainerOrTtlZnode(nodes, path) ? { ...shown, owner: '' } : shown;
  const line = writableZnodeTimeline(nodes, path);
  const from = state?.mzxid ?? how.zxid;
  if (from > how.zxid) return { property: 'I-LIN', kind: 'ahead', operands: { call: how.by, path, changed: from } };

  if (how.zxid < line.cutAt) {
    nodes.gaveUp = true;
    return null;
  }

  const index = lastFactIndexAt(line.facts, from);
  const fact: ZnodeFact = {
    from,
    to: how.zxid,
    state,
    by: how.by,
    last: how.by,
    isMade: how.isMade,
    isAtOnce: how.isAtOnce === true,
    met: how.met ?? -1,
    gaps: NO_ZNODE_GAPS,
  };

  const other = findConflictingCall(line, index, fact);
  if (other !== null) return { property: 'I-LIN', kind: 'contradiction', operands: { call: how.by, path, other } };

  const taker = line.facts[index]?.from === from ? null : findConflictingWriter(nodes, line, fact);
  if (taker !== null) {
    return { property: 'I-LIN', kind: 'contradiction', operands: { call: how.by, path, other: taker } };
  }

  if (state !== null && !how.isMade) rememberStatZxids(nodes, path, state);
  placeFact(nodes, line, index, fact);
  updateParentsChildren(nodes, path, line);
  discardOldFacts(nodes, line);
  if (line.open + line.discardedOpen.length === 0) nodes.withGaps.delete(path);
  else if (!nodes.withGaps.has(path)) nodes.withGaps.set(path, 0);
  return checkUnexplainedChanges(nodes, path);
}

/** Returns a completed write that has one of the zxids in this Stat but didn't make this change to the znode, or null. */
function findConflictingWriter(
  { ledger }: ZnodeHistory,
  { facts, cutAt }: ZnodeTimeline,
  { state, by, isMade }: ZnodeFact,
): CallIdentity | null {
  if (state === null) return null;
  for (const zxid of isMade ? [state.czxid] : [state.mzxid, state.czxid]) {
    const taker = zxid < cutAt ? undefined : callOfZxid(ledger, zxid);
    if (taker !== undefined && taker !== by && facts[lastFactIndexAt(facts, zxid)]?.from !== zxid) return taker;
  }
  return null;
}

/** Number of zxids to remember, besides one for each call in progress. */
const STAT_ZXIDS_MAX = 256;

/** Remembers the zxids that a Stat names. A later reply with such a zxid must come from the same call. */
function rememberStatZxids(
  { ledger, named, openCalls }: ZnodeHistory,
  path: string,
  { mzxid, czxid }: ObservedZnodeState,
): void {
  for (const zxid of [mzxid, czxid]) if (callOfZxid(ledger, zxid) === undefined) named.set(zxid, path);
  for (const zxid of named.keys()) {
    if (named.size <= STAT_ZXIDS_MAX + openCalls) break;
    named.delete(zxid);
  }
}

/** Checks that a write really changed the znode whose Stat, in an earlier reply, contained this write's zxid. */
export function checkWriteAgainstEarlierStats({ lines, named }: ZnodeHistory, by: CallIdentity): ContradictionOrNull {
  const path = named.get(by.zxid);
  if (path === undefined) return null;

  named.delete(by.zxid);
  const { facts = [], cutAt = 0 } = lines.get(path) ?? {};
  const fact = facts[lastFactIndexAt(facts, by.zxid)];
  if (by.zxid < cutAt || (fact?.from === by.zxid && fact.isMade)) return null;

  const other = facts.find(({ state }) => state?.mzxid === by.zxid || state?.czxid === by.zxid);
  return other === undefined
    ? null
    : { property: 'I-LIN', kind: 'contradiction', operands: { call: by, path, other: other.by } };
}

function placeFact(nodes: ZnodeHistory, line: ZnodeTimeline, index: number, fact: ZnodeFact): void {
  const known = line.facts[index];
  if (known?.from !== fact.from) {
    line.facts.splice(index + 1, 0, fact);
    recomputeZnodeGaps(nodes, line, index + 1);
    return;
  }

  line.facts[index] = mergeFacts(known, fact);
  const isNear = (line.facts[index + 1]?.gaps.length ?? 0) > 0; // unobserved later changes now have fewer zxids to fit in
  if (known.gaps.length > 0 || fact.isMade || isNear) recomputeZnodeGaps(nodes, line, index);
}

function mergeFacts(known: ZnodeFact, added: ZnodeFact): ZnodeFact {
  const isLater = added.to > known.to;
  const data = known.state?.data === undefined ? added.state?.data : known.state.data;
  return {
    from: known.from,
    to: isLater ? added.to : known.to,
    state: known.state === null ? null : { ...known.state, data },
    by: added.isMade ? added.by : known.by,
    last: isLater ? added.last : known.last,
    isMade: known.isMade || added.isMade,
    isAtOnce: known.isAtOnce || added.isAtOnce,
    met: Math.max(known.met, added.met),
    gaps: known.gaps,
  };
}

/** Returns an earlier call whose reply contradicts this newly observed znode state, or null. */
function findConflictingCall({ facts }: ZnodeTimeline, index: number, fact: ZnodeFact): CallIdentity | null {
  const before = facts[index];
  const after = facts[index + 1];
  if (before !== undefined && before.from === fact.from) {
    if (!sameState(before.state, fact.state) || (before.isMade && fact.isMade && before.by !== fact.by)) {
      return before.by;
    }
  } else if (before !== undefined && !canFollow(before, fact)) return before.last;
  return after !== undefined && !canFollow(fact, after) ? after.by : null;
}

function sameState(a: ObservedZnodeState | null, b: ObservedZnodeState | null): boolean {
  if (a === null || b === null) return a === b;
  return (
    a.czxid === b.czxid &&
    a.version === b.version &&
    (a.data === undefined || b.data === undefined || a.data === b.data)
  );
}

function canFollow(before: ZnodeFact, after: ZnodeFact): boolean {
  if (before.to >= after.from) return false;
  if (after.state === null) return true;
  const { czxid, version } = after.state;
  return before.state?.czxid === czxid ? before.state.version < version : before.to < czxid;
}

/**
 * Matching unanswered calls to changes runs after every reply if it takes at most this many steps, and less often
 * otherwise.
 */
const EAGER_STEPS = 256;
const STEPS_PER_REPLY = 16;

/**
 * Checks that calls without a reply can still explain every unobserved change to the znode. A call that has its reply
 * no longer can.
 *
 * With many calls in progress the check is postponed, which keeps the total time linear. Nothing is missed, because no
 * later call can explain an earlier change, gaps are never discarded, and `checkPostponedChanges` runs at the end.
 */
export function checkUnexplainedChanges(nodes: ZnodeHistory, path: string): ContradictionOrNull {
  const skips = nodes.withGaps.get(path);
  if (skips === 0) return matchChanges(nodes, path);
  if (skips !== undefined) nodes.withGaps.set(path, skips - 1);
  return null;
}

export function checkPostponedChanges(nodes: ZnodeHistory): ContradictionOrNull {
  for (const path of nodes.withGaps.keys()) {
    const found = matchChanges(nodes, path);
    if (found !== null) return found;
  }
  return null;
}

function matchChanges(nodes: ZnodeHistory, path: string): ContradictionOrNull {
  const line = nodes.lines.get(path);
  if (line === undefined) return null;

  const { unexplained: fact, gaveUp, steps } = matchGaps(nodes, line, path);
  nodes.gaveUp ||= gaveUp;
  nodes.withGaps.set(path, steps <= EAGER_STEPS ? 0 : Math.floor(steps / STEPS_PER_REPLY));
  if (fact === null) return null;

  const missing = fact.gaps[0]?.change ?? 'set';
  return { property: 'I-LIN', kind: 'unexplained', operands: { call: fact.by, path, changed: fact.from, missing } };
}

/** State of the znode at that zxid: null if it did not exist, undefined if unknown. */
export function znodeStateAt(nodes: ZnodeHistory, path: string, zxid: Zxid): ZnodeFact | null | undefined {
  if (!nodes.isWhole || isSystemPath(path) || path === '/') return undefined;
  const line = nodes.lines.get(path);
  if (line === undefined) return hasCandidateWrites(nodes, path) ? undefined : null;

  const index = lastFactIndexAt(line.facts, zxid);
  const fact = line.facts[index];
  const next = line.facts[index + 1];
  if (fact !== undefined && fact.to >= zxid) return fact.state === null ? null : fact;
  if (zxid < line.cutAt || (next?.gaps.length ?? 0) > 0 || hasCandidateWrites(nodes, path)) return undefined;

  // The znode was created later, so nothing is known about an earlier znode at the same path.
  if ((next?.state?.czxid ?? Infinity) <= zxid) return undefined;
  if (fact === undefined || fact.state === null) return null;
  return mayEphemeralHaveExpired(nodes, fact.state, zxid) ? undefined : fact;
}

/** Whether the znode's version may have changed since it was last shown, because some call may have changed it. */
export function mayZnodeHaveChanged(
  { ledger, lines }: ZnodeHistory,
  path: string,
  version: number,
  zxid: Zxid,
): boolean {
  const { facts = [] } = lines.get(path) ?? {};
  const fact = facts[lastFactIndexAt(facts, zxid)];
  return fact?.state?.version !== version || hasFreeZxids(ledger, fact.to, zxid, 1);
}

/** Whether the znode may exist at the zxid of a call that found it, because some call may have created it. */
export function mayZnodeExist(nodes: ZnodeHistory, path: string, zxid: Zxid): boolean {
  const { facts = [], cutAt = 0 } = nodes.lines.get(path) ?? {};
  const index = lastFactIndexAt(facts, zxid);
  const before = facts[index];
  if (zxid < cutAt || (before?.state ?? null) !== null || (facts[index + 1]?.state?.czxid ?? Infinity) < zxid) {
    return true;
  }

  const since = before?.to ?? 0;
  for (const { change, call } of candidateWritesFor(nodes, path)) {
    if (change === 'create' && hasFreeZxids(nodes.ledger, Math.max(since, call.after?.zxid ?? 0), zxid, 1)) return true;
  }

  return false;
}

function updateParentsChildren({ children, owner }: ZnodeHistory, path: string, { facts }: ZnodeTimeline): void {
  const parent = parentPath(path);
  let known = children.get(parent);
  const isThere = (facts.at(-1)?.state ?? null) !== null;
  if ((known?.paths.has(path) ?? false) === isThere) return;

  if (known?.owner !== owner) {
    known = { paths: new Set(known?.paths), owner };
    children.set(parent, known);
  }

  if (isThere) known.paths.add(path);
  else known.paths.delete(path);
}
