/** No event causes a timeout, so each one is recorded with the faults that held up what it waited for. */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findServer, nodeOfSid } from '../../ensemble/views.ts';
import { clockOf } from '../../kernel/node-index.ts';
import { connectTimeoutMs, readTimeoutMs } from '../../zookeeper/client/client-cnxn.ts';
import type { HandlerCloseReason, LeaveReason } from '../../zookeeper/zab/note.ts';
import { isQuorum } from '../../zookeeper/zab/quorum-verifier.ts';
import { configsKnownToServer } from '../facts/membership.ts';
import type { CauseEvidence } from './evidence.ts';
import { findSessionRoute } from './session-route.ts';
import { findSessionTimeout } from './session-timeout.ts';
import { findBlocker, findSlowdown, type Holder, type Wait } from './waits.ts';

export interface Timeout {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  /** The node that it waited for; itself for its disk, and -1 for a quorum or a session. */
  readonly peer: number;
  /** Empty if no fault held anything up. */
  readonly holders: readonly Holder[];
}

interface Moment {
  readonly ensemble: Ensemble;
  readonly evidence: CauseEvidence;
}

type Verdict = Pick<Timeout, 'peer' | 'holders'>;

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

/** Records the latest event, if it's a timeout. */
export function recordTimeout(evidence: CauseEvidence, ensemble: Ensemble): void {
  const { record } = ensemble.world;
  for (const note of notesOf(record)) {
    const verdict = judgeTimeout({ ensemble, evidence }, note);
    if (verdict === null) continue;

    evidence.timeouts.push({ event: record.id, at: record.at, node: record.node, ...verdict });
    return;
  }
}

/** Returns null unless the note is about a timeout. */
function judgeTimeout(moment: Moment, note: EventNote): Verdict | null {
  const { ensemble } = moment;
  const { node } = ensemble.world.record;
  const judge = (peer: number, limitMs: number, awaits: Wait['awaits']): Verdict => ({
    peer,
    holders: explainWait(moment, makeWait(ensemble, node, peer, limitMs, awaits)),
  });

  switch (note.type) {
    case 'left-role': {
      if (note.why === 'processor-failed') return judgeDiskFailure(moment.evidence, node);
      if (AWAITED[note.why] === null) return null;

      const limitMs = note.limit?.ms ?? syncLimitMs(ensemble);
      if (AWAITED[note.why] === 'leader') return judge(findLeader(ensemble, node), limitMs, 'packet');

      const synced = note.why === 'no-quorum' ? note.operands : [];
      const explainVoter = (peer: number) => (peer === node ? [] : judge(peer, limitMs, 'packet').holders);
      return { peer: -1, holders: explainLostQuorum(ensemble, node, synced, explainVoter) };
    }
    case 'handler-closed': {
      const awaits = AWAITED_FROM_LEARNER[note.why];
      return awaits && judge(nodeOfSid(ensemble, note.sid), note.limit?.ms ?? syncLimitMs(ensemble), awaits);
    }
    case 'connection-reset':
      return note.why === 'timeout' ? judge(note.other, syncLimitMs(ensemble), 'packet') : null;
    case 'client-state':
    case 'client-attempt-failed': {
      const handle = ensemble.clients.find((client) => client.node === node);
      const isTimeout = note.why === 'read-timeout' || note.why === 'connect-timeout';
      if (handle === undefined || note.server === null || !isTimeout) return null;

      const limitOf = note.why === 'read-timeout' ? readTimeoutMs : connectTimeoutMs;
      const limitMs = limitOf(peek(ensemble.world.parts, handle.client));
      return { peer: note.server, holders: explainNoReply(moment, makeWait(ensemble, node, note.server, limitMs)) };
    }
    case 'session-expired':
      return { peer: -1, holders: explainNoHeartbeat(moment, note.session) };
    default:
      return null;
  }
}

/** A server only finds a flag that its disk has failed, at its next tick or packet, so no chain leads there either. */
function judgeDiskFailure({ details, faultSnapshots }: CauseEvidence, node: number): Verdict | null {
  const notes = details.flatMap((entry) => (entry.node === node ? entry.notes : []));
  const failure = notes.findLast(({ type }) => type === 'disk-failed' || type === 'elected');
  if (failure?.type !== 'disk-failed') return null;

  const setting = failure.error === 'full' ? 'full' : 'failing';
  const fault = faultSnapshots.findLast(
    ({ action }) => action?.type === 'disk' && action.node === node && Boolean(action.faults[setting]),
  );
  return fault === undefined ? null : { peer: node, holders: [{ event: fault.event, nodes: [node] }] };
}

/** A limit runs on the listener's own clock. */
function makeWait(
  { world }: Ensemble,
  listener: number,
  peer: number,
  limitMs: number,
  awaits: Wait['awaits'] = 'packet',
): Wait {
  const percent = world.nodes[listener] === undefined ? 100 : (clockOf(world, listener)?.percent ?? 100);
  return { listener, peer, sinceUs: world.now - (limitMs * 1000 * 100) / percent, untilUs: world.now, awaits };
}

function syncLimitMs({ spec: { zoo } }: Ensemble): number {
  return zoo.syncLimit * zoo.tickTimeMs;
}

/** Returns the node that a server follows, or its own if it leads; -1 while it's looking. */
function findLeader(ensemble: Ensemble, node: number): number {
  const server = findServer(ensemble, node);
  if (server === undefined) return -1;

  const { state, currentVote } = peek(ensemble.world.parts, server.refs.peer);
  return state === 'LOOKING' ? -1 : nodeOfSid(ensemble, currentVote?.leader ?? -1);
}

/** Returns the fault that blocked the way between two nodes, or that had already made one give up on the other. */
function explainBlockage({ ensemble, evidence }: Moment, wait: Wait): readonly Holder[] {
  const ends = [wait.listener, wait.peer];
  if (ends.includes(-1) || wait.listener === wait.peer) return [];

  // A failed disk silences only its own server, whose clients can send their heartbeats through another.
  const silencesPeer = (node: number): boolean => node === wait.peer && wait.awaits !== 'heartbeat';
  const isEarlier = ({ at, node, peer }: Timeout): boolean =>
    at >= wait.sinceUs && (node === peer ? silencesPeer(node) : ends.includes(node) && ends.includes(peer));
  const earlier = evidence.timeouts.findLast(isEarlier)?.holders ?? [];
  const blocker = findBlocker(ensemble.world, evidence, wait);
  if (blocker === undefined) return earlier;

  // A later fault found a session's heartbeats held up already.
  const wasHeld = wait.awaits === 'heartbeat' && earlier.some(({ event }) => event < blocker.event);
  return wasHeld ? earlier : [blocker];
}

function explainSlowness({ ensemble, evidence }: Moment, wait: Wait): readonly Holder[] {
  const slowdown = wait.peer === -1 ? undefined : findSlowdown(ensemble.world, evidence, wait);
  return slowdown === undefined ? [] : [slowdown];
}

/** Returns the first answer that names a fault. */
function findFirst(...questions: (() => readonly Holder[])[]): readonly Holder[] {
  for (const ask of questions) {
    const holders = ask();
    if (holders.length > 0) return holders;
  }
  return [];
}

function explainWait(moment: Moment, wait: Wait): readonly Holder[] {
  return findFirst(
    () => explainBlockage(moment, wait),
    () => explainSlowness(moment, wait),
  );
}

/** A follower can't answer a write or a new connection without its leader, nor a leader without its quorum. */
function explainNoReply(moment: Moment, wait: Wait): readonly Holder[] {
  const leader = findLeader(moment.ensemble, wait.peer);
  const explainVoter = (peer: number) => explainWait(moment, { ...wait, listener: leader, peer });
  return findFirst(
    () => explainBlockage(moment, wait),
    () => explainBlockage(moment, { ...wait, listener: wait.peer, peer: leader }),
    () => (leader === -1 ? [] : explainLostQuorum(moment.ensemble, leader, [], explainVoter)),
    () => explainSlowness(moment, wait),
  );
}

/** Returns the faults that kept a session's last heartbeat from the leader, or else kept its client from its server. */
function explainNoHeartbeat(moment: Moment, session: string): readonly Holder[] {
  const { ensemble, evidence } = moment;
  const { id: event, node: leader } = ensemble.world.record;
  const { client, server, isRelayed } = findSessionRoute(ensemble, evidence, { event, node: leader, session });
  const limitMs = findSessionTimeout(ensemble, evidence, session, event, leader).timeoutMs ?? syncLimitMs(ensemble);

  const relay = makeWait(ensemble, leader, server, limitMs, 'heartbeat');
  const heartbeat = makeWait(ensemble, server === -1 ? leader : server, client, limitMs, 'heartbeat');
  return findFirst(
    () => (isRelayed ? [] : explainBlockage(moment, relay)),
    () => explainWait(moment, heartbeat),
    () => explainBlockage(moment, relay),
  );
}

/**
 * Returns the earliest faults that were enough to leave a leader without a quorum. `synced` are the servers that it
 * still heard from.
 */
function explainLostQuorum(
  ensemble: Ensemble,
  leader: number,
  synced: readonly number[],
  explainVoter: (node: number) => readonly Holder[],
): Holder[] {
  const { verifier } = configsKnownToServer(ensemble, { node: leader }).current;
  const silent = verifier.voters
    .filter((sid) => !synced.includes(sid))
    .map((sid) => ({ sid, holders: explainVoter(nodeOfSid(ensemble, sid)) }))
    .filter(({ holders }) => holders.length > 0);

  const isEnough = (chosen: readonly Holder[]): boolean => {
    const isChosen = ({ event }: Holder): boolean => chosen.some((each) => each.event === event);
    const silenced = silent.flatMap(({ sid, holders }) => (holders.every(isChosen) ? sid : []));
    return !isQuorum(
      verifier,
      verifier.voters.filter((sid) => !silenced.includes(sid)),
    );
  };

  const byEvent = new Map(silent.flatMap(({ holders }) => holders).map((holder) => [holder.event, holder]));
  const all = [...byEvent.values()].sort((a, b) => a.event - b.event);
  if (!isEnough(all)) return [];

  let needed = all;
  for (const holder of all.toReversed()) {
    const without = needed.filter((each) => each !== holder);
    if (isEnough(without)) needed = without;
  }

  return needed;
}
