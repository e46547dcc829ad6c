/**
 * Defines the arrows of a space-time diagram. An arrow is a packet, drawn from the event that sent it to the event that
 * read it. The page and the reports share this definition.
 */

import { isReceivedPacket, type Item } from '../../base/step.ts';
import type { EventRecord } from '../../kernel/world.ts';
import { messageCategory, messageIcon, type MessageCategory, type MessageIcon } from '../stage/messages.ts';
import { describeItemOperation } from '../stage/network.ts';

/** Attributes that all arrows of one kind share. */
export interface ArrowKind {
  readonly family: MessageCategory;
  readonly sign: MessageIcon;
  /** Type of the packet, such as `PROPOSAL`, or the name of the client's operation. */
  readonly name: string;
}

export function arrowKindOf(packet: Item): ArrowKind {
  return {
    family: messageCategory(packet),
    sign: messageIcon(packet),
    name: describeItemOperation(packet)?.split(' ')[0] ?? packet.type,
  };
}

/** Returns the packet that an event read; null for none. The event's cause is the event that sent the packet. */
export function packetReadByEvent({ input }: Pick<EventRecord, 'input'>): Item | null {
  return isReceivedPacket(input) ? input.packet : null;
}

/** Whether the arrow is a ping. Pings are most of the traffic and explain little, so diagrams hide them by default. */
export function isHeartbeat({ family }: Pick<ArrowKind, 'family'>): boolean {
  return family === 'ping';
}
