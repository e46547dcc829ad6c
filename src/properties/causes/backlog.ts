/**
 * Finds the work that a server still holds although the ensemble is idle. Every queue, counter, and thread that serves
 * a request or a role must end with it. One that doesn't is a memory leak, or slowly eats up a limit.
 */

import { lengthOf } from '../../base/deque.ts';
import { peek } from '../../base/parts.ts';
import { incarnationOf, kindOf } from '../../base/step.ts';
import { serverRefsAt } from '../../ensemble/memory.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';
import * as server from '../../zookeeper/server/thread-kinds.ts';
import type { Connection, SessionTracker } from '../../zookeeper/server/thread-state.ts';
import * as zab from '../../zookeeper/zab/thread-kinds.ts';

export type Backlog =
  | 'requests'
  | 'transactions'
  | 'old-role'
  | 'learner-handlers'
  | 'connection-threads'
  | 'connection-counts'
  | 'sessions';

/**
 * A new role keeps the request processors and session trackers of the two roles before it, whose threads may still be
 * ending.
 */
const ROLES_KEPT = 3;

/** Threads whose incarnation is that of the role that started them. */
const ROLE_THREADS: readonly number[] = [
  zab.SYNC,
  zab.LEARNER_CNX_ACCEPTOR,
  server.PREP,
  server.FOLLOWER_REQUEST,
  server.COMMIT,
  server.COMMIT_WORKER,
  server.SESSION_TRACKER,
  server.CONTAINER_MANAGER,
  server.REQUEST_THROTTLER,
];

/** `closed` are sessions whose clients have closed them. */
export function findBacklog(world: World, node: number, closed: readonly string[]): Backlog | null {
  const connections = peek(world.parts, serverRefsAt(world, node).connections).slots.filter((each) => each !== null);
  const threads = [...peek(world.parts, nodeOf(world, node).part).threads.keys()];
  if (hasRequests(world, node, connections)) return 'requests';
  if (hasTransactions(world, node)) return 'transactions';
  if (hasOldRole(world, node, threads)) return 'old-role';
  if (hasEndedHandler(world, node)) return 'learner-handlers';
  if (hasThreadWithoutConnection(world, node, threads, connections)) return 'connection-threads';
  if (miscountsConnections(world, node, connections)) return 'connection-counts';
  return hasEndedSession(world, node, closed) ? 'sessions' : null;
}

/**
 * Pings continue in an idle ensemble, so each connection may have one request in process. They don't count as
 * outstanding.
 */
function hasRequests(world: World, node: number, connections: readonly Connection[]): boolean {
  const chain = peek(world.parts, serverRefsAt(world, node).processors).chains.at(-1);
  if (
    chain === undefined ||
    connections.some(({ outstandingCount, throttled }) => outstandingCount !== 0 || throttled)
  ) {
    return true;
  }

  const { queuedWriteRequests, committedRequests, pendingRequests, pendingSyncs, requestsInProcess, inflight } = chain;
  const queued =
    lengthOf(queuedWriteRequests) + lengthOf(committedRequests) + pendingRequests.size + pendingSyncs.length;
  return queued > 0 || [requestsInProcess, inflight].some((count) => count < 0 || count > connections.length);
}

function hasTransactions(world: World, node: number): boolean {
  const { parts } = world;
  const refs = serverRefsAt(world, node);
  const { records, forPath } = peek(parts, refs.outstanding);
  const { outstandingProposals, toBeApplied, pendingSyncs } = peek(parts, refs.leader);
  const { packetsNotLogged, packetsCommitted, requestsToAck, pendingTxns } = peek(parts, refs.learner);
  const queues =
    peek(parts, refs.peer).state === 'LEADING'
      ? [outstandingProposals, toBeApplied, pendingSyncs]
      : [packetsNotLogged, packetsCommitted, requestsToAck, pendingTxns];

  const unflushed = peek(parts, refs.sync).instances.map(({ toFlush }) => toFlush);
  return lengthOf(records) + forPath.size > 0 || [...queues, ...unflushed].some(({ length }) => length > 0);
}

function hasOldRole(world: World, node: number, threads: readonly number[]): boolean {
  const { parts } = world;
  const refs = serverRefsAt(world, node);
  const { incarnation } = peek(parts, refs.peer);
  const { trackers } = peek(parts, refs.trackers);
  return (
    threads.some((id) => ROLE_THREADS.includes(kindOf(id)) && incarnationOf(id) < incarnation) ||
    peek(parts, refs.sync).instances.some((each) => each.incarnation < incarnation) ||
    peek(parts, refs.processors).chains.filter(({ ended }) => ended).length > ROLES_KEPT ||
    trackers.length > ROLES_KEPT
  );
}

/** Whether a server still lists a handler that has ended, or counts a synchronization that has. */
function hasEndedHandler(world: World, node: number): boolean {
  const refs = serverRefsAt(world, node);
  const { handlers, forwardingFollowers, observingLearners, snapSyncs, diffSyncs } = peek(world.parts, refs.leader);
  if (peek(world.parts, refs.peer).state !== 'LEADING') return handlers.length > 0;

  const states = handlers.map(({ ref }) => peek(world.parts, ref));
  return (
    states.some(({ alive }) => !alive) ||
    [...forwardingFollowers, ...observingLearners].some((key) => !states.some((handler) => handler.key === key)) ||
    snapSyncs + diffSyncs > states.filter(({ stage }) => stage !== 'main').length
  );
}

/** Each connection to a client or for elections has one thread that reads, and one that writes. */
function hasThreadWithoutConnection(
  world: World,
  node: number,
  threads: readonly number[],
  connections: readonly Connection[],
): boolean {
  const { workers, senders } = peek(world.parts, serverRefsAt(world, node).cnx);
  const count = (kind: number): number => threads.filter((id) => kindOf(id) === kind).length;
  return (
    Math.max(count(server.CLIENT_READER), count(server.CLIENT_WRITER)) > connections.length ||
    [count(zab.SEND_WORKER), count(zab.RECV_WORKER), senders.length].some((each) => each !== workers.length)
  );
}

function miscountsConnections(world: World, node: number, connections: readonly Connection[]): boolean {
  const { perHost, bySession, slots, freeSlots } = peek(world.parts, serverRefsAt(world, node).connections);
  return (
    [...perHost.values()].reduce((sum, count) => sum + count, 0) !== connections.length ||
    slots.length - freeSlots.length !== connections.length ||
    [...bySession.values()].some((id) => !connections.some((connection) => connection.id === id))
  );
}

function hasEndedSession(world: World, node: number, closed: readonly string[]): boolean {
  const refs = serverRefsAt(world, node);
  const tracker = peek(world.parts, refs.trackers).trackers.at(-1);
  if (tracker === undefined) return false;

  const known = peek(world.parts, refs.sessions);
  const hasEnded = [...tracker.sessions].some(
    ([id, { scope, closing }]) => closing || closed.includes(id) || (scope === 'global' && !known.has(id)),
  );
  return hasEnded || hasStaleBucketEntry(tracker);
}

/** A session in any bucket but its own would be expired at the wrong time. */
function hasStaleBucketEntry({ buckets, sessions }: Readonly<SessionTracker>): boolean {
  return [...buckets].some(([time, bucket]) =>
    [...bucket.keys()].some((id) => String(sessions.get(id)?.expiresAt) !== time),
  );
}
