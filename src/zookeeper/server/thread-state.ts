/**
 * Memory of the server's threads: the client connections of the process, and the request processors and session tracker
 * of each role. Threads can outlive their role. Each role therefore has its own state, identified by its incarnation.
 * An old thread cannot reach the queues of a new role.
 */

import { copyDeque, makeDeque, type Deque } from '../../base/deque.ts';
import { allocate, makePartKind, replace, type Parts, type Ref } from '../../base/parts.ts';
import type { Item, LinkId } from '../../base/step.ts';
import { copyTable, makeTable, type Table } from '../../base/table.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { Txn } from '../zab/txn.ts';
import { makeServerStats, serverStatsKind, type ServerStats } from './admin/server-stats.ts';
import type { Owner, ServerRequest } from './processors/request.ts';
import type { Id } from './protocol.ts';
import { FOLLOWER_REQUEST, PREP } from './thread-kinds.ts';

/** Generation * 2^20 + slot; unique within a process. */
export type ConnectionId = number;

/** ServerCnxn: connection of one client. */
export interface Connection {
  readonly id: ConnectionId;
  readonly link: LinkId;
  /** Host and port of the client. */
  readonly address: string;
  /**
   * What maxClientCnxns counts the connection under: its host, or the name of its application, since real ones share a
   * host.
   */
  readonly host: string;
  /**
   * Incarnation of the role that accepted the connection; -1 if no server object was published. The first frame then
   * closes the connection (LIVE-21).
   */
  readonly role: number;
  /** Set for a connection to secureClientPort, which has a connection factory of its own. */
  isSecurePort?: true;
  /**
   * State of the session's setup. During `connecting`, the server processes the ConnectRequest and reads nothing else
   * (SESS-04).
   */
  stage: 'new' | 'connecting' | 'established';
  session: string;
  timeoutMs: number;
  /** Whether the client supports read-only mode; false before 3.4 (WIRE-04). */
  knowsReadOnly: boolean;
  /**
   * ServerCnxn.authInfo: authenticated identities of the client. The list is replaced, never modified (ACL-08 to
   * ACL-10).
   */
  authInfo: readonly Id[];
  /** Number of unanswered requests with an xid above 0 (THR-02). */
  outstandingCount: number;
  /** Whether reading is paused until fewer requests are unanswered (THR-02). */
  throttled: boolean;
}

/** NIOServerCnxnFactory: connections of one server process. */
export interface ConnectionsState {
  slots: (Connection | null)[];
  /** Slots of closed connections in descending order. The lowest one is reused first. */
  freeSlots: number[];
  /** Generation of the latest connection in each slot. */
  generations: number[];
  /** ServerCnxnFactory.ipMap: number of connections from each host (SESS-35). */
  perHost: Table<number>;
  /** sessionMap: current connection of each session on this server. */
  bySession: Table<ConnectionId>;
  /** Incarnation of the role that serves clients; -1 for none (LIVE-22). */
  published: number;
  /** Number of sessions that this process has created; used for their ids. */
  sessionsCreated: number;
}

export type Role = 'leader' | 'follower' | 'observer' | 'standalone' | 'read-only';

/** Whether a server in this role decides on writes and sessions itself, as only a leader or a standalone server does. */
export function isInCharge(role: Role): boolean {
  return role === 'leader' || role === 'standalone';
}

/** Kind of the thread that first handles requests of this server's own clients (PIPE-01 to PIPE-05). */
export function firstProcessorOf(role: Role): number {
  return isInCharge(role) || role === 'read-only' ? PREP : FOLLOWER_REQUEST;
}

/** Committed item that waits to be applied: a transaction, or a learner's own sync (SYNCOP-03). */
export type Committed =
  | { readonly type: 'commit'; readonly zxid: Zxid; readonly txn: Txn }
  | { readonly type: 'commit-sync'; readonly request: ServerRequest };

/** Request in the RequestThrottler's queue, with its connection's session timeout and its arrival time. */
export interface ThrottledItem extends Item {
  readonly type: 'submitted';
  readonly request: ServerRequest;
  readonly timeoutMs: number;
  readonly createdMs: number;
}

export interface ProposeItem {
  readonly type: 'propose';
  readonly zxid: Zxid;
  readonly txn: Txn;
}

/** Request processors of one role, from setupRequestProcessors until their threads end. */
export interface RequestProcessors {
  readonly incarnation: number;
  readonly role: Role;
  /** Connection to the leader; null on servers other than learners. */
  readonly leaderLink: LinkId | null;
  /**
   * Whether the role has been shut down. Queued requests are then dropped, and each thread ends when it next checks
   * this.
   */
  stopped: boolean;
  /** Whether the CommitProcessor's main thread has ended. */
  ended: boolean;
  /** ZooKeeperServer.hzxid: last zxid that this server has assigned (ID-03); 0 on learners. */
  hzxid: Zxid;
  /**
   * The reconfig request or the proposal with which PrepRequestProcessor waits for a configuration's file; null for
   * none.
   */
  waitingForConfig: ServerRequest | ProposeItem | null;
  /** CommitProcessor.queuedRequests: unprocessed requests in order of arrival. */
  readonly queuedRequests: Deque<ServerRequest>;
  /** Requests that need a commit, both queued and pending. */
  readonly queuedWriteRequests: Deque<ServerRequest>;
  readonly committedRequests: Deque<Committed>;
  /** Waiting requests of each session, starting with its first uncommitted write. */
  readonly pendingRequests: Table<ServerRequest[]>;
  /** ZooKeeperServer.requestsInProcess: number of unanswered requests of this server's own clients. */
  requestsInProcess: number;
  /** Number of requests in the RequestThrottler's queue (THR-03). */
  inflight: number;
  /** Request that the throttler holds back; null for none. */
  held: ThrottledItem | null;
  /** Connections that have had a request dropped by the throttler. */
  readonly dropped: Table<true>;
  /** Number of reads that run on workers. */
  numRequestsProcessing: number;
  /** Whether the main thread waits until no read is running (COMMIT-04). */
  waitsForEmptyPool: boolean;
  /**
   * Number of requests that arrived after the main thread's last check, but before it slept. Their wake-ups are ignored
   * (ZOOKEEPER-4537).
   */
  unheard: number;
  /**
   * Learner.pendingRevalidations: connection that waits for the leader to validate its session, for each session
   * (SESS-13).
   */
  readonly pendingRevalidations: Table<ConnectionId>;
  /** FollowerZooKeeperServer.pendingSyncs, oldest first. A SYNC packet has no id and answers the oldest one (SYNCOP-03). */
  readonly pendingSyncs: ServerRequest[];
}

export interface ProcessorsState {
  chains: RequestProcessors[];
}

export interface TrackedSession {
  /**
   * Only this server knows a `local` session (SESS-30). For an `upgrading` one, the request that makes it global is in
   * progress.
   */
  scope: 'global' | 'local' | 'upgrading';
  timeoutMs: number;
  /** Whether the session is about to be closed and refuses requests. */
  closing: boolean;
  owner: Owner;
  /** Connection that owns the session; NO_CONNECTION for none. Checked only with `ownerIsConnection`. */
  ownerConnection: ConnectionId;
  /** Expiry bucket of the session, in virtual microseconds; -1 for none (SESS-15). */
  expiresAt: number;
  /** Whether an `expire` fault is ending the session. It only explains the expiry. */
  isForced: boolean;
}

/** SessionTracker of one role. */
export interface SessionTracker {
  readonly incarnation: number;
  readonly role: Role;
  running: boolean;
  readonly sessions: Table<TrackedSession>;
  /** ExpiryQueue.expiryMap: sessions in each bucket. An empty bucket remains until its time has passed (ADM-20). */
  readonly buckets: Table<Table<true>>;
  /** Time of the next bucket to expire, in virtual microseconds. */
  nextExpirationTime: number;
  /** Sessions that are due and still have to be expired. */
  expiring: string[];
  /** LearnerSessionTracker.touchTable: timeouts of the sessions that were active since the last PING (SESS-18). */
  readonly touchTable: Table<number>;
}

export interface TrackersState {
  trackers: SessionTracker[];
}

/** Container manager of the current role. */
export interface ContainerManager {
  incarnation: number;
  /** Time of the next check, in virtual microseconds. */
  nextCheck: number;
  /** Nodes from the last check that still have to be deleted. */
  candidates: string[];
}

export interface ThreadRefs {
  readonly connections: Ref<ConnectionsState>;
  readonly processors: Ref<ProcessorsState>;
  readonly trackers: Ref<TrackersState>;
  readonly containerManager: Ref<ContainerManager>;
  readonly stats: Ref<ServerStats>;
}

function copyConnections(state: ConnectionsState): ConnectionsState {
  return {
    slots: state.slots.map((connection) => (connection === null ? null : copyConnection(connection))),
    freeSlots: state.freeSlots.slice(),
    generations: state.generations.slice(),
    perHost: copyTable(state.perHost),
    bySession: copyTable(state.bySession),
    published: state.published,
    sessionsCreated: state.sessionsCreated,
  };
}

function copyConnection(connection: Connection): Connection {
  const {
    id,
    link,
    address,
    host,
    role,
    stage,
    session,
    timeoutMs,
    knowsReadOnly,
    authInfo,
    outstandingCount,
    throttled,
  } = connection;
  return {
    id,
    link,
    address,
    host,
    role,
    stage,
    session,
    timeoutMs,
    knowsReadOnly,
    authInfo,
    outstandingCount,
    throttled,
  };
}

function copyProcessors(state: ProcessorsState): ProcessorsState {
  return { chains: state.chains.map(copyChain) };
}

function copyChain(chain: RequestProcessors): RequestProcessors {
  const pendingRequests = makeTable<ServerRequest[]>();
  for (const [session, requests] of chain.pendingRequests) pendingRequests.set(session, requests.slice());
  return {
    incarnation: chain.incarnation,
    role: chain.role,
    leaderLink: chain.leaderLink,
    stopped: chain.stopped,
    ended: chain.ended,
    hzxid: chain.hzxid,
    waitingForConfig: chain.waitingForConfig,
    queuedRequests: copyDeque(chain.queuedRequests),
    queuedWriteRequests: copyDeque(chain.queuedWriteRequests),
    committedRequests: copyDeque(chain.committedRequests),
    pendingRequests,
    requestsInProcess: chain.requestsInProcess,
    inflight: chain.inflight,
    held: chain.held,
    dropped: copyTable(chain.dropped),
    numRequestsProcessing: chain.numRequestsProcessing,
    waitsForEmptyPool: chain.waitsForEmptyPool,
    unheard: chain.unheard,
    pendingRevalidations: copyTable(chain.pendingRevalidations),
    pendingSyncs: chain.pendingSyncs.slice(),
  };
}

/**
 * A waiting item enters the state key only if there is one, so that the keys of all other states stay as they were
 * recorded.
 */
function processorsEssence(state: ProcessorsState): unknown {
  const waiting = state.chains.map(({ waitingForConfig }) => waitingForConfig);
  return waiting.every((item) => item === null) ? state : [state, waiting];
}

function copyTrackers(state: TrackersState): TrackersState {
  return { trackers: state.trackers.map(copyTracker) };
}

function copyTracker(tracker: SessionTracker): SessionTracker {
  const sessions = makeTable<TrackedSession>();
  for (const [session, tracked] of tracker.sessions) sessions.set(session, copyTracked(tracked));
  const buckets = makeTable<Table<true>>();
  for (const [time, inside] of tracker.buckets) buckets.set(time, copyTable(inside));
  return {
    incarnation: tracker.incarnation,
    role: tracker.role,
    running: tracker.running,
    sessions,
    buckets,
    nextExpirationTime: tracker.nextExpirationTime,
    expiring: tracker.expiring.slice(),
    touchTable: copyTable(tracker.touchTable),
  };
}

function copyTracked({
  scope,
  timeoutMs,
  closing,
  owner,
  ownerConnection,
  expiresAt,
  isForced,
}: TrackedSession): TrackedSession {
  return { scope, timeoutMs, closing, owner, ownerConnection, expiresAt, isForced };
}

/** State keys ignore link ids and generations, which depend only on the number of earlier connections. */
const connectionsKind = makePartKind<ConnectionsState>('connections', {
  copy: copyConnections,
  skip: ['link', 'address', 'host', 'authInfo', 'freeSlots', 'generations', 'perHost'],
});
const processorsKind = makePartKind<ProcessorsState>('request-processors', {
  copy: copyProcessors,
  skip: ['head', 'leaderLink', 'waitingForConfig'],
  essence: processorsEssence,
});
const trackersKind = makePartKind<TrackersState>('session-trackers', {
  copy: copyTrackers,
  skip: ['expiresAt', 'nextExpirationTime', 'buckets'],
});

const containerManagerKind = makePartKind<ContainerManager>('container-manager', {
  copy: ({ incarnation, nextCheck, candidates }) => ({ incarnation, nextCheck, candidates: candidates.slice() }),
  skip: ['nextCheck'],
});

function makeContainerManager(): ContainerManager {
  return { incarnation: -1, nextCheck: 0, candidates: [] };
}

function makeConnections(): ConnectionsState {
  return {
    slots: [],
    freeSlots: [],
    generations: [],
    perHost: makeTable(),
    bySession: makeTable(),
    published: -1,
    sessionsCreated: 0,
  };
}

export function allotThreads(parts: Parts): ThreadRefs {
  return {
    connections: allocate(parts, connectionsKind, makeConnections()),
    processors: allocate(parts, processorsKind, { chains: [] }),
    trackers: allocate(parts, trackersKind, { trackers: [] }),
    containerManager: allocate(parts, containerManagerKind, makeContainerManager()),
    stats: allocate(parts, serverStatsKind, makeServerStats()),
  };
}

/** Clears the memory in its existing slots when the server's process restarts. */
export function resetThreads(parts: Parts, refs: ThreadRefs): void {
  replace(parts, refs.connections, makeConnections());
  replace(parts, refs.processors, { chains: [] });
  replace(parts, refs.trackers, { trackers: [] });
  replace(parts, refs.containerManager, makeContainerManager());
  replace(parts, refs.stats, makeServerStats());
}

export function makeChain(incarnation: number, role: Role, leaderLink: LinkId | null, hzxid: Zxid): RequestProcessors {
  return {
    incarnation,
    role,
    leaderLink,
    stopped: false,
    ended: false,
    hzxid,
    waitingForConfig: null,
    queuedRequests: makeDeque(),
    queuedWriteRequests: makeDeque(),
    committedRequests: makeDeque(),
    pendingRequests: makeTable(),
    requestsInProcess: 0,
    inflight: 0,
    held: null,
    dropped: makeTable(),
    numRequestsProcessing: 0,
    waitsForEmptyPool: false,
    unheard: 0,
    pendingRevalidations: makeTable(),
    pendingSyncs: [],
  };
}

/** Request processors of a role; null if they have been removed after their threads ended. */
export function chainOf(state: Readonly<ProcessorsState>, incarnation: number): RequestProcessors | null {
  for (let i = state.chains.length - 1; i >= 0; i--) {
    const chain = state.chains[i];
    if (chain?.incarnation === incarnation) return chain;
  }
  return null;
}

export function trackerOf(state: Readonly<TrackersState>, incarnation: number): SessionTracker | null {
  for (let i = state.trackers.length - 1; i >= 0; i--) {
    const tracker = state.trackers[i];
    if (tracker?.incarnation === incarnation) return tracker;
  }
  return null;
}

/** Inputs that every server thread accepts. */
export type StartItem = Item & { readonly type: 'start' };
export type StopItem = Item & { readonly type: 'stop' };
export const START: StartItem = { type: 'start' };
/** Request.requestOfDeath: ends the thread. */
export const STOP: StopItem = { type: 'stop' };
/** ServerCnxn.enableRecv: makes a connection's reader continue. */
export type ReceiveItem = Item & { readonly type: 'receive' };
export const RECEIVE: ReceiveItem = { type: 'receive' };
