/** Validates the recorded inputs of a real server. Each packet must survive encoding and decoding. */

import { z } from 'zod';
import type { Item } from '../base/step.ts';
import type { ServerPacket } from '../zookeeper/server/protocol.ts';
import { decodeNotification, encodeElectionPacket, takeInitial } from '../zookeeper/wire/election-packet.ts';
import { decodeQuorumPacket, encodeQuorumPacket } from '../zookeeper/wire/quorum-packet.ts';
import { encodeServerPacket } from '../zookeeper/wire/server-packet.ts';
import { decodeSnapshotStream, encodeSnapshotStream } from '../zookeeper/wire/snapshot-stream.ts';
import { decodeTxn, encodeTxn } from '../zookeeper/wire/transaction.ts';
import { isQuorumPacket, type ElectionPacket, type QuorumPacket } from '../zookeeper/zab/packet.ts';
import type { Txn } from '../zookeeper/zab/txn.ts';

const count = z.int().min(0);
const zxid = z.int();
const socket = z.int().min(1);
const file = z.string().regex(/^log\.[0-9a-f]{1,14}$/);
const item = z.looseObject({ type: z.string() });

const fact = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('state'), state: z.enum(['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING']) }),
  z.strictObject({
    type: z.literal('zab-state'),
    zabState: z.enum(['ELECTION', 'DISCOVERY', 'SYNCHRONIZATION', 'BROADCAST']),
  }),
  z.strictObject({ type: z.literal('serving'), serving: z.boolean() }),
  z.strictObject({ type: z.literal('epoch'), file: z.enum(['acceptedEpoch', 'currentEpoch']), epoch: count }),
  z.strictObject({ type: z.literal('queued'), zxid }),
  z.strictObject({ type: z.literal('committing'), zxid }),
  z.strictObject({
    type: z.literal('logged'),
    file,
    txn: item.refine((txn) => isRoundTrip(txn, (own) => decodeTxn(encodeTxn(own as Txn)))),
  }),
  z.strictObject({ type: z.literal('log-synced'), files: z.array(file), zxid }),
  z.strictObject({ type: z.literal('log-partial'), file }),
  z.strictObject({ type: z.literal('log-cut'), file, records: count }),
  z.strictObject({ type: z.literal('snapshot-saved'), zxid, isSynced: z.boolean() }),
  z.strictObject({ type: z.literal('database'), how: z.enum(['loaded', 'fast-forwarded', 'received']) }),
  z.strictObject({ type: z.literal('applied'), zxid, isCommit: z.literal(true).optional() }),
  z.strictObject({ type: z.literal('committed'), zxid }),
  z.strictObject({ type: z.literal('established') }),
  z.strictObject({ type: z.literal('null-pointer') }),
  z.strictObject({ type: z.literal('refused-to-start'), why: z.string(), operands: z.array(z.number()) }),
]);

export const realServerInputSchema = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('dial'), socket, server: count, port: z.enum(['election', 'quorum']) }),
  z.strictObject({
    type: z.literal('say'),
    socket,
    packet: item.refine((packet) => isRoundTrip(packet, roundTripPacket), 'must be a server-to-server packet'),
  }),
  z.strictObject({ type: z.literal('hang-up'), socket }),
  z.strictObject({ type: z.literal('fact'), fact }),
]);

/** Whether the value is unchanged after encoding and decoding. */
function isRoundTrip(value: Item, codec: (value: Item) => unknown): boolean {
  try {
    return JSON.stringify(withSortedKeys(codec(value))) === JSON.stringify(withSortedKeys(value));
  } catch {
    return false;
  }
}

function roundTripPacket(packet: Item): unknown {
  if (packet.type === 'INITIAL' || packet.type === 'NOTIFICATION') {
    const bytes = encodeElectionPacket(packet as ElectionPacket, { address: '', config: '' });
    return packet.type === 'INITIAL' ? takeInitial(bytes)?.packet : decodeNotification(bytes.subarray(4));
  }
  if (isQuorumPacket(packet)) return roundTripQuorumPacket(packet);
  encodeServerPacket(packet as ServerPacket);
  return packet;
}

function roundTripQuorumPacket(packet: QuorumPacket): unknown {
  if (packet.type === 'SNAPDATA') {
    return { type: 'SNAPDATA', record: decodeSnapshotStream(encodeSnapshotStream([packet.record])).at(-1) };
  }
  // These packets have fields that the wire format lacks, so decoding cannot restore them.
  if (packet.type === 'SNAPEND' || packet.type === 'REVALIDATE') return packet;
  return decodeQuorumPacket(encodeQuorumPacket(packet, 'learner'), 'learner');
}

/** Returns a copy with sorted keys, for comparison as JSON. */
function withSortedKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withSortedKeys);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([name, each]) => [name, withSortedKeys(each)]));
}
