/**
 * State of Leader and its LearnerHandlers. Only their modules write it. Each term as leader has its own Leader object.
 * Threads of an earlier term may still run, and recognize by `incarnation` that the object is no longer theirs.
 */

import { assert } from '../../base/assert.ts';
import { allocate, makePartKind, own, peek, release, type Parts, type Ref } from '../../base/parts.ts';
import type { Block, LinkId, ThreadId } from '../../base/step.ts';
import { noZxid, type Zxid } from '../../base/zxid.ts';
import type { QuorumPacket } from './packet.ts';
import type { QuorumVerifier } from './quorum-verifier.ts';
import type { OpaqueRequest, Txn } from './txn.ts';

export interface Proposal {
  readonly txn: Txn;
  /** Packet for the queue of every follower. */
  readonly packet: QuorumPacket;
  /** Servers that acknowledged the proposal, in ascending order of sid. */
  acks: number[];
  /**
   * Both configurations while a reconfiguration is pending: the proposal needs a quorum of each (RCFG-15, BCAST-02).
   * Otherwise null.
   */
  readonly joint: JointQuorums | null;
}

export interface JointQuorums {
  readonly old: QuorumVerifier;
  readonly next: QuorumVerifier;
}

/** Committed reconfiguration that the leader is activating. */
export interface Activation {
  readonly zxid: Zxid;
  /** Server that leads once the configuration is active. */
  readonly leader: number;
  /** Thread that writes the configuration's file, and so holds the Leader's monitor. */
  readonly writer: ThreadId;
  /** Set once another thread waits for the file. */
  readonly isAwaited?: true;
}

interface ProposedConfig {
  readonly zxid: Zxid;
  /** Whether another thread waits for its file. */
  readonly isAwaited: boolean;
}

/** LearnerSyncRequest that waits for the commit of `zxid` (SYNCOP-02). */
export interface PendingSync {
  readonly zxid: Zxid;
  readonly handler: number;
  readonly request: OpaqueRequest;
}

/** History of a server, as discovery compares it (StateSummary, DISC-21). */
export interface StateSummary {
  readonly currentEpoch: number;
  readonly lastZxid: Zxid;
}

/** Position of the QuorumPeer thread in Leader.lead. */
export type LeaderStage =
  | 'load'
  | 'epoch'
  | 'epoch-ack'
  | 'current-epoch'
  | 'newleader-ack'
  | 'start-server'
  | 'broadcast'
  | 'shutdown';

export interface LeaderState {
  /** Incarnation of the role that this Leader object belongs to; -1 before the process first leads. */
  incarnation: number;
  stage: LeaderStage;
  /** Virtual time at which the QuorumPeer thread's current wait times out; -1 if it does not wait. */
  waitDeadline: number;
  /** Number of ticks since the leader began to serve. */
  tick: number;
  /** Whether the next wake-up comes in the middle of a tick, where the quorum is not checked. */
  tickSkip: boolean;
  /** Epoch that discovery proposes (DISC-10). */
  epoch: number;
  /** Whether the new epoch is still undecided. False once it's final and acceptedEpoch is written. */
  waitingForNewEpoch: boolean;
  /** Servers that count towards the quorum for the epoch, in ascending order of sid. */
  connectingFollowers: number[];
  /** Later epoch that a learner has accepted (DISC-13); -1 if none. */
  newerEpoch: number;
  /** Whether it has refused a learner with a newer configuration since it began to serve (DISC-09). */
  knowsNewerConfig: boolean;
  /** Thread that writes acceptedEpoch, and so holds the monitor of connectingFollowers; -1 if none. */
  epochWriter: ThreadId;
  /** The leader's own history, which must not be older than a learner's (DISC-20). */
  summary: StateSummary;
  /** Servers that have acknowledged the epoch, in ascending order of sid. */
  electingFollowers: number[];
  /** Whether a quorum has acknowledged the epoch. */
  electionFinished: boolean;
  /** Servers that acknowledged NEWLEADER, in ascending order of sid (DISC-27). */
  newLeaderAcks: number[];
  /** Whether a quorum has acknowledged NEWLEADER. */
  quorumFormed: boolean;
  /** Whether LeaderZooKeeperServer is RUNNING. */
  serverRunning: boolean;
  /** Value of serverRunning when the shutdown began. */
  serverWasRunning: boolean;
  /** The shutdown's pending wait for another thread to end (Thread.join); null if none. */
  joining: Block | null;
  /** Whether Leader.shutdown has begun, so that LearnerCnxAcceptor must stop. */
  stopping: boolean;
  /** Whether Leader.propose has reached the last counter of the epoch (BCAST-01). */
  counterExhausted: boolean;
  /** Whether this leader may commit. False after the commit of a reconfiguration that names another leader (RCFG-19). */
  allowedToCommit: boolean;
  /** Reconfiguration whose file is being written; null if none. */
  activation: Activation | null;
  /** Reconfiguration that PrepRequestProcessor is in the middle of proposing; null if none. */
  proposing: ProposedConfig | null;
  /** Zxid of the latest proposal. */
  lastProposed: Zxid;
  /** Zxid of the latest commit. */
  lastCommitted: Zxid;
  /** Proposals without a commit, in the order in which they were made. */
  outstandingProposals: Proposal[];
  /** Committed transactions that the leader has not applied yet. */
  toBeApplied: Txn[];
  /** Syncs of learners that wait for a commit. */
  pendingSyncs: PendingSync[];
  /** All LearnerHandlers, in ascending order of their keys. */
  handlers: { readonly key: number; readonly ref: Ref<LearnerHandlerState> }[];
  nextHandler: number;
  /** Keys of the followers' handlers that have passed startForwarding (BCAST-04). */
  forwardingFollowers: number[];
  observingLearners: number[];
  /** Numbers of syncs in progress (LearnerSyncThrottler, SYNC-29). */
  snapSyncs: number;
  diffSyncs: number;
}

/** Position of a LearnerHandler's reader thread. */
export type HandlerStage =
  | 'info'
  | 'epoch'
  | 'ack-epoch'
  | 'epoch-ack'
  | 'config-lock'
  | 'sync'
  | 'first-ack'
  | 'newleader-ack'
  | 'startup'
  | 'main';

export interface LearnerHandlerState {
  readonly key: number;
  readonly link: LinkId;
  /** Id of the learner; 0 until its first packet arrives. */
  sid: number;
  learnerType: 'PARTICIPANT' | 'OBSERVER';
  stage: HandlerStage;
  /** Whether the reader thread runs (Thread.isAlive) and is in Leader.learners. */
  alive: boolean;
  /** Whether the connection is being closed. Queued packets are then no longer sent. */
  closing: boolean;
  /**
   * Whether the learner has opened a newer connection. Its sync may truncate transactions that the learner acknowledged
   * on this one.
   */
  isSuperseded: boolean;
  /** Virtual time at which the reader thread's wait on a monitor times out; -1 if it does not wait. */
  waitDeadline: number;
  /** Last tick in which the learner counts as synced without sending another packet. */
  tickOfNextAckDeadline: number;
  lastAcceptedEpoch: number;
  /** currentEpoch of the learner, from its ACKEPOCH. */
  peerEpoch: number;
  /** Last zxid of the learner, from its ACKEPOCH. */
  peerLastZxid: Zxid;
  /** Last zxid that the sync decision covers. Forwarding begins after it. */
  currentZxid: Zxid;
  /** Kind of sync under which LearnerSyncThrottler counts this learner. */
  syncing: 'none' | 'SNAP' | 'DIFF';
  /** Whether the sync decision was SNAP. */
  needSnap: boolean;
  sendingThreadStarted: boolean;
  /** Zxid of the learner's first ACK. */
  newLeaderAckZxid: Zxid;
  /** Whether SyncLimitCheck has started (BCAST-20). */
  limitStarted: boolean;
  /** Zxid of the proposal whose ack SyncLimitCheck is timing; 0 for none. */
  limitZxid: Zxid;
  /** Virtual time at which the proposal `limitZxid` was sent, in microseconds. */
  limitTime: number;
  /** Zxid of the latest proposal after `limitZxid`, which SyncLimitCheck times next; 0 for none. */
  limitNextZxid: Zxid;
  /** Virtual time at which the proposal `limitNextZxid` was sent, in microseconds. */
  limitNextTime: number;
}

export const LEADER = makePartKind<LeaderState>('leader', {
  copy: copyLeader,
  // `proposing` follows from the threads' states.
  skip: ['waitDeadline', 'tick', 'ref', 'allowedToCommit', 'activation', 'proposing', 'joint', 'knowsNewerConfig'],
  essence: withReconfig,
});

/** Adds the reconfiguration fields to the key that identifies this state, but only if there is a reconfiguration. */
function withReconfig(part: LeaderState): unknown {
  const { allowedToCommit, activation, outstandingProposals, knowsNewerConfig } = part;
  if (knowsNewerConfig) return [withReconfig({ ...part, knowsNewerConfig: false })];

  const isUsual = allowedToCommit && activation === null && outstandingProposals.every(({ joint }) => joint === null);
  return isUsual
    ? part
    : [part, allowedToCommit, activation, ...outstandingProposals.map(({ joint }) => joint && [joint.old, joint.next])];
}

function copyLeader(part: LeaderState): LeaderState {
  return {
    incarnation: part.incarnation,
    stage: part.stage,
    waitDeadline: part.waitDeadline,
    tick: part.tick,
    tickSkip: part.tickSkip,
    epoch: part.epoch,
    waitingForNewEpoch: part.waitingForNewEpoch,
    connectingFollowers: part.connectingFollowers.slice(),
    newerEpoch: part.newerEpoch,
    knowsNewerConfig: part.knowsNewerConfig,
    epochWriter: part.epochWriter,
    summary: part.summary,
    electingFollowers: part.electingFollowers.slice(),
    electionFinished: part.electionFinished,
    newLeaderAcks: part.newLeaderAcks.slice(),
    quorumFormed: part.quorumFormed,
    serverRunning: part.serverRunning,
    serverWasRunning: part.serverWasRunning,
    joining: part.joining,
    stopping: part.stopping,
    counterExhausted: part.counterExhausted,
    allowedToCommit: part.allowedToCommit,
    activation: part.activation,
    proposing: part.proposing,
    lastProposed: part.lastProposed,
    lastCommitted: part.lastCommitted,
    outstandingProposals: part.outstandingProposals.map(({ txn, packet, acks, joint }) => ({
      txn,
      packet,
      acks: acks.slice(),
      joint,
    })),
    toBeApplied: part.toBeApplied.slice(),
    pendingSyncs: part.pendingSyncs.slice(),
    handlers: part.handlers.slice(),
    nextHandler: part.nextHandler,
    forwardingFollowers: part.forwardingFollowers.slice(),
    observingLearners: part.observingLearners.slice(),
    snapSyncs: part.snapSyncs,
    diffSyncs: part.diffSyncs,
  };
}

/** Handler state. It's `named` because its link ID is unique in the simulation, so its content alone identifies it. */
export const LEARNER_HANDLER_PART = makePartKind<LearnerHandlerState>('learner-handler', {
  copy: copyHandler,
  skip: ['waitDeadline', 'tickOfNextAckDeadline', 'limitTime', 'limitNextTime'],
  named: true,
});

function copyHandler(part: LearnerHandlerState): LearnerHandlerState {
  return {
    key: part.key,
    link: part.link,
    sid: part.sid,
    learnerType: part.learnerType,
    stage: part.stage,
    alive: part.alive,
    closing: part.closing,
    isSuperseded: part.isSuperseded,
    waitDeadline: part.waitDeadline,
    tickOfNextAckDeadline: part.tickOfNextAckDeadline,
    lastAcceptedEpoch: part.lastAcceptedEpoch,
    peerEpoch: part.peerEpoch,
    peerLastZxid: part.peerLastZxid,
    currentZxid: part.currentZxid,
    syncing: part.syncing,
    needSnap: part.needSnap,
    sendingThreadStarted: part.sendingThreadStarted,
    newLeaderAckZxid: part.newLeaderAckZxid,
    limitStarted: part.limitStarted,
    limitZxid: part.limitZxid,
    limitTime: part.limitTime,
    limitNextZxid: part.limitNextZxid,
    limitNextTime: part.limitNextTime,
  };
}

export function makeLeaderState(incarnation: number): LeaderState {
  return {
    incarnation,
    stage: 'load',
    waitDeadline: -1,
    tick: 0,
    tickSkip: true,
    epoch: -1,
    waitingForNewEpoch: true,
    connectingFollowers: [],
    newerEpoch: -1,
    knowsNewerConfig: false,
    epochWriter: -1,
    summary: { currentEpoch: -1, lastZxid: noZxid },
    electingFollowers: [],
    electionFinished: false,
    newLeaderAcks: [],
    quorumFormed: false,
    serverRunning: false,
    serverWasRunning: false,
    joining: null,
    stopping: false,
    counterExhausted: false,
    allowedToCommit: true,
    activation: null,
    proposing: null,
    lastProposed: 0,
    lastCommitted: noZxid,
    outstandingProposals: [],
    toBeApplied: [],
    pendingSyncs: [],
    handlers: [],
    nextHandler: 0,
    forwardingFollowers: [],
    observingLearners: [],
    snapSyncs: 0,
    diffSyncs: 0,
  };
}

/** Allots the state of a new connection's handler, and returns its key. The handler counts as alive from its first step. */
export function allotHandler(parts: Parts, leader: LeaderState, link: LinkId): number {
  const key = leader.nextHandler++;
  const handler: LearnerHandlerState = {
    key,
    link,
    sid: 0,
    learnerType: 'PARTICIPANT',
    stage: 'info',
    alive: false,
    closing: false,
    isSuperseded: false,
    waitDeadline: -1,
    tickOfNextAckDeadline: 0,
    lastAcceptedEpoch: -1,
    peerEpoch: -1,
    peerLastZxid: noZxid,
    currentZxid: noZxid,
    syncing: 'none',
    needSnap: false,
    sendingThreadStarted: false,
    newLeaderAckZxid: noZxid,
    limitStarted: false,
    limitZxid: 0,
    limitTime: 0,
    limitNextZxid: 0,
    limitNextTime: 0,
  };
  leader.handlers.push({ key, ref: allocate(parts, LEARNER_HANDLER_PART, handler) });
  return key;
}

/** Leader.removeLearnerHandler: removes the handler from every list, and releases its state. */
export function removeHandler(parts: Parts, leader: LeaderState, key: number): void {
  const index = leader.handlers.findIndex((entry) => entry.key === key);
  const entry = leader.handlers[index];
  if (entry === undefined) return;

  endSync(leader, peek(parts, entry.ref));
  leader.handlers.splice(index, 1);
  removeFrom(leader.forwardingFollowers, key);
  removeFrom(leader.observingLearners, key);
  release(parts, entry.ref);
}

/** LearnerSyncThrottler.endSync: the learner's sync, if any, no longer counts. */
export function endSync(leader: LeaderState, { syncing }: Readonly<LearnerHandlerState>): void {
  if (syncing === 'SNAP') leader.snapSyncs -= 1;
  if (syncing === 'DIFF') leader.diffSyncs -= 1;
  assert(leader.snapSyncs >= 0 && leader.diffSyncs >= 0, 'more syncs ended than began');
}

/** Releases the states of all handlers when the process ends or a new term begins. */
export function releaseHandlers(parts: Parts, ref: Ref<LeaderState>): void {
  if (peek(parts, ref).handlers.length === 0) return;
  const leader = own(parts, ref);
  for (const { ref: handler } of leader.handlers) release(parts, handler);
  leader.handlers = [];
}

export function handlerRef(leader: Readonly<LeaderState>, key: number): Ref<LearnerHandlerState> | null {
  for (const entry of leader.handlers) if (entry.key === key) return entry.ref;
  return null;
}

/** Adds a sid to an ascending list. Returns false if it was there already. */
export function addSid(sids: number[], sid: number): boolean {
  let at = sids.length;
  while (at > 0 && (sids[at - 1] ?? sid) > sid) at--;
  if (sids[at - 1] === sid) return false;

  sids.push(sid);
  for (let i = sids.length - 1; i > at; i--) sids[i] = sids[i - 1] ?? sid;
  sids[at] = sid;
  return true;
}

function removeFrom(list: number[], value: number): void {
  const index = list.indexOf(value);
  if (index !== -1) list.splice(index, 1);
}
