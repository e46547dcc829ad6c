/** Packets between servers: QuorumPackets on the quorum port, notifications and handshakes on the election port. */

import type { Item } from '../../base/step.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { QuorumConfig } from './quorum-config.ts';
import type { OpaqueRequest, Txn } from './txn.ts';

/** Session that was active since the last PING (SESS-18). */
export interface Touch {
  readonly session: string;
  readonly timeoutMs: number;
}

/**
 * Request and response of a session's revalidation. `connection` is the client's connection at the learner. ZooKeeper's
 * real packet lacks it.
 */
export interface Revalidate {
  readonly type: 'REVALIDATE';
  readonly zxid: -1;
  readonly session: string;
  readonly timeoutMs: number;
  readonly connection: number;
  readonly valid: boolean;
}

/** First packet of a learner. It has a `configVersion` only if the membership may change. */
interface LearnerInfo<Type extends string> {
  readonly type: Type;
  readonly zxid: Zxid;
  readonly sid: number;
  readonly protocolVersion: number;
  readonly configVersion?: Zxid;
}

/** Packets on the quorum port. Their names and the meaning of `zxid` are those of ZooKeeper's Leader and Learner. */
export type QuorumPacket =
  | { readonly type: 'REQUEST'; readonly zxid: -1; readonly request: OpaqueRequest }
  | { readonly type: 'PROPOSAL'; readonly zxid: Zxid; readonly txn: Txn }
  | { readonly type: 'ACK'; readonly zxid: Zxid }
  | { readonly type: 'COMMIT'; readonly zxid: Zxid }
  | { readonly type: 'PING'; readonly zxid: Zxid; readonly touches: readonly Touch[] }
  | Revalidate
  | { readonly type: 'SYNC'; readonly zxid: 0 }
  | { readonly type: 'INFORM'; readonly zxid: Zxid; readonly txn: Txn }
  /** COMMIT and INFORM of a reconfiguration. `leader` is the server that leads from then on (RCFG-18, QP-09, QP-19). */
  | { readonly type: 'COMMITANDACTIVATE'; readonly zxid: Zxid; readonly leader: number }
  | { readonly type: 'INFORMANDACTIVATE'; readonly zxid: Zxid; readonly txn: Txn; readonly leader: number }
  /**
   * `config` is the leader's last-seen configuration, if the membership may change (SYNC-27). While it's uncommitted,
   * `inForce` is the active one.
   */
  | { readonly type: 'NEWLEADER'; readonly zxid: Zxid; readonly config?: QuorumConfig; readonly inForce?: QuorumConfig }
  | LearnerInfo<'FOLLOWERINFO'>
  | LearnerInfo<'OBSERVERINFO'>
  | { readonly type: 'UPTODATE'; readonly zxid: -1 }
  | { readonly type: 'DIFF'; readonly zxid: Zxid }
  | { readonly type: 'TRUNC'; readonly zxid: Zxid }
  | { readonly type: 'SNAP'; readonly zxid: Zxid }
  /**
   * One record of the serialized database that follows SNAP (SYNC-26). SNAPEND stands for the final signature
   * "BenWasHere".
   */
  | { readonly type: 'SNAPDATA'; readonly record: Item }
  | { readonly type: 'SNAPEND' }
  | { readonly type: 'LEADERINFO'; readonly zxid: Zxid; readonly protocolVersion: number }
  /** A `currentEpoch` of -1 means that the leader must not count this learner (DISC-17). */
  | { readonly type: 'ACKEPOCH'; readonly zxid: Zxid; readonly currentEpoch: number };

const QUORUM_PACKETS: ReadonlySet<string> = new Set<QuorumPacket['type']>([
  'REQUEST',
  'PROPOSAL',
  'ACK',
  'COMMIT',
  'PING',
  'REVALIDATE',
  'SYNC',
  'INFORM',
  'COMMITANDACTIVATE',
  'INFORMANDACTIVATE',
  'NEWLEADER',
  'FOLLOWERINFO',
  'OBSERVERINFO',
  'UPTODATE',
  'DIFF',
  'TRUNC',
  'SNAP',
  'SNAPDATA',
  'SNAPEND',
  'LEADERINFO',
  'ACKEPOCH',
]);

/** Checks the type of a packet. The kernel, which delivers it, knows no packet types. */
export function isQuorumPacket(packet: Item): packet is QuorumPacket {
  return QUORUM_PACKETS.has(packet.type);
}

export type ServerState = 'LOOKING' | 'FOLLOWING' | 'LEADING' | 'OBSERVING';

/**
 * Vote of one server, sent to another (ELEC-01). A server without a vote sends LONG_MIN_VALUE instead of an id
 * (ELEC-11).
 */
export interface Notification extends Item {
  readonly type: 'NOTIFICATION';
  readonly state: ServerState;
  readonly leader: number;
  readonly zxid: Zxid;
  readonly electionEpoch: number;
  readonly peerEpoch: number;
  /** The sender's configuration in force, if the membership may change. */
  readonly config?: QuorumConfig;
}

/** First packet on an election connection. The server that opened the connection sends it (CNX-19). */
export interface InitialMessage extends Item {
  readonly type: 'INITIAL';
  readonly sid: number;
}

export type ElectionPacket = Notification | InitialMessage;

/** Port names in `connect` and `listen` effects. */
export const ELECTION_PORT = 'election';
export const QUORUM_PORT = 'quorum';
