/** State of one server's replication layer: QuorumPeer's fields, and the allocation of every module's state. */

import { allocate, makePartKind, type Parts } from '../../base/parts.ts';
import type { PeerRefs, QuorumPeerState } from './context.ts';
import { DATABASE, makeDatabase } from './database.ts';
import { CNX, ELECTION, makeCnxState, makeElectionState } from './election-state.ts';
import { LEADER, makeLeaderState } from './leader-state.ts';
import { LEARNER, makeLearnerState, makeSyncThreadState, SYNC_THREAD } from './learner-state.ts';

export const QUORUM_PEER_PART = makePartKind<QuorumPeerState>('quorum-peer', {
  copy: copyPeer,
  // `adopting` and `isPurging` follow from the threads' states, and `diskFailures` only affects timing.
  skip: [
    'incarnation',
    'quorumVerifier',
    'lastSeenQuorumVerifier',
    'reconfigFlag',
    'adopting',
    'isPurging',
    'diskFailures',
  ],
  essence: withMembers,
});

/** Adds the membership to the state key, but only after a reconfiguration. */
function withMembers(part: QuorumPeerState): unknown {
  const { quorumVerifier, lastSeenQuorumVerifier, reconfigFlag } = part;
  const isUsual = quorumVerifier === null && lastSeenQuorumVerifier === null && !reconfigFlag;
  return isUsual ? part : [part, quorumVerifier?.lines ?? null, lastSeenQuorumVerifier?.lines ?? null, reconfigFlag];
}

function copyPeer(part: QuorumPeerState): QuorumPeerState {
  return {
    state: part.state,
    zabState: part.zabState,
    acceptedEpoch: part.acceptedEpoch,
    currentEpoch: part.currentEpoch,
    currentVote: part.currentVote,
    incarnation: part.incarnation,
    serving: part.serving,
    readOnly: part.readOnly,
    failed: part.failed,
    plan: part.plan,
    stage: part.stage,
    stopping: part.stopping,
    quorumVerifier: part.quorumVerifier,
    lastSeenQuorumVerifier: part.lastSeenQuorumVerifier,
    reconfigFlag: part.reconfigFlag,
    adopting: part.adopting,
    isPurging: part.isPurging,
    diskFailures: part.diskFailures,
  };
}

/** A standalone server's process takes only one role, so its incarnation is known from the start. */
export const STANDALONE_INCARNATION = 1;

export function makeQuorumPeer(): QuorumPeerState {
  return {
    state: 'LOOKING',
    zabState: 'ELECTION',
    acceptedEpoch: -1,
    currentEpoch: -1,
    currentVote: null,
    incarnation: 0,
    serving: false,
    readOnly: false,
    failed: false,
    plan: null,
    stage: 'boot',
    stopping: false,
    quorumVerifier: null,
    lastSeenQuorumVerifier: null,
    reconfigFlag: false,
    adopting: null,
    isPurging: false,
    diskFailures: 0,
  };
}

/** Allocates the state of a process that hasn't started yet. The boot code replaces the initial values. */
export function allotPeer(parts: Parts): PeerRefs {
  return {
    peer: allocate(parts, QUORUM_PEER_PART, makeQuorumPeer()),
    database: allocate(parts, DATABASE, makeDatabase()),
    cnx: allocate(parts, CNX, makeCnxState()),
    election: allocate(parts, ELECTION, makeElectionState()),
    leader: allocate(parts, LEADER, makeLeaderState(-1)),
    learner: allocate(parts, LEARNER, makeLearnerState()),
    sync: allocate(parts, SYNC_THREAD, makeSyncThreadState()),
  };
}
