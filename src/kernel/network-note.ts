/** Notes about dropped packets, retransmissions, and resets. Only traced runs have them, and they never affect the run. */
import type { Item } from '../base/step.ts';
import { endpointAt, otherSide } from './link-index.ts';
import type { LinkPart, ResetReason, Side } from './network-state.ts';
import type { World } from './world.ts';

/** `sender` and `receiver` are endpoints, `packet` is the packet's type, and `zxid` is -1 for a packet without one. */
interface AboutPacket {
  readonly sender: number;
  readonly receiver: number;
  readonly port: string;
  readonly packet: string;
  readonly zxid: number;
}

export type NetworkNote =
  /**
   * Noted by the event that sends the packet. Retransmissions aren't events, so `retriesAt` lists their virtual times in advance. Under Linux's TCP,
   * later packets can still move them. It's empty unless `why` is 'loss'. `arrives` tells whether the last of them gets through.
   */
  | (AboutPacket & {
      readonly type: 'packet-dropped';
      readonly why: 'loss' | 'cut' | 'rule' | 'reset';
      readonly retriesAt: readonly number[];
      readonly arrives: boolean;
      /** The number of the message rule that dropped it. */
      readonly rule?: number;
    })
  /** Recorded when the packet is read. `drops` counts its randomly lost transmissions, and is 0 if only a network cut delayed it. */
  | (AboutPacket & { readonly type: 'packet-retransmitted'; readonly drops: number; readonly afterUs: number })
  /** Noted by the event that reads the reset. `other` is the node at the far end. */
  | { readonly type: 'connection-reset'; readonly other: number; readonly port: string; readonly why: ResetReason };

export function aboutPacket(link: Readonly<LinkPart>, side: Side, { type, zxid = -1 }: Item): AboutPacket {
  return { sender: endpointAt(link, side), receiver: endpointAt(link, otherSide(side)), port: link.port, packet: type, zxid };
}

export function noteNetwork({ record }: World, note: NetworkNote): void {
  record.notes.push(note);
}
