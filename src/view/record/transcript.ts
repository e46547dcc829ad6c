/**
 * Records the packets and notes from which sequence charts are drawn, in event order. Sorting them into exchanges waits
 * until someone looks.
 */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import type { Item } from '../../base/step.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isServer, serverContextOf } from '../../ensemble/views.ts';
import { linkOf, otherSide, sideAt } from '../../kernel/link-index.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';
import type { ClientPacket, ServerPacket } from '../../zookeeper/server/protocol.ts';
import { isQuorumPacket, type Notification, type QuorumPacket } from '../../zookeeper/zab/packet.ts';
import { isTxn } from '../../zookeeper/zab/txn-log.ts';
import { packetReadByEvent } from '../space-time/arrows.ts';
import { countUpToEvent, entriesUpTo } from './binary-search.ts';

export type Packet = QuorumPacket | Notification | ClientPacket | ServerPacket;

export interface Message {
  readonly event: number;
  readonly at: number;
  readonly from: number;
  readonly to: number;
  readonly link: number;
  readonly packet: Packet;
  /** The event that read it; 0 while it's unread. */
  received: number;
  receivedAt: number;
  /** Why its first transmission didn't get through; null if it did. */
  mishap: 'loss' | 'cut' | 'rule' | 'reset' | null;
}

/**
 * A server notes `log-synced` only when its thread runs again, and a crash can come first. `log-on-disk` is the disk's
 * own event.
 */
export type TranscriptNote = EventNote | { readonly type: 'log-on-disk'; readonly zxid: Zxid };

export interface NotedEvent<Type = TranscriptNote['type']> {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  readonly note: Extract<TranscriptNote, { readonly type: Type }>;
}

export type Transcript = (Message | NotedEvent)[];

const OTHER_PACKETS: ReadonlySet<string> = new Set<Packet['type']>([
  'NOTIFICATION',
  'CONNECT',
  'CONNECTED',
  'OP',
  'REPLY',
  'EVENT',
]);

const NOTES = new Set<EventNote['type']>([
  'left-role',
  'node-down',
  'election-started',
  'notification-timeout',
  'quorum-agrees',
  'elected',
  'connect-refused',
  'accepted-epoch',
  'epoch-acked',
  'follower-ahead',
  'sync-plan',
  'truncated',
  'snapshot-done',
  'current-epoch',
  'newleader-acked',
  'established',
  'serving',
  'broadcast',
  'logged',
  'log-synced',
  'committed',
  'delivered',
  'watch-fired',
  'session-expired',
  'local-session',
  'client-state',
]);

/** Records the latest event. */
export function recordTranscript(transcript: Transcript, ensemble: Ensemble): void {
  const { world } = ensemble;
  const { record } = world;
  const { id: event, at, node, effect } = record;

  const read = packetReadByEvent(record) === null ? undefined : messageSentBy(transcript, record.cause);
  if (read?.received === 0 && read.to === node) {
    read.received = event;
    read.receivedAt = at;
  }

  let mishap: Message['mishap'] = null;
  for (const note of notesOf(record)) {
    if (NOTES.has(note.type)) transcript.push({ event, at, node, note });
    else if (note.type === 'packet-dropped') mishap = note.why;
  }

  const zxid = findSyncedZxid(ensemble);
  if (zxid !== undefined) transcript.push({ event, at, node, note: { type: 'log-on-disk', zxid } });

  if (effect?.type !== 'send' || !isCharted(effect.packet)) return;
  const to = findPeer(transcript, world, effect.link, node);
  if (to === undefined) return;

  transcript.push({
    event,
    at,
    from: node,
    to,
    link: effect.link,
    packet: effect.packet,
    received: 0,
    receivedAt: 0,
    mishap,
  });
}

/** Returns the last transaction that's safe in the files whose fsync the latest event has completed. */
function findSyncedZxid(ensemble: Ensemble): Zxid | undefined {
  const { world } = ensemble;
  const { node, thread, effect } = world.record;
  if (effect?.type !== 'fsync' || thread !== -1 || !isServer(ensemble, node)) return undefined;

  const { files } = peek(world.parts, nodeOf(world, node).disk);
  const lastRecords = effect.files.flatMap((file) => {
    const ref = files.get(file);
    const synced = ref === undefined ? 0 : peek(world.parts, ref).synced;
    return synced === 0 ? [] : (serverContextOf(ensemble, node).disk.record(file, synced - 1) ?? []);
  });

  return lastRecords.findLast(isTxn)?.zxid;
}

/**
 * A thread can still write to a connection that's gone. Its packet is lost, and only an earlier message says whom it
 * was for.
 */
function findPeer(transcript: Transcript, world: World, id: number, node: number): number | undefined {
  const link = linkOf(world, id);
  const side = link === null ? -1 : sideAt(link, node);
  if (link !== null && side !== -1) return link.ends[otherSide(side)].node;

  const earlier = transcript.findLast((each): each is Message => 'packet' in each && each.link === id);
  return earlier?.from === node ? earlier.to : earlier?.from;
}

/** A server's ping matters only if it keeps a session alive. */
function isCharted(packet: Item): packet is Packet {
  return isQuorumPacket(packet) ? packet.type !== 'PING' || packet.touches.length > 0 : OTHER_PACKETS.has(packet.type);
}

export function messageSentBy(transcript: Transcript, event: number): Message | undefined {
  const last = transcript[countUpToEvent(transcript, event) - 1];
  return last?.event === event && 'packet' in last ? last : undefined;
}

/** Returns the past of a new branch, which gets its own copy of each unread message. */
export function transcriptUpTo(transcript: Transcript, id: number): Transcript {
  return entriesUpTo(transcript, id).map((each) =>
    'packet' in each && !isRead(each, id) ? { ...each, received: 0, receivedAt: 0 } : each,
  );
}

export function isRead({ received }: Message, id: number): boolean {
  return received > 0 && received <= id;
}
