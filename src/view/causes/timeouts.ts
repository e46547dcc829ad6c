/** Explains a timeout. No event causes one, so its cause is the fault that blocked the message that it waited for. */

import type { EventNote } from '../../actions/note.ts';
import type { TraceEvent } from '../../actions/trace-event.ts';
import { kindOf } from '../../base/step.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { traceRowAt, type Trace } from '../../ensemble/trace.ts';
import { clientView, findServer } from '../../ensemble/views.ts';
import { FIN } from '../../kernel/network-note.ts';
import type { HandlerCloseReason, LeaveReason } from '../../zookeeper/zab/note.ts';
import { isQuorum } from '../../zookeeper/zab/quorum-verifier.ts';
import { RECV_WORKER } from '../../zookeeper/zab/thread-kinds.ts';
import { configsKnownToServer } from '../facts/membership.ts';
import { lastNoteAt, type CauseEvidence } from './evidence.ts';
import { blockingFaults, findLastRule, type Silence } from './obstacles.ts';

/** A run's past. */
export interface RecordedRun {
  readonly trace: Trace;
  readonly evidence: CauseEvidence;
  /** The state just before the event that's being explained, or a later one. */
  readonly ensemble: Ensemble;
}

export interface RunHistory extends RecordedRun {
  /** Returns an event with all of its notes. */
  readonly eventAt: (id: number) => TraceEvent | undefined;
}

export type NotedEvent = Pick<TraceEvent, 'id' | 'node' | 'notes'>;

/**
 * A client pings halfway through its read timeout. A packet from the last third of it, which is this share of the
 * session timeout, was sent to a server that had already fallen silent.
 */
const LATE_SHARE = 2 / 9;

/** Whom a server waited for before it left its role; null if it didn't leave because of a timeout. */
const AWAITED: Readonly<Record<LeaveReason, 'leader' | 'quorum' | null>> = {
  'no-quorum': 'quorum',
  'epoch-timeout': 'quorum',
  'epoch-ack-timeout': 'quorum',
  'newleader-timeout': 'quorum',
  'leader-silent': 'leader',
  'no-connection': 'leader',
  'needs-observer': null,
  'no-old-quorum': null,
  'leader-lost': null,
  'epoch-older': null,
  'config-older': null,
  'bad-packet': null,
  'unreadable-txn': null,
  'oversized-txn': null,
  'oversized-snapshot': null,
  'no-quorum-port': null,
  'sync-failed': null,
  disk: null,
  'disk-full': null,
  'processor-failed': null,
  'counter-exhausted': null,
  reconfigured: null,
  stopped: null,
};

/** What a leader waited for before it closed a learner's connection; null if it didn't close it because of a timeout. */
const AWAITED_FROM_LEARNER: Readonly<Record<HandlerCloseReason, 'ack' | 'packet' | null>> = {
  'transaction-timeout': 'ack',
  'read-timeout': 'packet',
  timeout: 'packet',
  ahead: null,
  interrupted: null,
  'not-learner-info': null,
  'older-config': null,
  'newer-config': null,
  'not-ackepoch': null,
  'not-ack': null,
  'too-many-syncs': null,
  eof: null,
  reset: null,
  local: null,
  io: null,
  full: null,
  broken: null,
};

/** A follower that can't connect to its leader may also have been refused, long before any timeout. */
export function isLeaveTimeout(why: LeaveReason): boolean {
  return AWAITED[why] !== null && why !== 'no-connection';
}

/**
 * If this event is a timeout, returns the events of the faults that caused it (empty if none fits). Otherwise returns
 * null.
 */
export function explainTimeout(history: RecordedRun, event: NotedEvent): number[] | null {
  for (const note of event.notes) {
    const faults = faultsBehind(history, event, note);
    if (faults !== null) return faults;
  }
  return null;
}

function faultsBehind(history: RecordedRun, event: NotedEvent, note: EventNote): number[] | null {
  const leg = (listener: number, peer: number | undefined): Silence[] =>
    peer === undefined || peer === listener ? [] : [silenceBefore(history, event.id, listener, peer)];
  const { faultSnapshots } = history.evidence;
  const from = (peer: number | undefined): number[] => blockingFaults(faultSnapshots, leg(event.node, peer));
  const nodeOf = (sid: number | undefined): number | undefined =>
    history.ensemble.servers.findLast((each) => each.sid === sid)?.node;
  const leaderOf = (node: number): number | undefined =>
    nodeOf(lastNoteAt(history.evidence, node, event.id, 'elected')?.leader);
  switch (note.type) {
    case 'left-role':
      if (AWAITED[note.why] === 'quorum') {
        return quorumBreakingFaults(history, event, note.why === 'no-quorum' ? note.operands : []);
      }
      return AWAITED[note.why] === null ? null : from(leaderOf(event.node));
    case 'handler-closed':
      if (AWAITED_FROM_LEARNER[note.why] === 'ack') {
        return ackBlockingFaults(history, leg(event.node, nodeOf(note.sid)));
      }
      return AWAITED_FROM_LEARNER[note.why] === null ? null : from(nodeOf(note.sid));
    case 'connection-reset':
      return note.why === 'timeout' ? from(note.other) : null;
    case 'client-state':
    case 'client-attempt-failed': {
      if (note.server === null || (note.why !== 'read-timeout' && note.why !== 'connect-timeout')) return null;

      const unanswered = findUnanswered(history, event, note.server);
      const blocking = unanswered === null ? [] : blockingFaults(faultSnapshots, [unanswered]);
      if (blocking.length > 0) return blocking;

      // A dropped packet or a stalled thread leaves nothing on the link.
      const partial = blockingFaults(
        faultSnapshots,
        leg(event.node, note.server),
        (each) => each.severity === 'partial',
      );
      if (partial.length > 0) return partial;

      // A follower can't answer a write or a new connection without its leader, nor a leader without its quorum.
      const leader = leaderOf(note.server);
      const faults = blockingFaults(faultSnapshots, leg(note.server, leader));
      return faults.length > 0 || leader === undefined
        ? faults
        : quorumBreakingFaults(history, { id: event.id, node: leader }, []);
    }
    default:
      return null;
  }
}

/** Returns the way and the wait of the packet that a client timed out on; null if the network and its peer owed none. */
export function findUnanswered({ ensemble, trace }: RecordedRun, event: NotedEvent, server: number): Silence | null {
  const overdue = event.notes.find((note) => note.type === 'packet-overdue');
  if (overdue !== undefined) {
    const { sender, receiver, sent, packet, afterUs, isCaught } = overdue;
    const isEarly = afterUs >= clientView(ensemble, event.node).timeoutMs * 1000 * LATE_SHARE;

    // A server that hangs up discards the packets that it was owed, however old they were.
    const isWorthTelling = isEarly || packet === FIN.type || isAttempt(event);
    return isWorthTelling && !isCaught ? { listener: receiver, peer: sender, since: sent, until: event.id } : null;
  }

  // An attempt whose SYN is still unanswered has no connection to close, so it's interrupted.
  const row = traceRowAt(trace, event.id);
  if (row?.kind.endsWith('>interrupt') !== true) return null;
  return { listener: server, peer: event.node, since: row.cause, until: event.id };
}

function isAttempt({ notes }: NotedEvent): boolean {
  return notes.some(({ type }) => type === 'client-attempt-failed');
}

/**
 * Pings may still have arrived after the ack went missing, so without a fault since the last packet, it's the latest
 * message rule.
 */
function ackBlockingFaults({ evidence: { faultSnapshots } }: RecordedRun, legs: readonly Silence[]): number[] {
  const recent = blockingFaults(faultSnapshots, legs);
  return recent.length > 0 ? recent : legs.flatMap((leg) => findLastRule(faultSnapshots, leg) ?? []);
}

/**
 * Returns the earliest faults that were enough to leave a leader without a quorum. `synced` are the servers that it
 * still heard from.
 */
function quorumBreakingFaults(
  history: RecordedRun,
  { id, node }: Pick<TraceEvent, 'id' | 'node'>,
  synced: readonly number[],
): number[] {
  const { ensemble, evidence } = history;
  if (findServer(ensemble, node) === undefined) return [];

  const verifier =
    lastNoteAt(evidence, node, id, 'config-activated')?.verifier ??
    configsKnownToServer(ensemble, { node }).current.verifier;
  const silent = ensemble.servers
    .filter((peer) => peer.node !== node && verifier.voters.includes(peer.sid) && !synced.includes(peer.sid))
    .map((peer) => ({
      sid: peer.sid,
      faults: blockingFaults(evidence.faultSnapshots, [silenceBefore(history, id, node, peer.node)]),
    }))
    .filter(({ faults }) => faults.length > 0);

  const isEnough = (chosen: readonly number[]): boolean => {
    const isSilenced = (voter: number): boolean =>
      silent.some(({ sid, faults }) => sid === voter && faults.every((each) => chosen.includes(each)));
    return !isQuorum(
      verifier,
      verifier.voters.filter((voter) => !isSilenced(voter)),
    );
  };

  const all = [...new Set(silent.flatMap(({ faults }) => faults))].sort((a, b) => a - b);
  if (!isEnough(all)) return [];

  let needed = all;
  for (const fault of all.toReversed()) {
    const without = needed.filter((each) => each !== fault);
    if (isEnough(without)) needed = without;
  }

  return needed;
}

/** Returns the time since `listener` last heard from `peer`. */
function silenceBefore({ trace, evidence }: RecordedRun, until: number, listener: number, peer: number): Silence {
  const always = { listener, peer, since: 0, until };
  // Skip the slow scan for the last packet if no fault ever blocked these two nodes.
  if (blockingFaults(evidence.faultSnapshots, [always]).length === 0) return always;
  for (let id = until - 1; id >= trace.first; id--) {
    const row = traceRowAt(trace, id);
    // Votes have their own connection, and reset no timeout.
    if (row?.node !== listener || !row.kind.startsWith('packet') || kindOf(row.thread) === RECV_WORKER) continue;
    const sent = traceRowAt(trace, row.cause);
    if (sent?.node === peer) return { ...always, since: sent.id };
  }
  return always;
}
