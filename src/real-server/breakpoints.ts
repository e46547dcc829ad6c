/**
 * The methods at which the debugger stops a real server's threads, and the fact that each breakpoint reports to the
 * simulation. Method names and argument slots are those of ZooKeeper 3.6 to 3.10.
 */

import type { RealServerObservation } from '../ensemble/real-action.ts';
import { COMMIT, FOLLOWER_REQUEST, PREP } from '../zookeeper/server/thread-kinds.ts';
import type { ZabState } from '../zookeeper/zab/note.ts';
import type { ServerState } from '../zookeeper/zab/packet.ts';
import { QUORUM_PEER, SYNC } from '../zookeeper/zab/thread-kinds.ts';
import type { BreakpointArgument, Breakpoint } from './jdwp.ts';

/** Kinds of files in the data directory that can be inspected at a breakpoint. */
export type DataFileKind = 'acceptedEpoch' | 'currentEpoch' | 'log' | 'synced-log' | 'snapshot';

/**
 * Points at which a real server's thread waits for the model in lockstep (breakpoint-gates.ts). Most are named after
 * the trace note that the model emits for the same step.
 */
export type LockstepGate =
  | 'state'
  | 'vote'
  | 'serving'
  | 'established'
  | 'accepted-epoch'
  | 'current-epoch'
  | 'logged'
  | 'log-synced'
  | 'delivered'
  | 'session-check'
  | 'session-expired'
  | 'connection-expiry'
  | 'containers';

export interface FactBreakpoint extends Breakpoint {
  readonly gate?: LockstepGate;
  /** Files to check for changes, which are reported before the breakpoint's own fact. */
  readonly looksAt?: DataFileKind;
  /** Set if the thread has just connected to the election port of the server whose ID it reads. */
  readonly hasConnected?: boolean;
  readonly fact?: (value: number) => RealServerObservation | null;
}

/** Name prefixes of the Java threads that a script can stall, by thread kind. */
export const JAVA_THREAD_PREFIXES: ReadonlyMap<number, string> = new Map([
  [QUORUM_PEER, 'QuorumPeer['],
  [SYNC, 'SyncThread:'],
  [FOLLOWER_REQUEST, 'FollowerRequestProcessor:'],
  [COMMIT, 'CommitProcessor:'],
  [PREP, 'ProcessThread('],
]);

const SERVER_PACKAGE = 'org.apache.zookeeper.server';
/**
 * States by ordinal of the Java enums QuorumPeer.ServerState and QuorumPeer.ZabState. RUNNING is an ordinal of
 * ZooKeeperServer.State.
 */
const SERVER_STATES: readonly ServerState[] = ['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING'];
const ZAB_STATES: readonly ZabState[] = ['ELECTION', 'DISCOVERY', 'SYNCHRONIZATION', 'BROADCAST'];
const RUNNING = 1;

const ordinal: BreakpointArgument = { slot: 1, field: { className: 'java.lang.Enum', name: 'ordinal' } };
const zxid: BreakpointArgument = { slot: 1, field: { className: 'org.apache.zookeeper.txn.TxnHeader', name: 'zxid' } };
const requestZxid: BreakpointArgument = { slot: 1, field: { className: `${SERVER_PACKAGE}.Request`, name: 'zxid' } };
const long: BreakpointArgument = { slot: 1, field: 'long' };

export const FACT_BREAKPOINTS: readonly FactBreakpoint[] = [
  { className: `${SERVER_PACKAGE}.quorum.QuorumPeer`, method: 'setAcceptedEpoch', at: 'end', looksAt: 'acceptedEpoch' },
  { className: `${SERVER_PACKAGE}.quorum.QuorumPeer`, method: 'setCurrentEpoch', at: 'end', looksAt: 'currentEpoch' },
  {
    className: `${SERVER_PACKAGE}.quorum.QuorumPeer`,
    method: 'setPeerState',
    at: 'end',
    reads: ordinal,
    gate: 'state',
    fact: (value) => ({ type: 'state', state: SERVER_STATES[value] ?? 'LOOKING' }),
  },
  // A new process starts its first election without calling setPeerState.
  {
    className: `${SERVER_PACKAGE}.quorum.FastLeaderElection`,
    method: 'lookForLeader',
    at: 'begin',
    gate: 'state',
    fact: () => ({ type: 'state', state: 'LOOKING' }),
  },
  {
    className: `${SERVER_PACKAGE}.quorum.QuorumPeer`,
    method: 'setZabState',
    at: 'end',
    reads: ordinal,
    fact: (value) => ({ type: 'zab-state', zabState: ZAB_STATES[value] ?? 'ELECTION' }),
  },
  {
    className: `${SERVER_PACKAGE}.quorum.QuorumZooKeeperServer`,
    method: 'setState',
    at: 'end',
    reads: ordinal,
    gate: 'serving',
    fact: (value) => ({ type: 'serving', serving: value === RUNNING }),
  },
  {
    className: `${SERVER_PACKAGE}.SyncRequestProcessor`,
    method: 'processRequest',
    at: 'end',
    reads: requestZxid,
    fact: (value) => (value > 0 ? { type: 'queued', zxid: value } : null),
  },
  {
    className: `${SERVER_PACKAGE}.quorum.CommitProcessor`,
    method: 'processWrite',
    at: 'begin',
    reads: requestZxid,
    gate: 'delivered',
    fact: (value) => (value > 0 ? { type: 'committing', zxid: value } : null),
  },
  // FileTxnLog.truncate has truncated one file and continues with the next. A crash in between leaves a gap in the
  // history.
  {
    className: `${SERVER_PACKAGE}.persistence.FileTxnLog$FileTxnIterator`,
    method: 'goToNextLog',
    at: 'begin',
    looksAt: 'log',
  },
  // FileTxnLog.commit has written its records, but not synced them yet.
  { className: 'sun.nio.ch.FileChannelImpl', method: 'force', at: 'begin', looksAt: 'log' },
  {
    className: `${SERVER_PACKAGE}.persistence.FileTxnLog`,
    method: 'commit',
    at: 'end',
    looksAt: 'synced-log',
    gate: 'log-synced',
  },
  {
    className: `${SERVER_PACKAGE}.persistence.FileTxnSnapLog`,
    method: 'save',
    at: 'end',
    reads: { slot: 3, field: 'flag' },
    looksAt: 'snapshot',
  },
  {
    className: `${SERVER_PACKAGE}.ZKDatabase`,
    method: 'loadDataBase',
    at: 'end',
    looksAt: 'log',
    fact: () => ({ type: 'database', how: 'loaded' }),
  },
  {
    className: `${SERVER_PACKAGE}.ZKDatabase`,
    method: 'fastForwardDataBase',
    at: 'end',
    looksAt: 'log',
    fact: () => ({ type: 'database', how: 'fast-forwarded' }),
  },
  {
    className: `${SERVER_PACKAGE}.ZKDatabase`,
    method: 'deserializeSnapshot',
    at: 'end',
    fact: () => ({ type: 'database', how: 'received' }),
  },
  {
    className: `${SERVER_PACKAGE}.ZKDatabase`,
    method: 'processTxn',
    at: 'end',
    reads: zxid,
    fact: (value) => ({ type: 'applied', zxid: value }),
  },
  {
    className: `${SERVER_PACKAGE}.quorum.Leader`,
    method: 'commit',
    signature: '(J)V',
    at: 'begin',
    reads: long,
    fact: (value) => ({ type: 'committed', zxid: value }),
  },
  {
    className: `${SERVER_PACKAGE}.quorum.Leader`,
    method: 'startZkServer',
    at: 'begin',
    gate: 'established',
    fact: () => ({ type: 'established' }),
  },
  // These breakpoints report nothing. They suspend a new thread whose stall began before the thread existed.
  { className: `${SERVER_PACKAGE}.SyncRequestProcessor`, method: 'run', at: 'begin' },
  { className: `${SERVER_PACKAGE}.quorum.FollowerRequestProcessor`, method: 'run', at: 'begin' },
  { className: `${SERVER_PACKAGE}.quorum.CommitProcessor`, method: 'run', at: 'begin' },
  { className: `${SERVER_PACKAGE}.PrepRequestProcessor`, method: 'run', at: 'begin' },
];

/**
 * Additional breakpoints for lockstep. They hold a thread back before it changes the disk, or before it acts on a
 * wall-clock timer.
 */
export const LOCKSTEP_BREAKPOINTS: readonly FactBreakpoint[] = [
  { className: `${SERVER_PACKAGE}.quorum.FastLeaderElection`, method: 'lookForLeader', at: 'poll', gate: 'vote' },
  {
    className: `${SERVER_PACKAGE}.quorum.QuorumCnxManager`,
    method: 'startConnection',
    at: 'begin',
    reads: { slot: 2, field: { className: 'java.lang.Long', name: 'value' } },
    hasConnected: true,
  },
  {
    className: `${SERVER_PACKAGE}.quorum.QuorumPeer`,
    method: 'setAcceptedEpoch',
    at: 'begin',
    reads: long,
    gate: 'accepted-epoch',
  },
  {
    className: `${SERVER_PACKAGE}.quorum.QuorumPeer`,
    method: 'setCurrentEpoch',
    at: 'begin',
    reads: long,
    gate: 'current-epoch',
  },
  { className: `${SERVER_PACKAGE}.ZKDatabase`, method: 'append', at: 'begin', reads: requestZxid, gate: 'logged' },
  { className: `${SERVER_PACKAGE}.ExpiryQueue`, method: 'poll', at: 'begin', gate: 'session-check' },
  {
    className: `${SERVER_PACKAGE}.ZooKeeperServer`,
    method: 'expire',
    signature: '(Lorg/apache/zookeeper/server/SessionTracker$Session;)V',
    at: 'begin',
    gate: 'session-expired',
  },
  {
    className: `${SERVER_PACKAGE}.NIOServerCnxnFactory$ConnectionExpirerThread`,
    method: 'run',
    at: 'begin',
    gate: 'connection-expiry',
  },
  { className: `${SERVER_PACKAGE}.ContainerManager`, method: 'checkContainers', at: 'begin', gate: 'containers' },
];

/** Chooses the random number that decides when SyncRequestProcessor rolls its log and takes a snapshot. */
export function logRollBreakpoint(value: () => number | null): FactBreakpoint {
  return {
    className: `${SERVER_PACKAGE}.SyncRequestProcessor`,
    method: 'shouldSnapshot',
    at: 'begin',
    sets: { field: 'randRoll', value },
  };
}
