/**
 * Facts about each znode from clients' replies, by zxid. A Stat names the transactions that created a znode and last
 * changed it. So two replies about one state of a znode must agree. If they differ, a write happened between them: one
 * that a client knows of, or one whose outcome is unknown. Replies may come in any order; each is compared only with
 * its neighbors.
 */

import type { Bytes } from '../../base/bytes.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { OpenCall } from './history-ghost.ts';
import type { CallIdentity } from './history.ts';
import { copyZxidLedger, makeZxidLedger, type ZxidLedger } from './zxid-ledger.ts';

export interface ObservedZnodeState {
  readonly czxid: Zxid;
  readonly mzxid: Zxid;
  readonly version: number;
  /** Content of the znode; undefined if the reply does not show it. */
  readonly data: Bytes | null | undefined;
  /** Session of an ephemeral znode; '' for a znode that servers may delete by themselves; null for a persistent znode. */
  readonly owner: string | null;
}

/** State of the znode from zxid `from` to zxid `to`; null if it did not exist. */
export interface ZnodeFact {
  readonly from: Zxid;
  readonly to: Zxid;
  readonly state: ObservedZnodeState | null;
  /** First call that showed the state. */
  readonly by: CallIdentity;
  /** Call that showed the state at `to`. */
  readonly last: CallIdentity;
  /** Whether `by` created this state, at `from`. */
  readonly isMade: boolean;
  /** Whether the transaction that made this state changed the znode more than once, which hides the state before. */
  readonly isAtOnce: boolean;
  /** If a conditional delete produced this state, the version that it required; otherwise -1. */
  readonly met: number;
  /** Unseen changes between the previous fact and this one. */
  readonly gaps: readonly ZnodeGap[];
}

/** Change that must have happened between `since` and `until`, or exactly at `until` if a Stat names its zxid. */
export interface ZnodeGap {
  readonly change: 'create' | 'set' | 'delete';
  readonly since: Zxid;
  readonly until: Zxid;
  readonly isNamed: boolean;
  /** Version after the change; for a delete, before it. -1 if unknown. */
  readonly version: number;
  readonly data: Bytes | null | undefined;
  /** Number of such changes in a row. Each has the next version. */
  readonly count: number;
}

export const NO_ZNODE_GAPS: readonly ZnodeGap[] = [];

/** Call with an unknown outcome, and the change that it may have made to a znode. */
export interface CandidateWrite {
  readonly call: OpenCall;
  readonly change: ZnodeGap['change'];
  /** Requested version; -1 for any. */
  readonly version: number;
  readonly data: Bytes | null;
  /** Whether the call changes the znode more than once, at one zxid. */
  readonly isOneOfSeveral: boolean;
}

export interface ZnodeTimeline {
  readonly facts: ZnodeFact[];
  /** Number of `facts` that are preceded by unobserved changes (gaps). */
  open: number;
  /**
   * Discarded znode states that follow unobserved changes. They're kept so that the calls matched to those changes
   * aren't reused.
   */
  discardedOpen: readonly ZnodeFact[];
  /** Length of `facts` at which the oldest entries are next discarded. */
  capacity: number;
  /** Facts before this zxid have been discarded. */
  cutAt: Zxid;
  /** The history that may modify this timeline. Others must copy it first (copy-on-write). */
  readonly owner: object;
}

/** The paths of a znode's children. Copy-on-write: only the history that owns this set may modify it. */
export interface ChildPaths {
  readonly paths: Set<string>;
  readonly owner: object;
}

/** The calls that may have changed a znode, in the order in which they were made. Copy-on-write, like `ChildPaths`. */
interface Candidates {
  readonly byCall: Map<OpenCall, readonly CandidateWrite[]>;
  readonly owner: object;
}

/** A linked list, newest first, so that adding a path doesn't copy the others. */
interface PathList {
  readonly path: string;
  readonly earlier: PathList | null;
}

export interface ZnodeHistory {
  isWhole: boolean;
  readonly lines: Map<string, ZnodeTimeline>;
  /** Calls that may have changed a znode, by its path; for a sequential znode, by prefix. */
  readonly candidates: Map<string, Candidates>;
  /** Znodes whose timelines have gaps, each with the number of replies to skip before its gaps are matched again. */
  readonly withGaps: Map<string, number>;
  /**
   * For each client that waits for a reply or last read something, the oldest zxid that its next reply is likely to
   * show.
   */
  readonly floors: Map<string, Zxid>;
  /** Number of calls in progress. */
  openCalls: number;
  /** Children in the last reply about each parent, by the parent's path. */
  readonly children: Map<string, ChildPaths>;
  /** Ephemeral znodes of each session. */
  readonly ephemerals: Map<string, PathList>;
  /** Zxid of each session's last write. */
  readonly aliveAt: Map<string, Zxid>;
  /**
   * Znodes that a call created, or tried to create, as containers or with a time to live; for a sequential znode, its
   * prefix. A Stat doesn't reveal this.
   */
  readonly transient: Set<string>;
  /** Znodes whose version `set-counter` has changed, so that versions no longer order their states. */
  renumbered: readonly string[];
  readonly ledger: ZxidLedger;
  /** Zxids that a Stat names and whose writer has no reply yet, with the znode that they changed. */
  readonly named: Map<Zxid, string>;
  /** Whether a reply could not be checked, because it was too old or its search took too long. */
  gaveUp: boolean;
  owner: object;
}

/**
 * Minimum and maximum number of observed states to keep per znode. Between the two, states are kept if a lagging client
 * may need them.
 */
const FACTS_MIN = 256;
const FACTS_MAX = 32_768;

export function makeZnodeHistory(isWhole: boolean): ZnodeHistory {
  return {
    isWhole,
    lines: new Map(),
    candidates: new Map(),
    withGaps: new Map(),
    floors: new Map(),
    openCalls: 0,
    children: new Map(),
    ephemerals: new Map(),
    aliveAt: new Map(),
    transient: new Set(),
    renumbered: [],
    ledger: makeZxidLedger(),
    named: new Map(),
    gaveUp: false,
    owner: {},
  };
}

/** Copies the history. The znode timelines are shared until either copy modifies one. */
export function copyZnodeHistory(nodes: ZnodeHistory): ZnodeHistory {
  nodes.owner = {};
  return {
    isWhole: nodes.isWhole,
    lines: new Map(nodes.lines),
    candidates: new Map(nodes.candidates),
    withGaps: new Map(nodes.withGaps),
    floors: new Map(nodes.floors),
    openCalls: nodes.openCalls,
    children: new Map(nodes.children),
    ephemerals: new Map(nodes.ephemerals),
    aliveAt: new Map(nodes.aliveAt),
    transient: new Set(nodes.transient),
    renumbered: nodes.renumbered,
    ledger: copyZxidLedger(nodes.ledger),
    named: new Map(nodes.named),
    gaveUp: nodes.gaveUp,
    owner: {},
  };
}

export function writableZnodeTimeline(nodes: ZnodeHistory, path: string): ZnodeTimeline {
  const known = nodes.lines.get(path);
  if (known?.owner === nodes.owner) return known;

  const line: ZnodeTimeline = {
    facts: known?.facts.slice() ?? [],
    open: known?.open ?? 0,
    discardedOpen: known?.discardedOpen ?? [],
    capacity: known?.capacity ?? 2 * FACTS_MIN,
    cutAt: known?.cutAt ?? 0,
    owner: nodes.owner,
  };

  nodes.lines.set(path, line);
  return line;
}

/** Index of the last fact that begins at or before the zxid; -1 for none. Most lookups are near the end. */
export function lastFactIndexAt(facts: readonly ZnodeFact[], zxid: Zxid): number {
  let low = 0;
  let high = facts.length;
  if ((facts[high - 1]?.from ?? Infinity) <= zxid) return high - 1;

  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if ((facts[middle]?.from ?? Infinity) <= zxid) low = middle + 1;
    else high = middle;
  }

  return low - 1;
}

/**
 * Discards a znode's observed states that are too old for any likely reply. If a reply does need one, the verdict is
 * "unknown".
 */
export function discardOldFacts({ floors }: ZnodeHistory, line: ZnodeTimeline): void {
  const { facts } = line;
  if (facts.length <= line.capacity) return;

  const needed = lastFactIndexAt(facts, Math.min(...floors.values()));
  const discarded = facts.splice(0, Math.max(0, facts.length - FACTS_MAX, Math.min(needed, facts.length - FACTS_MIN)));
  line.capacity = 2 * facts.length;
  const [first] = facts;
  if (first === undefined || discarded.length === 0) return;

  const open = [...discarded, first].filter(({ gaps }) => gaps.length > 0);
  facts[0] = { ...first, gaps: NO_ZNODE_GAPS };
  line.cutAt = first.from;
  line.open -= open.length;
  if (open.length > 0) line.discardedOpen = [...line.discardedOpen, ...open];
}

const SEQUENTIAL_PATH = /^(.*)-?\d{10}$/;

/** Path of a sequential znode without its number. */
export function sequentialPrefixOf(path: string): string | null {
  return SEQUENTIAL_PATH.test(path) ? path.slice(0, -10) : null;
}

/** Whether servers may delete the znode by themselves. */
export function isContainerOrTtlZnode({ transient }: ZnodeHistory, path: string): boolean {
  if (transient.size === 0) return false;
  const prefix = sequentialPrefixOf(path);
  return transient.has(path) || (prefix !== null && transient.has(`${prefix}#`));
}

/** Returns a modifiable map of the calls that may have changed the znode `key`. It's copied first if a fork shares it. */
export function writableCandidates({ candidates, owner }: ZnodeHistory, key: string): Candidates['byCall'] {
  const known = candidates.get(key);
  if (known?.owner === owner) return known.byCall;

  const byCall = new Map(known?.byCall);
  candidates.set(key, { byCall, owner });
  return byCall;
}

function candidateKeys(path: string): readonly string[] {
  const prefix = sequentialPrefixOf(path);
  return prefix === null ? [path] : [path, `${prefix}#`];
}

export function hasCandidateWrites({ candidates }: ZnodeHistory, path: string): boolean {
  return candidates.size > 0 && candidateKeys(path).some((key) => candidates.has(key));
}

export function* candidateWritesFor({ candidates }: ZnodeHistory, path: string): Generator<CandidateWrite> {
  for (const key of candidateKeys(path)) for (const writes of candidates.get(key)?.byCall.values() ?? []) yield* writes;
}

export function parentPath(path: string): string {
  return path.slice(0, path.lastIndexOf('/')) || '/';
}

/** Whether the servers maintain the znode themselves: quotas and the configuration. */
export function isSystemPath(path: string): boolean {
  return path === '/zookeeper' || path.startsWith('/zookeeper/');
}
