/** Memory of a client library: that of ClientCnxn, HostConnectionManager and ZKWatchManager. */

import { copyDeque, makeDeque, type Deque } from '../../base/deque.ts';
import { makePartKind } from '../../base/parts.ts';
import type { LinkId } from '../../base/step.ts';
import { copyTable, makeTable, type Table } from '../../base/table.ts';
import type { Zxid } from '../../base/zxid.ts';
import { NO_SESSION, type Operation } from '../server/protocol.ts';
import type { ClientConfig } from './context.ts';
import type { ClientStateName, WatchTable } from './note.ts';
import type { ReceivedEvents } from './received-events.ts';
import type { Registration } from './registration.ts';
import { SEARCH_INTERVAL_MIN_MS } from './search-interval.ts';
import type { RunningSequence } from './sequence.ts';
import type { Workload } from './workload.ts';

/** ClientCnxn.Packet: a call that has not returned. `xid` is 0 until the call is sent (CLI-10). */
export interface CallPacket {
  readonly call: number;
  readonly xid: number;
  readonly operation: Operation;
  /** Set on the close with which zkCli's `connect` begins. */
  readonly isConnect?: true;
}

/** Call number of the library's internal requests and of auth packets. No caller waits for their answers. */
export const OWN_CALL = -1;

/** Credentials passed to addAuthInfo. The client sends them again on every new connection. */
export type AuthData = Extract<Operation, { readonly op: 'auth' }>;

/**
 * State of the current connection. IDLE: there is none, and the next attempt is due at `dialAt`. PRIMED: the
 * ConnectRequest was sent, and nothing else may be sent until the answer arrives.
 */
export type ConnectionPhase = 'IDLE' | 'DIALLING' | 'PRIMED' | 'ESTABLISHED';

export interface HostList {
  /** Node indexes of the servers in the order in which this handle tries them. */
  servers: readonly number[];
  /** Index of the current host in `servers`; -1 before the first attempt. */
  current: number;
  /** Index of the last host that accepted a session. -1 before the first attempt, then 0 until a host accepts one. */
  last: number;
}

export interface ClientState {
  state: ClientStateName;
  /** Whether closeSession was called. The client then accepts no calls and does not reconnect. */
  closing: boolean;
  /** Curator's state LOST: this handle replaces an expired one, and has no session yet. */
  isLost: boolean;
  phase: ConnectionPhase;
  /** Number of connection attempts so far. It is also the incarnation of the ReadThread that serves the current one. */
  connection: number;
  link: LinkId | null;
  /** Node index of the current server; while IDLE, of the server to connect to next. */
  server: number;
  session: string;
  password: string;
  /** Session timeout in milliseconds: the requested one, then the negotiated one (CLI-01). */
  timeoutMs: number;
  /** Highest zxid that the client has seen in a reply. Pings and events do not count (CLI-08). */
  lastZxid: Zxid;
  /** Next xid to assign (CLI-10). */
  xid: number;
  /** Whether a TCP connection was ever established. Later attempts wait for a random time first (CLI-05). */
  hasConnected: boolean;
  /** Whether the current server is read-only. */
  readOnly: boolean;
  /**
   * ClientCnxn.seenRwServerBefore: whether the client was ever connected to a read-write server. Before that, only the
   * read-only server knows its session (CLI-16).
   */
  hasSeenReadWrite: boolean;
  /** Number of `isro` probes sent while searching for a read-write server. */
  searches: number;
  /** Virtual time of the last probe for a read-write server, in microseconds. */
  searchedAt: number;
  /** Pause until the next probe for a read-write server, in milliseconds. */
  searchIntervalMs: number;
  lastSentAt: number;
  lastHeardAt: number;
  disconnectedAt: number;
  dialAt: number;
  /** Calls that were submitted but not sent. */
  readonly outgoing: Deque<CallPacket>;
  /** Calls that were sent but not answered, oldest first. */
  readonly pending: Deque<CallPacket>;
  readonly watches: Readonly<Record<WatchTable, Table<true>>>;
  readonly hosts: HostList;
  /** Credentials in the order in which they were added, without duplicates. The array is replaced, never modified. */
  authInfo: readonly AuthData[];
  /** Running commands that consist of several requests. The array is replaced, never modified. */
  sequences: readonly RunningSequence[];
  /**
   * Locks, elections and barriers that the application believes it holds: path of the recipe, and the application's own
   * node below it. The array is replaced, never modified.
   */
  held: readonly Held[];
  /**
   * Commands that the application repeats. They outlast its sessions and its process. The array is replaced, never
   * modified.
   */
  workloads: readonly Workload[];
  /** Outlasts its sessions and its process. */
  received: ReceivedEvents;
  /** What the application's program has reported. It outlasts its sessions. The array is replaced, never modified. */
  report: readonly (readonly [name: string, value: string])[];
  /** Only a client that `registers` has it. */
  registration?: Registration;
  /** Only a handle that zkCli's `connect` is closing has it: the server for the next handle. */
  connectsTo?: number;
}

export interface Held {
  readonly path: string;
  readonly node: string;
}

function copyClient(part: ClientState): ClientState {
  const { data, exist, child, persistent, recursive } = part.watches;
  const { hosts, registration, connectsTo } = part;
  const copy: ClientState = {
    state: part.state,
    closing: part.closing,
    isLost: part.isLost,
    phase: part.phase,
    connection: part.connection,
    link: part.link,
    server: part.server,
    session: part.session,
    password: part.password,
    timeoutMs: part.timeoutMs,
    lastZxid: part.lastZxid,
    xid: part.xid,
    hasConnected: part.hasConnected,
    readOnly: part.readOnly,
    hasSeenReadWrite: part.hasSeenReadWrite,
    searches: part.searches,
    searchedAt: part.searchedAt,
    searchIntervalMs: part.searchIntervalMs,
    lastSentAt: part.lastSentAt,
    lastHeardAt: part.lastHeardAt,
    disconnectedAt: part.disconnectedAt,
    dialAt: part.dialAt,
    outgoing: copyDeque(part.outgoing),
    pending: copyDeque(part.pending),
    watches: {
      data: copyTable(data),
      exist: copyTable(exist),
      child: copyTable(child),
      persistent: copyTable(persistent),
      recursive: copyTable(recursive),
    },
    hosts: { servers: hosts.servers, current: hosts.current, last: hosts.last },
    authInfo: part.authInfo,
    sequences: part.sequences,
    held: part.held,
    workloads: part.workloads,
    received: copyTable(part.received),
    report: part.report,
  };

  if (registration !== undefined) copy.registration = registration;
  if (connectsTo !== undefined) copy.connectsTo = connectsTo;
  return copy;
}

/**
 * Memory of a client. The hash omits times, and also link ids and connection numbers, which serve only to distinguish
 * connections.
 */
export const CLIENT = makePartKind<ClientState>('client', {
  copy: copyClient,
  skip: [
    'connection',
    'link',
    'searches',
    'searchedAt',
    'lastSentAt',
    'lastHeardAt',
    'disconnectedAt',
    'dialAt',
    'endsAt',
    'nextAt',
    'head',
    'isLost',
    'received',
    'report',
  ],
});

/**
 * Creates the state of a new ZooKeeper handle. `connection` continues the count of the old handle, so that threads of
 * the old one can be recognized.
 */
export function makeClientState(
  config: ClientConfig,
  servers: readonly number[],
  now: number,
  connection: number,
): ClientState {
  return {
    state: 'CONNECTING',
    closing: false,
    isLost: false,
    phase: 'IDLE',
    connection,
    link: null,
    server: servers[0] ?? -1,
    session: NO_SESSION,
    password: '',
    timeoutMs: config.sessionTimeoutMs,
    lastZxid: 0,
    xid: 1,
    hasConnected: false,
    readOnly: false,
    hasSeenReadWrite: false,
    searches: 0,
    searchedAt: now,
    searchIntervalMs: SEARCH_INTERVAL_MIN_MS,
    lastSentAt: now,
    lastHeardAt: now,
    disconnectedAt: now,
    dialAt: now,
    outgoing: makeDeque(),
    pending: makeDeque(),
    watches: {
      data: makeTable(),
      exist: makeTable(),
      child: makeTable(),
      persistent: makeTable(),
      recursive: makeTable(),
    },
    hosts: { servers, current: -1, last: -1 },
    authInfo: [],
    sequences: [],
    held: [],
    workloads: [],
    received: makeTable(),
    report: [],
  };
}
