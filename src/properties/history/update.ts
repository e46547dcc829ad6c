/** Updates the history of client calls from what the clients report. */

import type { EventNote } from '../../actions/note.ts';
import type { CreateOperation, Operation } from '../../zookeeper/server/protocol.ts';
import type { NoteOrigin } from '../fact.ts';
import type { GhostState } from '../ghost/ghost.ts';
import type { PropertyMemory } from '../memory.ts';
import {
  copyHistoryGhost,
  makeHistoryGhost,
  newerSeenZxid,
  type HistoryGhost,
  type OpenCall,
} from './history-ghost.ts';
import {
  identifyCall,
  toHistoryEntry,
  isTreeRead,
  didWriteTakeEffect,
  type HistoryEntry,
  type CallInvocation,
  type CallReturn,
} from './history.ts';
import { writableCandidates, type CandidateWrite, type ZnodeHistory } from './znode-history.ts';

/**
 * Tracks the history of client calls. Its `key` is null, because a whole history can't be summarized for state
 * deduplication.
 */
export const historyMemory: PropertyMemory<HistoryGhost> = {
  make: ({ hasOutside }) => makeHistoryGhost(!hasOutside),
  copy: copyHistoryGhost,
  key: null,
  learning: { types: ['client-invoked', 'client-returned', 'node-down', 'acted'], learn: learnNote },
};

function learnNote(history: HistoryGhost, { clients }: GhostState, note: EventNote, { node }: NoteOrigin): void {
  if (
    note.type === 'acted' &&
    note.applied &&
    note.action.type === 'set-counter' &&
    note.action.version !== undefined
  ) {
    return stopTracking(history.nodes, note.action.path);
  }
  const client = clients[node];
  const entry = client === undefined ? null : toHistoryEntry(note, client.name);
  if (entry !== null) learnEntry(history, entry);
}

function stopTracking(nodes: ZnodeHistory, path: string): void {
  nodes.renumbered = [...nodes.renumbered, path];
  nodes.lines.delete(path);
  nodes.withGaps.delete(path);
  nodes.isWhole = false;
  nodes.gaveUp = true;
}

function learnEntry(history: HistoryGhost, entry: HistoryEntry): void {
  switch (entry.type) {
    case 'invoked':
      return onInvoked(history, entry);
    case 'returned':
      return onReturned(history, entry);
    case 'ended':
      // The client's calls in progress may still take effect, so they remain candidates for unexplained changes.
      history.nodes.openCalls -= history.open.get(entry.client)?.size ?? 0;
      history.nodes.floors.delete(entry.client);
      history.open.delete(entry.client);
      break;
    default:
  }
}

function onInvoked(history: HistoryGhost, { client, call, operation }: CallInvocation): void {
  const { newest: after, newestDone: covers } = history;
  const calls = history.open.get(client) ?? new Map<number, OpenCall>();
  const open: OpenCall = { client, call, operation, after, covers };
  const { nodes } = history;
  if (!calls.has(call)) nodes.openCalls += 1;
  if (!nodes.floors.has(client)) nodes.floors.set(client, after?.zxid ?? 0);
  calls.set(call, open);
  history.open.set(client, calls);
  forEachAutoDeletedPath(operation, (path) => nodes.transient.add(path));
  forEachCandidate(operation, (path, change, version, data) => {
    const candidates = writableCandidates(nodes, path);
    const others = (candidates.get(open) ?? []).map((each) => ({ ...each, isOneOfSeveral: true }));
    candidates.set(open, [...others, { call: open, change, version, data, isOneOfSeveral: others.length > 0 }]);
  });
}

/** Stops treating a call as a possible cause of unexplained changes, now that its outcome is known. Idempotent. */
export function removeCandidateCall(history: HistoryGhost, { client, call, outcome }: CallReturn): void {
  const open = history.open.get(client)?.get(call);
  if (open === undefined || outcome === 'unknown') return;
  const { nodes } = history;
  forEachCandidate(open.operation, (path) => {
    if (nodes.candidates.get(path)?.byCall.has(open) !== true) return;
    const candidates = writableCandidates(nodes, path);
    candidates.delete(open);
    if (candidates.size === 0) nodes.candidates.delete(path);
  });
}

function onReturned(history: HistoryGhost, entry: CallReturn): void {
  removeCandidateCall(history, entry);
  const { client, call, session, outcome, zxid, operation } = entry;
  const { nodes } = history;
  const calls = history.open.get(client);
  const open = calls?.get(call) ?? null;
  if (calls?.delete(call) === true) nodes.openCalls -= 1;

  // After a read, keep its zxid as the client's lower bound, because a lagging server may answer the next read from the
  // same state.
  if ((calls?.size ?? 0) === 0 && !isTreeRead(operation)) nodes.floors.delete(client);
  else if (outcome === 'answered') nodes.floors.set(client, zxid);
  if (outcome !== 'answered') return;

  const known = { zxid, by: identifyCall(entry) };
  history.newest = newerSeenZxid(history.newest, known);
  const { seen, synced } = history.sessions.get(session) ?? { seen: null, synced: null };
  const isSynced = synced !== null && isTreeRead(operation);
  if (didWriteTakeEffect(entry) || isSynced) history.newestDone = newerSeenZxid(history.newestDone, known);
  const covers = operation.op === 'sync' && entry.error === 'OK' ? (open?.covers ?? null) : null;
  const isFurther = covers !== null && covers.zxid > (synced?.covers.zxid ?? -1);
  history.sessions.set(session, {
    seen: newerSeenZxid(seen, known),
    synced: isFurther ? { covers, sync: known.by } : synced,
  });
}

/** Visits the znodes that the call creates as containers or with a time to live. */
function forEachAutoDeletedPath(operation: Operation, visit: (path: string) => void): void {
  if (operation.op === 'multi') for (const each of operation.ops) forEachAutoDeletedPath(each, visit);
  if (!('acl' in operation && 'mode' in operation)) return;
  const { path, mode } = operation;
  if (mode === 'CONTAINER' || mode.endsWith('_TTL')) visit(candidateKey(path, mode));
}

function candidateKey(path: string, mode: CreateOperation['mode']): string {
  return mode.includes('SEQUENTIAL') ? `${path}#` : path;
}

type CandidateVisitor = (
  path: string,
  change: CandidateWrite['change'],
  version: number,
  data: CandidateWrite['data'],
) => void;

function forEachCandidate(operation: Operation, visit: CandidateVisitor): void {
  switch (operation.op) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return visit(candidateKey(operation.path, operation.mode), 'create', -1, operation.data);
    case 'setData':
      return visit(operation.path, 'set', operation.version, operation.data);
    case 'delete':
      return visit(operation.path, 'delete', operation.version, null);
    case 'deleteContainer':
      return visit(operation.path, 'delete', -1, null);
    case 'multi':
      for (const each of operation.ops) forEachCandidate(each, visit);
      break;
    default:
  }
}

/** Returns the paths of the znodes whose unexplained changes this call could have caused. */
export function pathsPossiblyChangedBy({ withGaps }: ZnodeHistory, operation: Operation): string[] {
  const paths: string[] = [];
  forEachCandidate(operation, (path) => {
    if (!path.endsWith('#')) paths.push(path);
    else {
      for (const each of withGaps.keys()) {
        if (each.startsWith(path.slice(0, -1)) && each.length === path.length + 9) paths.push(each);
      }
    }
  });
  return paths;
}
