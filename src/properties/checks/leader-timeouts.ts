/**
 * I-TIME: a leader gives each learner the time that initLimit and syncLimit allow, and no more. To the other
 * invariants, a recent fault excuses any timeout, and the ensemble recovers afterward. So they miss a limit that's too
 * short, too long, or mixed up with the other one.
 *
 * It times the packets on each learner's connection, and reads none of the leader's own timers. Exercised by a
 * learner's first ack.
 */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { incarnationOf, keyOf, kindOf, threadId, type Item } from '../../base/step.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { specOfServer } from '../../ensemble/server-program.ts';
import type { EventRecord } from '../../kernel/world.ts';
import { formsQuorum } from '../../spec/quorum.ts';
import { isQuorumPacket } from '../../zookeeper/zab/packet.ts';
import { configIn } from '../../zookeeper/zab/quorum-config.ts';
import { LEARNER_HANDLER, LEARNER_HANDLER_SENDER, QUORUM_PEER } from '../../zookeeper/zab/thread-kinds.ts';
import type { CheckState } from '../check-state.ts';
import { packetIn, type NoteOrigin } from '../fact.ts';
import { hasSkewedClock, sidOfNode } from '../ghost/ghost.ts';
import type { PropertyMemory } from '../memory.ts';
import { defineInvariant } from '../property.ts';

type Limit = 'initLimit' | 'syncLimit';

interface Finding {
  readonly property: 'I-TIME';
  readonly kind: 'early-drop' | 'early-ack-timeout' | 'early-step-down' | 'late-drop';
  readonly operands: { readonly sid: number; readonly learner: number; readonly limit: Limit };
}

/** A learner's connection, as its leader's LearnerHandler sees it. */
interface Connection {
  readonly node: number;
  readonly thread: number;
  readonly openedAt: number;
  /** Null until the learner has said who it is. */
  sid: number | null;
  heardAt: number;
  /** `acked` lasts from the ack of NEWLEADER to the next packet. */
  stage: 'synchronizing' | 'acked' | 'following';
  /** The last proposal that has no ack yet, and since when the learner has owed an ack without sending any. */
  owed: { readonly zxid: Zxid; readonly since: number } | null;
  /** The proposals since its ack of NEWLEADER that have no ack of their own, oldest first. */
  readonly unacked: { readonly zxid: Zxid; readonly sentAt: number }[];
}

interface Memory {
  connections: Connection[];
  /** Whether a reconfiguration was ever proposed. */
  hasReconfig: boolean;
  /**
   * Whether a leader has dropped one of a learner's several connections. Its note doesn't say which, so the others are
   * forgotten too.
   */
  hasLostTrack: boolean;
}

const MEMORY: PropertyMemory<Memory> = {
  make: () => ({ connections: [], hasReconfig: false, hasLostTrack: false }),
  copy: (memory) => ({
    ...memory,
    connections: memory.connections.map((each) => ({ ...each, unacked: each.unacked.slice() })),
  }),
  key: null,
};

export const leaderTimeoutsInvariant = defineInvariant({
  id: 'I-TIME',
  isOptional: true,
  isHunted: true,
  statement:
    'a leader waits for a learner as long as initLimit and syncLimit allow, and drops a follower that stops acking',
  exercisedBy: 'a learner acks NEWLEADER',
  memory: MEMORY,
  types: ['broadcast', 'state', 'left-role'],
  onNote: checkNote,
  onEvent: checkEvent,
  sentence,
});

function finding(
  kind: Finding['kind'],
  { ghost }: CheckState,
  { node, sid }: Connection,
  limit: Limit,
): Finding | null {
  return sid === null
    ? null
    : { property: 'I-TIME', kind, operands: { sid: sidOfNode(ghost, node), learner: sid, limit } };
}

function checkNote(check: CheckState, note: EventNote, where: NoteOrigin, memory: Memory): Finding | null {
  if (note.type === 'broadcast') {
    memory.hasReconfig ||= configIn(note.txn) !== null;
    return null;
  }
  const found = note.type === 'left-role' && note.why === 'no-quorum' ? checkStepDown(check, where, memory) : null;
  memory.connections = memory.connections.filter(({ node }) => node !== where.node);
  return found;
}

/**
 * A learner counts toward the quorum for initLimit after it connects, and then for syncLimit after each packet
 * (LIVE-03, LIVE-04).
 */
function checkStepDown(
  check: CheckState,
  { node, at }: NoteOrigin,
  { connections, hasReconfig }: Memory,
): Finding | null {
  const { ghost } = check;
  const zoo = ghost.reader?.specOf(node).zoo;
  // A reconfiguration needs a second quorum, and servers with edited member lists disagree about the first.
  if (zoo === undefined || hasReconfig || hasSkewedClock(ghost, node)) return null;
  if (ghost.servers.some((server) => (server?.editedVoters ?? null) !== null)) return null;

  const limitOf = ({ stage }: Connection): Limit => (stage === 'following' ? 'syncLimit' : 'initLimit');
  const timely = connections.filter(
    (each) =>
      each.node === node &&
      at < (each.stage === 'following' ? each.heardAt : each.openedAt) + 1000 * zoo.tickTimeMs * zoo[limitOf(each)],
  );

  const sids = new Set([sidOfNode(ghost, node), ...timely.flatMap(({ sid }) => sid ?? [])]);
  const last = timely.findLast(({ sid }) => sid !== null);
  return last !== undefined && formsQuorum(ghost.config.verifier, [...sids])
    ? finding('early-step-down', check, last, limitOf(last))
    : null;
}

function checkEvent(check: CheckState, ensemble: Ensemble, memory: Memory): Finding | null {
  const { record } = ensemble.world;
  if (record.actor !== 'thread' || record.input === null) return null;

  const kind = kindOf(record.thread);
  const isTimed = kind === LEARNER_HANDLER || kind === LEARNER_HANDLER_SENDER || kind === QUORUM_PEER;
  if (!isTimed || hasSkewedClock(check.ghost, record.node)) return null;

  if (kind === QUORUM_PEER) return checkAckTimeouts(check, ensemble, memory) ?? checkOwedAcks(check, ensemble, memory);
  if (kind === LEARNER_HANDLER) return checkReader(check, ensemble, record.input, memory);

  recordSent(record, record.input, memory);
  return null;
}

/** A read may time out after initLimit until the ack of NEWLEADER, and after syncLimit from then on (DISC-03, LIVE-09). */
function checkReader(check: CheckState, { world }: Ensemble, input: Item, memory: Memory): Finding | null {
  const { record } = world;
  const { node, thread, at } = record;
  if (input.type === 'run') {
    memory.connections.push({
      node,
      thread,
      openedAt: at,
      sid: null,
      heardAt: at,
      stage: 'synchronizing',
      owed: null,
      unacked: [],
    });
  }

  const connection = memory.connections.find((each) => each.node === node && each.thread === thread);
  if (connection === undefined) return null;

  const packet = packetIn(input);
  if (packet !== null) recordReceived(check, connection, packet, at);
  const closed = notesOf(record).find((note) => note.type === 'handler-closed');
  if (closed === undefined) return null;

  memory.connections = memory.connections.filter((each) => each !== connection);
  const limit = connection.stage === 'synchronizing' ? 'initLimit' : 'syncLimit';
  const { zoo } = specOfServer(world, node);
  const isEarly = closed.why === 'read-timeout' && at < connection.heardAt + 1000 * zoo.tickTimeMs * zoo[limit];
  return isEarly ? finding('early-drop', check, connection, limit) : null;
}

function recordReceived({ counts }: CheckState, connection: Connection, packet: Item, at: number): void {
  if (!isQuorumPacket(packet)) return;
  connection.heardAt = at;
  if (connection.stage === 'acked') connection.stage = 'following';
  if (packet.type === 'FOLLOWERINFO' || packet.type === 'OBSERVERINFO') connection.sid = packet.sid;
  if (packet.type !== 'ACK') return;

  if (connection.stage === 'synchronizing') {
    connection.stage = 'acked';
    counts['I-TIME'] += 1;
  }

  const { owed, unacked } = connection;
  const acked = unacked.findIndex(({ zxid }) => zxid === packet.zxid);
  if (acked !== -1) unacked.splice(acked, 1);
  connection.owed = owed === null || packet.zxid >= owed.zxid ? null : { zxid: owed.zxid, since: at };
}

function recordSent({ node, thread, at }: EventRecord, packet: Item, { connections }: Memory): void {
  if (!isQuorumPacket(packet) || packet.type !== 'PROPOSAL') return;
  const reader = threadId(LEARNER_HANDLER, incarnationOf(thread), keyOf(thread));
  const connection = connections.find((each) => each.node === node && each.thread === reader);
  if (connection === undefined || connection.stage === 'synchronizing') return;

  connection.unacked.push({ zxid: packet.zxid, sentAt: at });
  if (connection.stage === 'following') connection.owed = { zxid: packet.zxid, since: connection.owed?.since ?? at };
}

/** A leader may drop a follower for its slow acks only if some proposal has waited for syncLimit (BCAST-20). */
function checkAckTimeouts(check: CheckState, { world }: Ensemble, memory: Memory): Finding | null {
  const { record } = world;
  let found: Finding | null = null;
  for (const note of notesOf(record)) {
    if (note.type !== 'handler-closed') continue;
    const dropped = memory.connections.filter(({ node, sid }) => node === record.node && sid === note.sid);
    memory.connections = memory.connections.filter((each) => !dropped.includes(each));
    memory.hasLostTrack ||= dropped.length > 1;

    const [connection] = dropped;
    if (connection === undefined || memory.hasLostTrack) continue;

    const { zoo } = specOfServer(world, record.node);
    const dueAt = (connection.unacked[0]?.sentAt ?? Infinity) + 1000 * zoo.tickTimeMs * zoo.syncLimit;
    if (record.at < dueAt) found ??= finding('early-ack-timeout', check, connection, 'syncLimit');
  }
  return found;
}

/**
 * Whenever its timer fires, a leader drops the followers that have owed an ack for syncLimit, even if they answer its
 * pings (BCAST-20). If another thread holds the Leader's monitor, that's due once the monitor is free.
 */
function checkOwedAcks(check: CheckState, { world }: Ensemble, memory: Memory): Finding | null {
  const { record } = world;
  const isWoken = record.input?.type === 'timeout' || record.input?.type === 'signalled';
  if (!isWoken || check.ghost.servers[record.node]?.zabState !== 'BROADCAST') return null;

  const { zoo } = specOfServer(world, record.node);
  const dueSince = record.at - 1000 * zoo.tickTimeMs * zoo.syncLimit;
  const late = memory.connections.find(
    ({ node, owed }) => node === record.node && owed !== null && owed.since < dueSince,
  );
  if (late === undefined || check.ghost.reader?.waitsForConfigFile(record.node) === true) return null;
  return finding('late-drop', check, late, 'syncLimit');
}

function sentence({ kind, operands: { sid, learner, limit } }: Finding, w: NameLookup): string {
  return {
    'early-drop': `${w.server(sid)} stopped waiting for ${w.server(learner)} before ${limit} had passed`,
    'early-ack-timeout': `${w.server(sid)} dropped ${w.server(learner)} for acking too slowly, although no proposal had waited ${limit} for its ack`,
    'early-step-down': `${w.server(sid)} stepped down although it had a quorum, including ${w.server(learner)}, which was within ${limit}`,
    'late-drop': `${w.server(sid)} kept ${w.server(learner)} as a follower although it had owed an ack for longer than ${limit}`,
  }[kind];
}
