/** Names of all packets that a selector or condition can refer to. Omitting one is a compile error. */

import type { ClientPacket, ServerPacket } from '../zookeeper/server/protocol.ts';
import type { ElectionPacket, QuorumPacket } from '../zookeeper/zab/packet.ts';

const PACKETS: Readonly<
  Record<QuorumPacket['type'] | ElectionPacket['type'] | ClientPacket['type'] | ServerPacket['type'], true>
> = {
  REQUEST: true,
  PROPOSAL: true,
  ACK: true,
  COMMIT: true,
  PING: true,
  REVALIDATE: true,
  SYNC: true,
  INFORM: true,
  COMMITANDACTIVATE: true,
  INFORMANDACTIVATE: true,
  NEWLEADER: true,
  FOLLOWERINFO: true,
  OBSERVERINFO: true,
  UPTODATE: true,
  DIFF: true,
  TRUNC: true,
  SNAP: true,
  SNAPDATA: true,
  SNAPEND: true,
  LEADERINFO: true,
  ACKEPOCH: true,
  NOTIFICATION: true,
  INITIAL: true,
  CONNECT: true,
  OP: true,
  CONNECTED: true,
  REPLY: true,
  EVENT: true,
  'FOUR-LETTER-WORD': true,
  TLS: true,
  'BAD-FRAME': true,
  TEXT: true,
};

export const PACKET_NAMES: readonly string[] = Object.keys(PACKETS);

/** The packets that scripts usually name, in the words that people use for them. */
const MEANINGS: Readonly<Partial<Record<keyof typeof PACKETS, string>>> = {
  NOTIFICATION: 'a vote in an election',
  PING: 'a heartbeat between servers',
  REQUEST: 'a write or sync that a follower forwards',
  PROPOSAL: 'a write that the leader proposes',
  ACK: 'an acknowledgment from a follower',
  OP: 'a read, write, or heartbeat from a client',
  REPLY: 'a response to a client',
  EVENT: 'a watch notification',
  SNAP: 'a snapshot',
};

/** Adds what the packet is for, as in `EVENT (a watch notification)`, if it's a common one. */
export function explainPacketName(name: string): string {
  const meaning = Object.entries(MEANINGS).find(([each]) => each === name)?.[1];
  return meaning === undefined ? name : `${name} (${meaning})`;
}

/** Returns the packets whose names and meanings have the most of these words, as in `VOTE` or `watch_event`. */
export function findMeantPackets(text: string): string[] {
  // The first letters are the same in a word's other forms.
  const stems = (text.toLowerCase().match(/[a-z]{3,}/g) ?? []).map((word) => word.replace(/s$/, '').slice(0, 6));
  const countIn = (name: string): number =>
    stems.filter((stem) => new RegExp(`\\b${stem}`, 'i').test(explainPacketName(name))).length;

  const best = Math.max(1, ...PACKET_NAMES.map(countIn));
  return PACKET_NAMES.filter((name) => countIn(name) === best);
}
