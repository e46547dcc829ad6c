/**
 * What has happened lately that could explain a failure: faults, reconfigurations, lost roles, and the state of each
 * client's connection.
 */

import { faultTraitsOf } from '../../actions/action-effect.ts';
import type { ActionNote, EventNote } from '../../actions/note.ts';
import { counterOf, type Zxid } from '../../base/zxid.ts';
import { maxLatencyUs } from '../../ensemble/sites.ts';
import type { EnsembleSpec } from '../../ensemble/spec.ts';
import type { Operation } from '../../zookeeper/server/protocol.ts';
import { configIn, type QuorumConfig } from '../../zookeeper/zab/quorum-config.ts';
import type { Vote } from '../../zookeeper/zab/vote.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';
import { countCommittedUpTo } from '../ghost/applied-history.ts';
import { itemAt } from '../ghost/chunked-list.ts';
import { findServerGhost, type GhostState, type ServerGhost } from '../ghost/ghost.ts';
import type { PropertyMemory } from '../memory.ts';
import type { FailureContext } from './server-failures.ts';
import { changesRoles, findServingLeader, settlingUs } from './settling.ts';

/** All times are in virtual microseconds. */
const NEVER = -Infinity;

export interface Truncation {
  /** The leader's server ID. */
  readonly leader: number;
  /** The learner has to discard everything after this zxid. */
  readonly cut: Zxid;
  readonly peerLastZxid: Zxid;
  /** Whether the leader itself had applied the learner's last transaction, so that there was nothing to discard. */
  readonly isNeedless: boolean;
}

export interface ServerFaultHistory {
  /** When the server took its current or last role. */
  readonly roleAt: number;
  /** When it started serving clients, or Infinity if it isn't serving. */
  readonly servingAt: number;
  /** When it last lost a role, left read-only mode, or went down. */
  readonly lostAt: number;
  /** When it last stopped serving after it had lost its role. Until then, it may still accept a connection. */
  readonly shutDownAt: number;
  /** When the server last gave up a role (leader, follower, or observer) before it had started serving clients. */
  readonly gaveUpAt: number;
  /** When it started its current or last election. */
  readonly lookingAt: number;
  /** When it started read-only mode, or Infinity if it isn't in that mode. */
  readonly readOnlyAt: number;
  /** The leader's epoch and last zxid when it last decided how to synchronize this server. */
  readonly syncedTo: { readonly epoch: number; readonly zxid: Zxid };
  /** The TRUNC that the leader chose then, or null. */
  readonly truncation: Truncation | null;
  /** Version of the newest configuration that it has recorded. */
  readonly seenConfig: Zxid;
  readonly seenVoters: readonly number[];
  /** The last configuration that it has proposed in its current role, or null. */
  readonly proposedConfig: QuorumConfig | null;
  /** The vote that had won its current election before a thread of its last term proposed a configuration, or null. */
  readonly voteBeforeConfig: Vote | null;
  /** Version of the newest configuration that it has activated. */
  readonly activeConfig: Zxid;
  /** When its log reached snapCount transactions, or Infinity if no snapshot is due. */
  readonly snapshotDueAt: number;
  /** Whether its process was asked to stop, or has given up on its election port. */
  readonly isStopping: boolean;
  /** When its process was asked to stop, or Infinity if it wasn't. */
  readonly stopAt: number;
  /** Whether its disk was ever full or failing, or has lost data. The damage can show at any later time. */
  readonly hasBadDisk: boolean;
  /** Whether its disk may have lost data that it had fsynced. */
  readonly hasLossyDisk: boolean;
}

export interface ClientFaultHistory {
  /** When the client opened its ZooKeeper handle. */
  readonly openedAt: number;
  /** When the client started its current or last attempt to connect. */
  readonly dialedAt: number;
  /** When it last lost a connection, opened a handle, or failed to connect. Infinity while it's connected or closed. */
  readonly waitingAt: number;
  /** Whether the client's ZooKeeper handle has abandoned a connection attempt, which a server may still act on. */
  readonly hasRival: boolean;
  /** Whether the client's ZooKeeper handle has had a session on a read-write server. If so, it must keep that session. */
  readonly hasSession: boolean;
  readonly isReadOnly: boolean;
  /**
   * When the client last gave a server a reason to disconnect it: a request that ends the connection, or a zxid newer
   * than the server's.
   */
  readonly provokedAt: number;
  /**
   * Its last call on which servers may close the connection, until that returns. A call that waits for a connection
   * provokes that connection's server.
   */
  readonly provokingCall: number | null;
  /** When the client last got a reply or a connection. */
  readonly heardAt: number;
  /** The zxid of the handle's last reply that had one. */
  readonly seenZxid: Zxid;
  readonly timeoutMs: number;
  /**
   * Servers that the client has tried to connect to since it last had a connection, each with its epoch and the number
   * of commits at that time.
   */
  readonly tried: readonly {
    readonly server: number;
    readonly at: number;
    readonly epoch: number;
    readonly commits: number;
  }[];
  /** Whether the handle has sent credentials that a server may reject. */
  readonly hasBadAuth: boolean;
  /**
   * Whether a `move-client` action ever sent the client to a specific server, which interrupts its rotation through the
   * server list.
   */
  readonly wasMoved: boolean;
}

export interface RecentFaults {
  /** When a reconfiguration was last proposed or activated. */
  reconfigAt: number;
  /** When a leader last lost its role. */
  leaderLostAt: number;
  rolesChangedAt: number;
  /** Number of the last simulation event that updated this record. */
  lastEvent: number;
  lastAt: number;
  /** Transactions that each server has logged since its role or its last snapshot began. */
  readonly logged: number[];
  readonly servers: ServerFaultHistory[];
  readonly clients: ClientFaultHistory[];
  /** Sessions that a server has expired. */
  expired: readonly string[];
  /** Sessions that the leader has seen on two connections at once. */
  moved: readonly string[];
}

const NEW_SERVER: ServerFaultHistory = {
  roleAt: NEVER,
  servingAt: Infinity,
  lostAt: NEVER,
  shutDownAt: NEVER,
  gaveUpAt: NEVER,
  lookingAt: Infinity,
  readOnlyAt: Infinity,
  syncedTo: { epoch: -1, zxid: 0 },
  truncation: null,
  seenConfig: 0,
  seenVoters: [],
  proposedConfig: null,
  voteBeforeConfig: null,
  activeConfig: 0,
  snapshotDueAt: Infinity,
  isStopping: false,
  stopAt: Infinity,
  hasBadDisk: false,
  hasLossyDisk: false,
};
const NEW_CLIENT: ClientFaultHistory = {
  openedAt: NEVER,
  dialedAt: NEVER,
  waitingAt: Infinity,
  hasRival: false,
  hasSession: false,
  isReadOnly: false,
  provokedAt: NEVER,
  provokingCall: null,
  heardAt: NEVER,
  seenZxid: 0,
  timeoutMs: Infinity,
  tried: [],
  hasBadAuth: false,
  wasMoved: false,
};

export const recentFaultsMemory: PropertyMemory<RecentFaults> = {
  make: () => ({
    reconfigAt: NEVER,
    leaderLostAt: NEVER,
    rolesChangedAt: NEVER,
    lastEvent: 0,
    lastAt: 0,
    logged: [],
    servers: [],
    clients: [],
    expired: [],
    moved: [],
  }),
  copy: (past) => ({
    ...past,
    logged: past.logged.slice(),
    servers: past.servers.slice(),
    clients: past.clients.slice(),
  }),
  key: null,
  learning: {
    types: [
      'acted',
      'broadcast',
      'config-activated',
      'config-seen',
      'sync-plan',
      'logged',
      'snapshot-begun',
      'snapshot-done',
      'client-session',
      'state',
      'zab-state',
      'node-up',
      'serving',
      'left-role',
      'read-only',
      'node-down',
      'session-expired',
      'local-session',
      'session-moved',
      'connect-refused-newer-zxid',
      'request-too-long',
      'bind-abandoned',
      'client-dials',
      'client-attempt-failed',
      'client-state',
      'client-invoked',
      'client-returned',
    ],
    learn,
  },
};

export function serverFaultHistory({ servers }: RecentFaults, node: number): ServerFaultHistory {
  return servers[node] ?? NEW_SERVER;
}

export function clientFaultHistory({ clients }: RecentFaults, node: number): ClientFaultHistory {
  return clients[node] ?? NEW_CLIENT;
}

function learn(past: RecentFaults, ghost: GhostState, note: EventNote, where: NoteOrigin): void {
  past.lastEvent = where.event;
  past.lastAt = where.at;
  if (note.type === 'acted') recordAction(past, note, where);
  else if (note.type === 'logged') recordLoggedTxn(past, ghost, where);
  else if (ghost.clients[where.node] !== undefined) recordClientNote(past, ghost, note, where);
  else recordServerNote(past, ghost, note, where);
}

function recordAction(past: RecentFaults, { action, applied }: ActionNote, { node, at }: NoteOrigin): void {
  if (applied && action.type === 'move-client') {
    past.clients[node] = { ...clientFaultHistory(past, node), wasMoved: true };
  }

  const fault = applied ? faultTraitsOf(action) : null;
  if (fault === null) return;

  if (fault.stopsGracefully) past.servers[node] = { ...serverFaultHistory(past, node), isStopping: true, stopAt: at };
  if (!fault.affectsDisk) return;

  // A disk that is only slow does no damage.
  const {
    full = false,
    failing = null,
    lying = false,
    lateNames = false,
  } = action.type === 'disk' ? action.faults : {};

  const isLossy = action.type !== 'disk' || lying || lateNames;
  if (full || failing !== null || isLossy) past.servers[node] = { ...serverFaultHistory(past, node), hasBadDisk: true };
  if (isLossy) past.servers[node] = { ...serverFaultHistory(past, node), hasLossyDisk: true };
}

function findFinalizingVote({ reader, servers }: GhostState, node: number): Vote | null {
  if (reader === null || servers[node]?.state !== 'LOOKING') return null;

  const { stage, proposal } = reader.election(node).state;
  return stage === 'finalizing' ? proposal : null;
}

function recordServerNote(past: RecentFaults, ghost: GhostState, note: EventNote, { at, node }: NoteOrigin): void {
  const change = (fields: Partial<ServerFaultHistory>): void => {
    past.servers[node] = { ...serverFaultHistory(past, node), ...fields };
  };
  if (ghost.reader !== null && changesRoles(note, ghost.reader.spec)) past.rolesChangedAt = at;
  const { servingAt, gaveUpAt, roleAt, lostAt } = serverFaultHistory(past, node);
  const lost = {
    lostAt: at,
    servingAt: Infinity,
    gaveUpAt: servingAt === Infinity && roleAt >= lostAt ? at : gaveUpAt,
  };

  switch (note.type) {
    case 'broadcast':
      if (configIn(note.txn) === null) return;
      past.reconfigAt = at;
      return change({ proposedConfig: configIn(note.txn), voteBeforeConfig: findFinalizingVote(ghost, node) });
    case 'config-activated':
      // The first leader gives the initial configuration a version, which changes nothing.
      if (counterOf(note.version) > 0) past.reconfigAt = at;
      return change({ activeConfig: note.version });
    case 'state':
      return change(
        note.state === 'LOOKING'
          ? { lookingAt: at, voteBeforeConfig: null }
          : { roleAt: at, lookingAt: Infinity, proposedConfig: null },
      );
    case 'serving':
      past.logged[node] = 0;
      if (!note.serving && lostAt >= roleAt) change({ shutDownAt: at });
      return change({ servingAt: note.serving ? at : Infinity, snapshotDueAt: Infinity });
    case 'read-only':
      return change(note.serving ? { readOnlyAt: at } : { readOnlyAt: Infinity, lostAt: at });
    case 'left-role':
      if (note.role === 'LEADING') past.leaderLostAt = at;
      return change(lost);
    case 'node-down':
      past.leaderLostAt = at;
      return change({ ...lost, isStopping: false, stopAt: Infinity, readOnlyAt: Infinity, lookingAt: Infinity });
    case 'bind-abandoned':
      return change({ isStopping: true });
    case 'config-seen':
      return change({ seenConfig: note.version, seenVoters: note.voters });
    // A server skips the snapshots that fall due while it's writing one (LOGT-07).
    case 'snapshot-begun':
    case 'snapshot-done':
      past.logged[node] = 0;
      return change({ snapshotDueAt: Infinity });
    case 'sync-plan': {
      const learner = findServerGhost(ghost, note.sid)?.node;
      const leader = ghost.servers[node];
      if (learner === undefined || leader === undefined) return;

      const syncedTo = { epoch: leader.acceptedEpoch, zxid: note.lastProcessedZxid };
      const truncation = note.mode === 'TRUNC' ? assessTruncation(ghost, leader, note) : null;
      past.servers[learner] = { ...serverFaultHistory(past, learner), syncedTo, truncation };
      return;
    }
    default:
      recordSessionNote(past, ghost, note, at);
  }
}

function assessTruncation(
  { committed }: GhostState,
  { sid, line }: ServerGhost,
  { zxid, peerLastZxid }: NoteOf<'sync-plan'>,
): Truncation {
  const position = countCommittedUpTo(committed, peerLastZxid) - 1;
  const isApplied = position < line.agree && itemAt(committed, position)?.zxid === peerLastZxid;
  return {
    leader: sid,
    cut: zxid,
    peerLastZxid,
    isNeedless: isApplied || line.tail.some((txn) => txn.zxid === peerLastZxid),
  };
}

/**
 * Tracks when a snapshot is due. It allows extra transactions, which may be logged while the previous one is being
 * written.
 */
function recordLoggedTxn(past: RecentFaults, { reader, faults }: GhostState, { at, node }: NoteOrigin): void {
  // A fault may be holding up the previous snapshot.
  const logged = at <= faults.delays ? 0 : (past.logged[node] ?? 0) + 1;
  past.logged[node] = logged;
  if (logged === 3 * (reader?.specOf(node).zoo.snapCount ?? Infinity) + TXNS_DURING_SNAPSHOT) {
    past.servers[node] = { ...serverFaultHistory(past, node), snapshotDueAt: at };
  }
}

/** Transactions that may be logged while one snapshot is written. */
const TXNS_DURING_SNAPSHOT = 40;

function recordSessionNote(past: RecentFaults, { clients }: GhostState, note: EventNote, at: number): void {
  if (note.type === 'session-expired' || (note.type === 'local-session' && note.what === 'expired')) {
    past.expired = [...past.expired, note.session];
  } else if (note.type === 'session-moved') past.moved = [...past.moved, note.session];
  else if (
    note.type === 'request-too-long' ||
    (note.type === 'connect-refused-newer-zxid' && note.lastZxidSeen > note.lastProcessedZxid)
  ) {
    for (const client of clients) {
      if (client?.session === note.session) {
        past.clients[client.node] = { ...clientFaultHistory(past, client.node), provokedAt: at };
      }
    }
  }
}

const TRIED_SERVERS_MAX = 16;

function recordClientNote(
  past: RecentFaults,
  { servers, committed }: GhostState,
  note: EventNote,
  { at, node }: NoteOrigin,
): void {
  const client = clientFaultHistory(past, node);
  if (note.type === 'client-dials') {
    const attempt = {
      server: note.server,
      at,
      epoch: servers[note.server]?.currentEpoch ?? Infinity,
      commits: committed.length,
    };
    past.clients[node] = { ...client, dialedAt: at, tried: [...client.tried, attempt].slice(-TRIED_SERVERS_MAX) };
  } else if (note.type === 'client-attempt-failed') past.clients[node] = { ...client, hasRival: true, waitingAt: at };
  else if (note.type === 'client-state') past.clients[node] = applyClientStateChange(client, note, at);
  else if (note.type === 'client-session') past.clients[node] = { ...client, timeoutMs: note.timeoutMs };
  else if (note.type === 'client-invoked' && note.operation.op === 'auth' && !isAuthAccepted(note.operation)) {
    past.clients[node] = { ...client, hasBadAuth: true };
  } else if (note.type === 'node-down') past.clients[node] = NEW_CLIENT;
  else if (note.type === 'client-invoked' && mayCloseConnection(note.operation)) {
    past.clients[node] = { ...client, provokedAt: at, provokingCall: note.call };
  } else if (note.type === 'client-returned') past.clients[node] = applyReturn(client, note, at);
}

/** Whether servers may close the connection on this call: a check outside a multi, or deleteContainer (PIPE-07, OP-20). */
export function mayCloseConnection({ op }: NoteOf<'client-invoked'>['operation']): boolean {
  return op === 'check' || op === 'deleteContainer';
}

/** Servers also close the connection after refusing an operation that they don't know (PIPE-07). */
function applyReturn(
  client: ClientFaultHistory,
  { call, zxid, error }: NoteOf<'client-returned'>,
  at: number,
): ClientFaultHistory {
  const provokingCall = call === client.provokingCall ? null : client.provokingCall;
  if (zxid !== -1) return { ...client, provokingCall, heardAt: at, seenZxid: zxid > 0 ? zxid : client.seenZxid };
  return { ...client, provokingCall, provokedAt: error === 'UNIMPLEMENTED' ? at : client.provokedAt };
}

function isAuthAccepted({ scheme, auth }: Extract<Operation, { op: 'auth' }>): boolean {
  return scheme === 'ip' || (scheme === 'digest' && auth !== null);
}

function applyClientStateChange(
  client: ClientFaultHistory,
  { state, why }: NoteOf<'client-state'>,
  at: number,
): ClientFaultHistory {
  if (why === 'opened') return { ...NEW_CLIENT, openedAt: at, waitingAt: at, wasMoved: client.wasMoved };
  if (state !== 'CONNECTED') return { ...client, waitingAt: state === 'CONNECTING' ? at : Infinity, isReadOnly: false };

  const isReadOnly = why === 'established-read-only';
  const provokedAt = client.provokingCall === null ? client.provokedAt : at;
  return {
    ...client,
    provokedAt,
    waitingAt: Infinity,
    heardAt: at,
    tried: [],
    isReadOnly,
    hasSession: client.hasSession || !isReadOnly,
  };
}

/** Longest time that one message and one fsync can take together. */
export function maxMessageAndFsyncUs(spec: EnsembleSpec): number {
  const known = messageAndFsyncTimes.get(spec);
  if (known !== undefined) return known;

  const us = maxLatencyUs(spec.network) + Math.max(...spec.servers.flatMap(({ fsyncTimes }) => fsyncTimes));
  messageAndFsyncTimes.set(spec, us);
  return us;
}

/** Cached, because every reply asks for it. */
const messageAndFsyncTimes = new WeakMap<EnsembleSpec, number>();

/** Whether the settings alone can cause timeouts, so that the whole run counts as one long fault. */
export function canSettingsCauseTimeouts(spec: EnsembleSpec): boolean {
  const { network, hardware } = spec;
  if (hardware !== null) return true; // with simulated hardware, load can cause any delay
  return network.lossPerMillion > 0 || hasRealServer(spec) || isTickTooShort(spec);
}

export function hasRealServer({ servers }: EnsembleSpec): boolean {
  return servers.some(({ isReal }) => isReal === true);
}

export function isTickTooShort(spec: EnsembleSpec): boolean {
  return 5 * maxMessageAndFsyncUs(spec) > 1000 * spec.zoo.tickTimeMs;
}

/**
 * Whether a reconfiguration, or a fault that ended at `faultsEndAt`, could explain why something that began at `since`
 * fails now. Servers notice any fault within their timeouts, so older faults don't count.
 */
export function hadRecentFault({ past, spec, at }: FailureContext, faultsEndAt: number, since = NEVER): boolean {
  const { initLimit, syncLimit, tickTimeMs } = spec.zoo;
  const noticeUs = 1000 * tickTimeMs * (initLimit + 2 * syncLimit);
  const endAt = Math.max(faultsEndAt, past.reconfigAt);
  return (since <= endAt && at <= endAt + noticeUs) || canSettingsCauseTimeouts(spec);
}

/** When the ensemble settles after faults that end at `faultsEndAt` (settling.ts); Infinity if it isn't going to. */
export function settledAt({ past, ghost, spec }: FailureContext, faultsEndAt: number): number {
  if (canSettingsCauseTimeouts(spec) || findServingLeader(ghost, spec) === null) return Infinity;
  return Math.max(faultsEndAt, past.rolesChangedAt) + settlingUs(spec);
}
