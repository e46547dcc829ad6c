/** State of QuorumCnxManager and FastLeaderElection. Only their modules write it. */

import { makePartKind } from '../../base/parts.ts';
import type { LinkId } from '../../base/step.ts';
import type { Notification } from './packet.ts';
import type { VoteSet } from './vote-set.ts';
import { LONG_MIN_VALUE, type Vote } from './vote.ts';

/** Notification with the id of its sender. */
export interface ReceivedNotification {
  readonly sid: number;
  readonly notification: Notification;
}

/** Entries of queueSendMap and lastMessageSent for one server. Created at the first message or connection. */
export interface SendQueue {
  readonly sid: number;
  /** Message to be sent, or null. A newer message replaces it, because the queue has room for one (CNX-07). */
  message: Notification | null;
  /** Last message taken from the queue; null if none. A new connection may repeat it (CNX-10, CNX-11). */
  lastSent: Notification | null;
}

/** Running SendWorker and RecvWorker of one connection. The start of SendWorker.finish removes the entry. */
export interface CnxWorker {
  readonly sid: number;
  /** Incarnation of both threads. Several pairs for one server may be alive at once. */
  readonly generation: number;
  readonly link: LinkId;
}

/** State of QuorumCnxManager. Lists are in ascending order of sid. */
export interface CnxState {
  queues: SendQueue[];
  /** senderWorkerMap. An entry stays until its worker has closed the socket. */
  senders: { readonly sid: number; readonly generation: number }[];
  workers: CnxWorker[];
  /** Servers that this one is connecting to (inprogressConnections, CNX-05). */
  dialling: number[];
  /** recvQueue: messages that WorkerReceiver has not taken yet (CNX-08). */
  received: ReceivedNotification[];
  /** Accepted connection whose first message the Listener waits for; null if none (CNX-17). */
  handshake: LinkId | null;
  /** Number of worker pairs and connection attempts so far. */
  generations: number;
  /** Number of consecutive failures to bind the election port (CNX-16). */
  bindFailures: number;
}

/** State of FastLeaderElection. */
export interface ElectionState {
  /** Position in lookForLeader: not called, in its loop, in the finalizeWait (ELEC-25), or returning. */
  stage: 'idle' | 'looking' | 'finalizing' | 'leaving';
  /** Election round. It is not durable (ID-07). */
  logicalclock: number;
  /** proposedLeader, proposedZxid and proposedEpoch. `electionEpoch` is the round in which they were set. */
  proposal: Vote;
  recvqueue: ReceivedNotification[];
  recvset: VoteSet;
  outofelection: VoteSet;
  /** Current wait for a notification, in virtual microseconds. It doubles at each timeout. */
  notTimeoutUs: number;
  /** Virtual time at which the current poll of recvqueue times out; null between polls. */
  deadline: number | null;
  /** Virtual time at which this server last sent its vote to all voters. */
  sentAt: number;
  /** Whether the election must restart at its next poll, because the configuration has changed. */
  restarts: boolean;
}

export const CNX = makePartKind<CnxState>('cnx', { copy: copyCnx });
export const ELECTION = makePartKind<ElectionState>('election', {
  copy: copyElection,
  skip: ['deadline', 'notTimeoutUs', 'sentAt', 'restarts'],
  essence: (part) => (part.restarts ? [part] : part),
});

export function makeCnxState(): CnxState {
  return {
    queues: [],
    senders: [],
    workers: [],
    dialling: [],
    received: [],
    handshake: null,
    generations: 0,
    bindFailures: 0,
  };
}

export function makeElectionState(): ElectionState {
  return {
    stage: 'idle',
    logicalclock: 0,
    proposal: { leader: LONG_MIN_VALUE, zxid: LONG_MIN_VALUE, electionEpoch: 0, peerEpoch: LONG_MIN_VALUE },
    recvqueue: [],
    recvset: [],
    outofelection: [],
    notTimeoutUs: 0,
    deadline: null,
    sentAt: 0,
    restarts: false,
  };
}

function copyCnx(cnx: CnxState): CnxState {
  return {
    queues: cnx.queues.map(copyQueue),
    senders: cnx.senders.slice(),
    workers: cnx.workers.slice(),
    dialling: cnx.dialling.slice(),
    received: cnx.received.slice(),
    handshake: cnx.handshake,
    generations: cnx.generations,
    bindFailures: cnx.bindFailures,
  };
}

function copyQueue({ sid, message, lastSent }: SendQueue): SendQueue {
  return { sid, message, lastSent };
}

function copyElection(election: ElectionState): ElectionState {
  return {
    stage: election.stage,
    logicalclock: election.logicalclock,
    proposal: election.proposal,
    recvqueue: election.recvqueue.slice(),
    recvset: election.recvset.slice(),
    outofelection: election.outofelection.slice(),
    notTimeoutUs: election.notTimeoutUs,
    deadline: election.deadline,
    sentAt: election.sentAt,
    restarts: election.restarts,
  };
}
