/**
 * Records the messages that a server sends and receives on its quorum port, and finds where two runs of a scenario
 * differ there.
 */

import { isReceivedPacket, type Item } from '../base/step.ts';
import type { Zxid } from '../base/zxid.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { linkOf } from '../kernel/link-index.ts';
import { QUORUM_PORT } from '../zookeeper/zab/packet.ts';

export interface QuorumPortMessage {
  /** Id of the connection. */
  readonly link: number;
  /** Node at the other end of the connection. */
  readonly other: number;
  readonly isSent: boolean;
  readonly type: string;
  /** Zxid of the packet; -1 for none. */
  readonly zxid: Zxid;
  /** Virtual time in microseconds. */
  readonly at: number;
}

/** Packets left out of the comparison. Timers decide when pings are sent, and SNAP stands for the whole snapshot. */
const IGNORED_PACKETS: readonly string[] = ['PING', 'SNAPDATA', 'SNAPEND'];

/** Returns the message that the node sends or receives in the latest event; null for none. */
export function latestQuorumMessage({ world }: Ensemble, node: number): QuorumPortMessage | null {
  const { record } = world;
  if (record.node !== node) return null;

  const { effect, input } = record;
  if (effect?.type === 'send') return messageOn(world, node, effect.link, effect.packet, true);
  return input !== null && isReceivedPacket(input) ? messageOn(world, node, input.link, input.packet, false) : null;
}

function messageOn(
  world: Ensemble['world'],
  node: number,
  link: number,
  packet: Item,
  isSent: boolean,
): QuorumPortMessage | null {
  const known = linkOf(world, link);
  if (known === null || known.port !== QUORUM_PORT || IGNORED_PACKETS.includes(packet.type)) return null;
  const other = known.ends[0].node === node ? known.ends[1].node : known.ends[0].node;
  return { link, other, isSent, type: packet.type, zxid: packet.zxid ?? -1, at: world.now };
}

/** First difference on one connection. A side is null if its server sent nothing more there. */
export interface QuorumTrafficDifference {
  readonly model: QuorumPortMessage | null;
  readonly real: QuorumPortMessage | null;
  /** Number of equal messages sent before the difference on this connection. */
  readonly after: number;
}

/**
 * Returns the first message that the server sends differently in the two runs; null for none. Connections are compared
 * in the order of their first message. Received messages are ignored, because they may differ as a consequence. A
 * connection that merely ends early counts only if there is no other difference.
 */
export function findQuorumTrafficDifference(
  model: readonly QuorumPortMessage[],
  real: readonly QuorumPortMessage[],
): QuorumTrafficDifference | null {
  const ofModel = groupByConnection(model);
  const ofReal = groupByConnection(real);
  let silence: QuorumTrafficDifference | null = null;
  for (let i = 0; i < Math.min(ofModel.length, ofReal.length); i++) {
    const [said = [], wanted = []] = [ofReal[i], ofModel[i]];
    const after = wanted.findIndex((message, at) => !isSame(message, said[at]));
    const first = after === -1 ? Math.min(wanted.length, said.length) : after;
    if (first === wanted.length && first === said.length) continue;

    const difference = { model: wanted[first] ?? null, real: said[first] ?? null, after: first };
    if (difference.model !== null && difference.real !== null) return difference;

    silence ??= difference;
  }

  return silence;
}

function groupByConnection(messages: readonly QuorumPortMessage[]): QuorumPortMessage[][] {
  const byLink = new Map<number, QuorumPortMessage[]>();
  for (const message of messages) {
    const known = byLink.get(message.link) ?? [];
    if (message.isSent) known.push(message);
    byLink.set(message.link, known);
  }
  return [...byLink.values()];
}

function isSame(a: QuorumPortMessage, b: QuorumPortMessage | undefined): boolean {
  return b !== undefined && a.type === b.type && a.zxid === b.zxid;
}
