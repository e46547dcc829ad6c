/**
 * I-LIN, linearizable writes: the writes of all clients, conditional ones and multis included, take effect one after
 * the other, each between its call and its return. A read shows the tree after the writes up to the zxid of its reply.
 *
 * Zxids give the order, so no search is needed. A write comes after everything that any client had seen when it was
 * called, and after what its own session had seen (monotonic writes, writes follow reads; I-MONO covers monotonic
 * reads). Each reply about a znode must agree with every other reply (../history/znode-facts.ts). Only calls without a
 * reply need a search: such a write may take effect at any later zxid, or never. If that search takes too long, or a
 * read is too old, the verdict is "unknown".
 *
 * The property uses only what clients observe. Exercised by a reply that shows or changes the tree.
 */

import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { NO_SESSION, type ErrorCode, type Operation, type Result, type Stat } from '../../zookeeper/server/protocol.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin } from '../fact.ts';
import type { HistoryGhost, LatestSeenZxid } from '../history/history-ghost.ts';
import {
  identifyCall,
  describeCall,
  toHistoryEntry,
  isRejectedWrite,
  isTreeRead,
  didWriteTakeEffect,
  type CallIdentity,
  type CallReturn,
} from '../history/history.ts';
import { removeCandidateCall, historyMemory, pathsPossiblyChangedBy } from '../history/update.ts';
import {
  checkPostponedChanges,
  checkUnexplainedChanges,
  checkWriteAgainstEarlierStats,
  mayZnodeExist,
  mayZnodeHaveChanged,
  znodeStateAt,
  recordZnodeState,
} from '../history/znode-facts.ts';
import { isSystemPath, parentPath, type ObservedZnodeState } from '../history/znode-history.ts';
import { recordUsedZxid, callOfZxid } from '../history/zxid-ledger.ts';
import { defineInvariant } from '../property.ts';

export type LinearizabilityViolation =
  /**
   * same-zxid: two writes returned one zxid. too-early: `call` took effect too early. Before it was made, or earlier in
   * its session, `other` had already shown a state with the same or a later zxid.
   */
  | {
      readonly property: 'I-LIN';
      readonly kind: 'too-early' | 'same-zxid';
      readonly operands: { readonly call: CallIdentity; readonly path: string; readonly other: CallIdentity };
    }
  /** The replies to `call` and `other` contradict each other about the znode. */
  | {
      readonly property: 'I-LIN';
      readonly kind: 'contradiction';
      readonly operands: { readonly call: CallIdentity; readonly path: string; readonly other: CallIdentity };
    }
  /**
   * ahead: the reply shows a change with a later zxid than its own. behind: the call changed the znode, but its Stat
   * names an earlier change.
   */
  | {
      readonly property: 'I-LIN';
      readonly kind: 'ahead' | 'behind';
      readonly operands: { readonly call: CallIdentity; readonly path: string; readonly changed: Zxid };
    }
  /** `call` shows a change to the znode at zxid `changed` that no call could have made, not even an unanswered one. */
  | {
      readonly property: 'I-LIN';
      readonly kind: 'unexplained';
      readonly operands: {
        readonly call: CallIdentity;
        readonly path: string;
        readonly changed: Zxid;
        readonly missing: 'create' | 'set' | 'delete';
      };
    }
  | {
      readonly property: 'I-LIN';
      readonly kind: 'wrong-version';
      readonly operands: {
        readonly call: CallIdentity;
        readonly path: string;
        readonly version: number;
        readonly requested: number;
      };
    }
  /**
   * The call was refused although the znode met its condition. `other` is the last call that showed the znode; null if
   * nobody ever created it.
   */
  | {
      readonly property: 'I-LIN';
      readonly kind: 'refused';
      readonly operands: {
        readonly call: CallIdentity;
        readonly path: string;
        readonly other: CallIdentity | null;
        readonly error: ErrorCode;
      };
    }
  | {
      readonly property: 'I-LIN';
      readonly kind: 'listed' | 'not-listed';
      readonly operands: { readonly call: CallIdentity; readonly path: string; readonly other: CallIdentity | null };
    };

export const linearizabilityInvariant = defineInvariant({
  id: 'I-LIN',
  statement:
    'each write takes effect atomically between its request and its reply, and each read matches the data at its zxid',
  exercisedBy: 'a client writes or reads',
  memory: historyMemory,
  types: ['client-returned'],
  onNote: checkNote,
  atEnd: (_check, _at, { nodes }) => checkPostponedChanges(nodes),
  gaveUp: ({ nodes }) => nodes.gaveUp,
  sentence,
});

function checkNote(
  check: CheckState,
  note: EventNote,
  where: NoteOrigin,
  history: HistoryGhost,
): LinearizabilityViolation | null {
  const client = check.ghost.clients[where.node];
  const entry = client === undefined ? null : toHistoryEntry(note, client.name);
  if (entry?.type !== 'returned' || entry.outcome === 'unknown') return null;

  removeCandidateCall(history, entry);
  return checkReturnedCall(check, history, entry);
}

function checkReturnedCall(
  { counts, ghost }: CheckState,
  history: HistoryGhost,
  entry: CallReturn,
): LinearizabilityViolation | null {
  const by = identifyCall(entry);
  const changes = didWriteTakeEffect(entry) && !(ghost.hasLocalSessions && isCloseWithoutEphemerals(history, entry));
  if (changes || isRejectedWrite(entry) || (entry.outcome === 'answered' && isTreeRead(entry.operation))) {
    counts['I-LIN'] += 1;
  }
  return (
    (changes || isRejectedWrite(entry) ? checkOrder(history, entry, by) : null) ??
    (changes
      ? checkEffect(history, entry, by)
      : isRejectedWrite(entry)
        ? checkRefusal(history, entry, by)
        : checkRead(history, entry, by)) ??
    (changes || isRejectedWrite(entry) ? checkWriteAgainstEarlierStats(history.nodes, by) : null) ??
    recheckAffectedZnodes(history, entry)
  );
}

/**
 * Whether the call closed a session without ephemeral znodes. To a client, that may be a local session, whose close has
 * no zxid.
 */
function isCloseWithoutEphemerals({ nodes }: HistoryGhost, { operation, session }: CallReturn): boolean {
  return operation.op === 'closeSession' && !nodes.ephemerals.has(session);
}

/** A write must come after everything that clients had seen when it was called, and after what its session has seen. */
function checkOrder(
  history: HistoryGhost,
  { client, call, session, zxid }: CallReturn,
  by: CallIdentity,
): LinearizabilityViolation | null {
  const after: LatestSeenZxid | null = history.open.get(client)?.get(call)?.after ?? null;
  const seen = history.sessions.get(session)?.seen ?? null;
  const other = after !== null && after.zxid >= zxid ? after : seen;
  if (other !== null && other.zxid >= zxid) {
    return { property: 'I-LIN', kind: 'too-early', operands: { call: by, other: other.by, path: by.path } };
  }

  const { ledger, openCalls } = history.nodes;
  const oracle = callOfZxid(ledger, zxid);
  if (oracle !== undefined) {
    return { property: 'I-LIN', kind: 'same-zxid', operands: { call: by, other: oracle, path: by.path } };
  }

  recordUsedZxid(ledger, zxid, by, openCalls);
  return null;
}

/**
 * Now that this call's outcome is known, it can no longer account for an unexplained change, so the znodes that it
 * could have changed are checked again.
 */
function recheckAffectedZnodes({ nodes }: HistoryGhost, { operation }: CallReturn): LinearizabilityViolation | null {
  if (nodes.withGaps.size === 0) return null;
  for (const path of pathsPossiblyChangedBy(nodes, operation)) {
    const found = checkUnexplainedChanges(nodes, path);
    if (found !== null) return found;
  }
  return null;
}

interface OperationResult {
  readonly operation: Operation;
  readonly result: Result | null;
}

function splitIntoOperations({ operation, result }: CallReturn): readonly OperationResult[] {
  if (operation.op !== 'multi' && operation.op !== 'multiRead') return [{ operation, result }];
  if (result === null || !('results' in result)) return [];
  return operation.ops.map((each, i) => ({ operation: each, result: result.results[i]?.result ?? null }));
}

function checkEffect(history: HistoryGhost, entry: CallReturn, by: CallIdentity): LinearizabilityViolation | null {
  const { nodes } = history;
  const { zxid, session } = entry;
  if (entry.operation.op === 'closeSession') return checkClose(history, entry, by);

  nodes.aliveAt.set(session, zxid);
  if (entry.operation.op !== 'multi') {
    const made = stateAfter(entry, entry);
    return made === null
      ? null
      : checkResultingState(nodes, made, entry, { by, zxid, isMade: made.isMade, isAtOnce: false });
  }

  // If one multi changes a znode several times, only the last change is visible.
  const states = new Map<string, { made: ResultingState; isAtOnce: boolean; part: OperationResult }>();
  for (const part of splitIntoOperations(entry)) {
    const made = stateAfter(part, entry);
    if (made !== null) states.set(made.path, { made, isAtOnce: states.has(made.path), part });
  }

  for (const { made, isAtOnce, part } of states.values()) {
    const found = checkResultingState(nodes, made, { ...part, session }, { by, zxid, isMade: made.isMade, isAtOnce });
    if (found !== null) return found;
  }

  return null;
}

/** State of the znode after one successful operation. */
interface ResultingState {
  readonly path: string;
  readonly state: ObservedZnodeState | null;
  readonly isMade: boolean;
}

function checkResultingState(
  nodes: HistoryGhost['nodes'],
  { path, state }: ResultingState,
  part: OperationResult & Pick<CallReturn, 'session'>,
  how: { readonly by: CallIdentity; readonly zxid: Zxid; readonly isMade: boolean; readonly isAtOnce: boolean },
): LinearizabilityViolation | null {
  const met = part.operation.op === 'delete' ? part.operation.version : -1;
  const found =
    (how.isAtOnce ? null : checkVersion(part, how.by, path)) ??
    recordZnodeState(nodes, path, state, {
      by: how.by,
      zxid: how.zxid,
      isMade: how.isMade,
      isAtOnce: how.isAtOnce,
      met,
    });
  if (found !== null) return found;

  const { session } = part;
  if (state?.owner === session) nodes.ephemerals.set(session, { path, earlier: nodes.ephemerals.get(session) ?? null });
  return null;
}

/** A write's Stat must name the write itself, and a conditional write's version must be one above the requested one. */
function checkVersion(
  { operation, result }: OperationResult,
  call: CallIdentity,
  path: string,
): LinearizabilityViolation | null {
  if (operation.op !== 'setData' || result?.op !== 'setData') return null;
  const { mzxid } = result.stat;
  if (mzxid < call.zxid) return { property: 'I-LIN', kind: 'behind', operands: { call, path, changed: mzxid } };
  if (operation.version === -1) return null;

  // The version overflows, and may skip -1.
  if (
    result.stat.version === ((operation.version + 1) | 0) ||
    (operation.version === -2 && result.stat.version === 0)
  ) {
    return null;
  }

  return {
    property: 'I-LIN',
    kind: 'wrong-version',
    operands: { call, path, version: result.stat.version, requested: operation.version },
  };
}

/** State of the znode after the operation; null if the reply does not show it. */
function stateAfter(
  { operation, result }: OperationResult,
  { zxid, session }: Pick<CallReturn, 'zxid' | 'session'>,
): ResultingState | null {
  switch (operation.op) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL': {
      if (result === null || !('path' in result) || result.path === null) return null;
      const { mode, data } = operation;
      const owner = mode.startsWith('EPHEMERAL') ? session : null;
      if (!('stat' in result)) return null;

      const { czxid = zxid, mzxid = zxid, version = 0 } = result.stat ?? {};
      return { path: result.path, state: { czxid, mzxid, version, data, owner }, isMade: true };
    }
    case 'setData':
      return result?.op === 'setData'
        ? { path: operation.path, state: seenState(result.stat, operation.data), isMade: true }
        : null;
    case 'setACL':
      return result?.op === 'setACL'
        ? { path: operation.path, state: seenState(result.stat, undefined), isMade: false }
        : null;
    case 'delete':
    case 'deleteContainer':
      return { path: operation.path, state: null, isMade: true };
    default:
      return null;
  }
}

function seenState(
  { czxid, mzxid, version, ephemeralOwner }: Stat,
  data: ObservedZnodeState['data'],
): ObservedZnodeState {
  return { czxid, mzxid, version, data, owner: ephemeralOwner === NO_SESSION ? null : ephemeralOwner };
}

/** Closing a session deletes its ephemeral znodes. */
function checkClose(
  { nodes }: HistoryGhost,
  { session, zxid }: CallReturn,
  by: CallIdentity,
): LinearizabilityViolation | null {
  const paths: string[] = [];
  for (let list = nodes.ephemerals.get(session) ?? null; list !== null; list = list.earlier) paths.push(list.path);
  for (const path of paths.reverse()) {
    const state = znodeStateAt(nodes, path, zxid - 1)?.state;
    if (state?.owner !== session) continue;
    const found = recordZnodeState(nodes, path, null, { by, zxid, isMade: true });
    if (found !== null) return found;
  }

  nodes.ephemerals.delete(session);
  return null;
}

/** A rejected write's znode must be in the state that the error code implies. */
function checkRefusal(
  { nodes }: HistoryGhost,
  { operation, error, zxid }: CallReturn,
  call: CallIdentity,
): LinearizabilityViolation | null {
  if (!('path' in operation) || operation.path === null) return null;
  const mode = 'data' in operation && 'acl' in operation ? operation.mode : null;
  // The name of a sequential znode is unknown, but that of its missing parent isn't.
  if (mode?.includes('SEQUENTIAL') === true && error !== 'NONODE') return null;

  // This error means that the parent is ephemeral, which I-REF checks. It says nothing about the znode itself.
  if (error === 'NOCHILDRENFOREPHEMERALS') return null;
  const path = mode !== null && error === 'NONODE' ? parentPath(operation.path) : operation.path;
  const fact = znodeStateAt(nodes, path, zxid);
  const isWrong =
    fact === undefined
      ? error !== 'NONODE' &&
        nodes.isWhole &&
        !isSystemPath(path) &&
        path !== '/' &&
        !isRefusalPossible(nodes, path, operation, { error, zxid })
      : isRefusalWrong(error, fact === null ? null : fact.state, operation);

  if (isWrong) {
    return { property: 'I-LIN', kind: 'refused', operands: { call, path, other: fact?.last ?? null, error } };
  }

  return error === 'NONODE' && path !== '/'
    ? recordZnodeState(nodes, path, null, { by: call, zxid, isMade: false })
    : null;
}

/** Whether unanswered calls may have put the znode in a state that justifies the write's error. */
function isRefusalPossible(
  nodes: HistoryGhost['nodes'],
  path: string,
  operation: Operation,
  { error, zxid }: Pick<CallReturn, 'error' | 'zxid'>,
): boolean {
  // Ignore a setACL's version: it refers to the ACL's version (aversion), which isn't tracked here.
  const requested =
    error === 'BADVERSION' && 'version' in operation && operation.op !== 'setACL' ? operation.version : -1;
  return mayZnodeExist(nodes, path, zxid) && mayZnodeHaveChanged(nodes, path, requested, zxid);
}

function isRefusalWrong(error: CallReturn['error'], state: ObservedZnodeState | null, operation: Operation): boolean {
  if (error === 'NONODE') return state !== null;
  if (error === 'NODEEXISTS') return state === null;
  if (error !== 'BADVERSION' || (operation.op !== 'setData' && operation.op !== 'delete')) return false;
  return state === null || state.version === operation.version;
}

function checkRead({ nodes }: HistoryGhost, entry: CallReturn, by: CallIdentity): LinearizabilityViolation | null {
  if (entry.outcome !== 'answered' || !isTreeRead(entry.operation)) return null;
  const { zxid, error } = entry;
  if (error === 'NONODE' && 'path' in entry.operation && entry.operation.path !== null) {
    return recordZnodeState(nodes, entry.operation.path, null, { by, zxid, isMade: false });
  }

  if (error !== 'OK') return null;
  for (const { operation, result } of splitIntoOperations(entry)) {
    if (!('path' in operation) || operation.path === null || result === null) continue;
    const found = checkReadResult(nodes, operation.path, result, by, zxid);
    if (found !== null) return found;
  }

  return null;
}

function checkReadResult(
  nodes: HistoryGhost['nodes'],
  path: string,
  result: Result,
  by: CallIdentity,
  zxid: Zxid,
): LinearizabilityViolation | null {
  const how = { by, zxid, isMade: false };
  switch (result.op) {
    case 'getData':
      return recordZnodeState(nodes, path, seenState(result.stat, result.data), how);
    case 'exists':
    case 'getACL':
      return recordZnodeState(nodes, path, seenState(result.stat, undefined), how);
    case 'getChildren2':
      return (
        recordZnodeState(nodes, path, seenState(result.stat, undefined), how) ??
        checkChildren(nodes, path, result.children, by, zxid)
      );
    case 'getChildren':
      return checkChildren(nodes, path, result.children, by, zxid);
    default:
      return null;
  }
}

/** A getChildren reply must list exactly the children that existed at its zxid. */
function checkChildren(
  nodes: HistoryGhost['nodes'],
  path: string,
  children: readonly string[],
  call: CallIdentity,
  zxid: Zxid,
): LinearizabilityViolation | null {
  const base = path === '/' ? '' : path;
  const listed = new Set(children.map((name) => `${base}/${name}`));
  for (const child of listed) {
    if (znodeStateAt(nodes, child, zxid) === null) {
      return { property: 'I-LIN', kind: 'listed', operands: { call, path: child, other: null } };
    }
  }

  for (const child of nodes.children.get(path)?.paths ?? []) {
    const fact = listed.has(child) ? null : znodeStateAt(nodes, child, zxid);
    if (fact !== null && fact !== undefined) {
      return { property: 'I-LIN', kind: 'not-listed', operands: { call, path: child, other: fact.last } };
    }
  }

  return null;
}

function sentence(f: LinearizabilityViolation, w: NameLookup): string {
  const { path } = f.operands;
  const call = describeCall(f.operands.call, w);
  switch (f.kind) {
    case 'too-early':
      return `${call} took effect before ${describeCall(f.operands.other, w)}, which had already returned`;
    case 'same-zxid':
      return `${call} has the same zxid as ${describeCall(f.operands.other, w)}`;
    case 'contradiction':
      return `the replies to ${call} and ${describeCall(f.operands.other, w)} disagree about ${path}`;
    case 'ahead':
      return `the reply to ${call} says that ${path} changed at zxid ${w.zxid(f.operands.changed)}, which is later than the reply's own zxid`;
    case 'behind':
      return `${call} changed ${path}, but its reply says the last change was at zxid ${w.zxid(f.operands.changed)}`;
    case 'unexplained':
      return `${call} shows ${path} in an impossible state at zxid ${w.zxid(f.operands.changed)}, because no request made the ${f.operands.missing} that must have preceded it`;
    case 'wrong-version':
      return `${call} required version ${f.operands.requested} of ${path} but produced version ${f.operands.version}`;
    case 'refused':
      return `${call} failed with ${f.operands.error}, but ${describeConflictingCall(f.operands.other, path, w)}`;
    case 'listed':
      return `${call} lists ${path}, which was never created or had been deleted`;
    case 'not-listed':
      return `${call} doesn't list ${path}, but ${describeConflictingCall(f.operands.other, path, w)}`;
    default:
      return unreachable(f);
  }
}

function describeConflictingCall(other: CallIdentity | null, path: string, w: NameLookup): string {
  return other === null
    ? `no client had created ${path}`
    : `that contradicts what ${describeCall(other, w)} shows about ${path}`;
}
