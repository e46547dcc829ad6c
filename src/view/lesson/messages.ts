/**
 * The messages in flight in a lesson's diagram. Those with the same sender and receiver form one group, so that their
 * order is visible.
 */

import type { Item } from '../../base/step.ts';
import { counterOf, zxidText } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isServerPacket } from '../../zookeeper/client/read-thread.ts';
import { isClientPacket, PING_XID } from '../../zookeeper/server/protocol.ts';
import { isQuorumPacket } from '../../zookeeper/zab/packet.ts';
import { znodeChangesOf } from '../record/znode-changes.ts';
import { messageViews } from '../stage/network.ts';

export interface LessonMessage {
  readonly type: string;
  /** The zxid, candidate, operation, or path; '' for none. */
  readonly detail: string;
  /** The value that a proposal writes; '' for other messages. */
  readonly value: string;
}

export interface MessageGroup {
  readonly from: string;
  readonly to: string;
  /** In the order in which they'll arrive. */
  readonly messages: readonly LessonMessage[];
  /** Times of the first message, in virtual microseconds. `arriveAt` is null while it's blocked. */
  readonly sentAt: number;
  readonly arriveAt: number | null;
  /** Whether a `hold` line keeps the first message waiting. */
  readonly isHeld: boolean;
}

const GROUP_SIZE_MAX = 3;
/** Heartbeats, handshakes, and the pieces of a snapshot, which SNAP stands for. */
const HIDDEN_PACKET_TYPES: ReadonlySet<string> = new Set([
  'PING',
  'INITIAL',
  'SNAPDATA',
  'SNAPEND',
  'REVALIDATE',
  'UPTODATE',
]);

export function groupMessages(ensemble: Ensemble): MessageGroup[] {
  const { nodes } = ensemble.world;
  const convoys = new Map<string, MessageGroup>();
  for (const { from: sender, to: receiver, packet, sentAt, arriveAt, held } of messageViews(ensemble)) {
    const from = nodes[sender]?.name;
    const to = nodes[receiver]?.name;
    const message = messageOf(ensemble, packet, held === 'rule');
    if (from === undefined || to === undefined || message === null) continue;

    const key = `${from} ${to}`;
    const convoy = convoys.get(key) ?? { from, to, messages: [], sentAt, arriveAt, isHeld: held === 'rule' };
    if (convoy.messages.length < GROUP_SIZE_MAX) {
      convoys.set(key, { ...convoy, messages: [...convoy.messages, message] });
    }
  }
  return [...convoys.values()];
}

function messageOf(ensemble: Ensemble, packet: Item, isHeld: boolean): LessonMessage | null {
  if (HIDDEN_PACKET_TYPES.has(packet.type) || ('xid' in packet && packet.xid === PING_XID)) return null;
  // An ack with counter 0 ends a handshake, and would look like the ack for a write. A step that holds one is about it,
  // though.
  if (packet.type === 'ACK' && !isHeld && counterOf(packet.zxid ?? 0) === 0) return null;
  const value = isQuorumPacket(packet) && 'txn' in packet ? (znodeChangesOf(packet.txn)[0]?.text ?? '') : '';
  return { type: packet.type, detail: detailOf(ensemble, packet), value };
}

function detailOf({ servers }: Ensemble, packet: Item): string {
  if ('leader' in packet && packet.type === 'NOTIFICATION') {
    return servers.findLast(({ sid }) => sid === packet.leader)?.name ?? '';
  }

  if (isQuorumPacket(packet)) {
    return ['PROPOSAL', 'ACK', 'COMMIT', 'INFORM'].includes(packet.type) ? zxidText(packet.zxid ?? 0) : '';
  }

  if (isClientPacket(packet) && packet.type === 'OP') return packet.operation.op;
  if (isClientPacket(packet) && packet.type === 'CONNECT') {
    return packet.lastZxidSeen > 0 ? zxidText(packet.lastZxidSeen) : '';
  }

  return isServerPacket(packet) && packet.type === 'EVENT' ? packet.path : '';
}
