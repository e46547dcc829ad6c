/** A gap is an unobserved change that must have happened between two known states of a znode. This file finds the gaps. */

import type { Zxid } from '../../base/zxid.ts';
import {
  NO_ZNODE_GAPS,
  type ZnodeGap,
  type ZnodeFact,
  type ZnodeHistory,
  type ZnodeTimeline,
  type ObservedZnodeState,
} from './znode-history.ts';

/** Recomputes the unobserved changes (gaps) that precede the known states at `index` and `index + 1`. */
export function recomputeZnodeGaps(nodes: ZnodeHistory, line: ZnodeTimeline, index: number): void {
  if (!nodes.isWhole) return;
  for (const i of [index, index + 1]) {
    const fact = line.facts[i];
    if (fact === undefined || (i === 0 && line.cutAt > 0)) continue;

    const gaps = gapsBetween(nodes, line.facts[i - 1] ?? null, fact);
    if (gaps.length === 0 && fact.gaps.length === 0) continue;

    line.open += (gaps.length > 0 ? 1 : 0) - (fact.gaps.length > 0 ? 1 : 0);
    line.facts[i] = { ...fact, gaps };
  }
}

function gapsBetween(nodes: ZnodeHistory, before: ZnodeFact | null, after: ZnodeFact): readonly ZnodeGap[] {
  if (after.isAtOnce) return NO_ZNODE_GAPS;
  const old = before?.state ?? null;
  const since = before?.to ?? 0;
  if (after.state === null) {
    // A znode that a read does not find may have been deleted at the exact zxid of the reply.
    if (!after.isMade) return old === null ? NO_ZNODE_GAPS : deletionGaps(nodes, old, since, after.from + 1);
    return gapsBeforeDelete(nodes, after, old, since);
  }

  const { state } = after;
  if (old !== null && old.czxid === state.czxid) {
    if (after.isMade && state.version === old.version + 1) return NO_ZNODE_GAPS;
    return setDataGaps(after, state, since, old.version + 1);
  }

  const gone = old === null ? NO_ZNODE_GAPS : deletionGaps(nodes, old, since, state.czxid);
  if (after.isMade && state.mzxid === state.czxid) return gone;
  return [...gone, ...creationGaps(state), ...setDataGaps(after, state, state.czxid, 1)];
}

/**
 * Returns the unobserved changes that a successful delete implies: the znode must have existed, with the requested
 * version.
 */
function gapsBeforeDelete(
  nodes: ZnodeHistory,
  { from: until, met }: ZnodeFact,
  old: ObservedZnodeState | null,
  since: Zxid,
): readonly ZnodeGap[] {
  const isOld = old !== null && (met === -1 || old.version <= met);
  const gaps: ZnodeGap[] = [];
  if (!isOld) gaps.push({ change: 'create', since, until, isNamed: false, version: 0, data: undefined, count: 1 });
  gaps.push(...unnamedSetGaps(since, until, (isOld ? old.version : 0) + 1, met));
  return isOld || old === null ? gaps : [...deletionGaps(nodes, old, since, until), ...gaps];
}

/** Gap for the creation of a znode. Znodes with czxid 0 have always existed. */
function creationGaps({ czxid, version, data }: ObservedZnodeState): readonly ZnodeGap[] {
  if (czxid === 0) return NO_ZNODE_GAPS;
  return [
    {
      change: 'create',
      since: 0,
      until: czxid,
      isNamed: true,
      version: 0,
      data: version === 0 ? data : undefined,
      count: 1,
    },
  ];
}

function setDataGaps(
  { isMade, from }: ZnodeFact,
  { version, data }: ObservedZnodeState,
  since: Zxid,
  first: number,
): readonly ZnodeGap[] {
  const gaps = unnamedSetGaps(since, from, first, version - 1);
  return isMade || version < first
    ? gaps
    : [...gaps, { change: 'set', since, until: from, isNamed: true, version, data, count: 1 }];
}

/** Gaps for the writes that made the versions from `first` to `last`, about which nothing else is known. */
function unnamedSetGaps(since: Zxid, until: Zxid, first: number, last: number): readonly ZnodeGap[] {
  return last < first
    ? NO_ZNODE_GAPS
    : [{ change: 'set', since, until, isNamed: false, version: first, data: undefined, count: last - first + 1 }];
}

/** Gap for a znode's disappearance. An ended session and the servers themselves delete znodes without a call. */
function deletionGaps(nodes: ZnodeHistory, old: ObservedZnodeState, since: Zxid, until: Zxid): readonly ZnodeGap[] {
  if (mayEphemeralHaveExpired(nodes, old, until)) return NO_ZNODE_GAPS;
  return [{ change: 'delete', since, until, isNamed: false, version: old.version, data: undefined, count: 1 }];
}

/** Whether the znode may have vanished with its session. A session that wrote later had not ended. */
export function mayEphemeralHaveExpired(
  { aliveAt }: ZnodeHistory,
  { owner }: ObservedZnodeState,
  until: Zxid,
): boolean {
  return owner !== null && (aliveAt.get(owner) ?? 0) < until;
}
