/**
 * Tells the messages of the steps from background traffic, and records how far each followed write has come. A message
 * is classified once, in the event that sends it.
 */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import type { Item, LinkId } from '../../base/step.ts';
import { counterOf, type Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findServer, serverAt, serverView } from '../../ensemble/views.ts';
import { linkOf } from '../../kernel/link-index.ts';
import { isServerPacket } from '../../zookeeper/client/read-thread.ts';
import { requestOf } from '../../zookeeper/server/processors/request.ts';
import { isClientPacket } from '../../zookeeper/server/protocol.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import { isQuorumPacket } from '../../zookeeper/zab/packet.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import { hasPrograms } from '../application/history.ts';
import { identifyMessage } from '../application/story/remote-acts.ts';
import { countUpToEvent, entriesUpTo } from '../record/binary-search.ts';
import { messageCategory } from '../stage/messages.ts';
import type { MessageView } from '../stage/network.ts';
import type { StepHistory, StepSequence } from './steps.ts';
import { findWatchSetter } from './watch-steps.ts';

/** A request with steps, as the servers know it. A recipe makes several. */
export interface FollowedCall {
  /** The event in which the client sent it. */
  readonly event: number;
  readonly sequence: StepSequence;
  readonly session: string;
  readonly xid: number;
  /** A packet doesn't name its session, and each session uses the same xids. */
  readonly link: LinkId;
  readonly server: number;
}

/**
 * A sync that a learner has sent to its leader. The leader's SYNC doesn't say which one it answers, but each link keeps
 * their order.
 */
interface ForwardedSync {
  readonly event: number;
  readonly link: LinkId;
  /** Undefined for background traffic. */
  readonly call: FollowedCall | undefined;
  /** The event that sent its SYNC; Infinity until then. */
  answer: number;
}

/** The transaction of a followed call, or of an expiry. */
export interface FollowedWrite {
  /** The event in which `leader` proposed it. */
  readonly event: number;
  readonly sequence: StepSequence;
  readonly txn: Txn;
  readonly leader: number;
  /** Whether it needs a quorum of two configurations. */
  readonly isJoint: boolean;
}

/**
 * The leader's own ack is never `sent`. One that's `ignored` arrived, but didn't count, usually because the write was
 * already committed.
 */
export interface AckRecord {
  readonly event: number;
  readonly zxid: Zxid;
  readonly node: number;
  readonly state: 'sent' | 'counted' | 'ignored';
}

export interface FollowedHistory {
  readonly calls: FollowedCall[];
  /** The same, by session and xid, by link and xid, and by sequence. */
  readonly callIndex: Map<string | StepSequence, FollowedCall>;
  readonly writes: FollowedWrite[];
  readonly acks: AckRecord[];
  readonly forwardedSyncs: ForwardedSync[];
  /** Those without a SYNC yet, by link. */
  readonly openSyncs: Map<LinkId, ForwardedSync[]>;
  /** The events that sent a message of a request, a watch, an expiry, or a learner's synchronization. */
  readonly sends: { readonly event: number }[];
  /** Each new leader, with the end of the history that it established. */
  readonly leaders: {
    readonly event: number;
    readonly at: number;
    readonly node: number;
    readonly epoch: number;
    readonly history: Zxid;
  }[];
}

/**
 * A packet of the steps that the latest event sent. For a notification, `sequence` is that of the request that set the
 * watch.
 */
export interface FollowedSend {
  readonly packet: Item;
  readonly to: number;
  readonly sequence: StepSequence;
}

/**
 * A message that belongs to an older write or step than this counts as background traffic, which limits the work per
 * packet.
 */
const RECENT_MAX = 64;

export function makeFollowedHistory(): FollowedHistory {
  return {
    calls: [],
    callIndex: new Map(),
    writes: [],
    acks: [],
    forwardedSyncs: [],
    openSyncs: new Map(),
    sends: [],
    leaders: [],
  };
}

export function followedHistoryUpTo(
  { calls, writes, acks, forwardedSyncs, sends, leaders }: FollowedHistory,
  id: number,
): FollowedHistory {
  const past = {
    ...makeFollowedHistory(),
    writes: entriesUpTo(writes, id),
    acks: entriesUpTo(acks, id),
    sends: entriesUpTo(sends, id),
    leaders: entriesUpTo(leaders, id),
  };
  for (const call of entriesUpTo(calls, id)) addCall(past, call);
  for (const sync of entriesUpTo(forwardedSyncs, id)) {
    addSync(past, sync.answer <= id ? sync : { ...sync, answer: Infinity });
  }
  return past;
}

function addSync({ forwardedSyncs, openSyncs }: FollowedHistory, sync: ForwardedSync): void {
  forwardedSyncs.push(sync);
  if (sync.answer !== Infinity) return;

  const open = openSyncs.get(sync.link) ?? [];
  open.push(sync);
  openSyncs.set(sync.link, open);
}

function addCall({ calls, callIndex }: FollowedHistory, call: FollowedCall): void {
  calls.push(call);
  callIndex.set(`${call.session} ${call.xid}`, call).set(call.sequence, call);
  callIndex.set(`link ${call.link} ${call.xid}`, call);
}

/**
 * Whether the message belongs to the steps. Those of an election and a synchronization always do, apart from a
 * connection's handshake.
 */
export function isFollowedMessage(
  { sends }: FollowedHistory,
  { packet, cause }: Pick<MessageView, 'packet' | 'cause'>,
): boolean {
  const family = messageCategory(packet);
  if (family === 'election' || family === 'discovery' || family === 'sync') return packet.type !== 'INITIAL';
  return sends[countUpToEvent(sends, cause) - 1]?.event === cause;
}

/** The acks of a followed write up to event `id`. */
export function ackRecordsOf({ writes, acks }: FollowedHistory, zxid: Zxid, id: number): AckRecord[] {
  const since = writes.findLast(({ event, txn }) => event <= id && txn.zxid === zxid)?.event ?? id;
  return acks.slice(countUpToEvent(acks, since), countUpToEvent(acks, id)).filter((ack) => ack.zxid === zxid);
}

/** Records the latest event. Returns the packet that it sent, if that belongs to a sequence of steps. */
export function recordFollowed(history: StepHistory, ensemble: Ensemble): FollowedSend | null {
  const { record } = ensemble.world;
  for (const note of notesOf(record)) recordNote(history, ensemble, note);
  if (record.effect?.type !== 'send' || messageCategory(record.effect.packet) === 'ping') return null;

  const { packet, link } = record.effect;
  // A thread may still write to a connection that's gone.
  const to = linkOf(ensemble.world, link)?.ends.find(({ node }) => node !== record.node)?.node ?? -1;
  const owner = findOwner(history, ensemble, packet, link, to);
  const isPrograms = identifyMessage(packet) !== null && hasPrograms(ensemble);
  if (owner !== undefined || isPrograms || isJoining(history, ensemble, packet, to)) {
    history.followed.sends.push({ event: record.id });
  }

  if (owner === undefined) return null;
  if (packet.type === 'ACK' && packet.zxid !== undefined) {
    history.followed.acks.push({ event: record.id, zxid: packet.zxid, node: record.node, state: 'sent' });
  }

  return { packet, to, sequence: owner.sequence };
}

function findRecent<T>(list: readonly T[], isWanted: (entry: T) => boolean): T | undefined {
  for (let i = list.length - 1; i >= Math.max(0, list.length - RECENT_MAX); i--) {
    const entry = list[i];
    if (entry !== undefined && isWanted(entry)) return entry;
  }
  return undefined;
}

const findCall = ({ callIndex }: FollowedHistory, sessionOrLink: string, xid: number): FollowedCall | undefined =>
  callIndex.size === 0 ? undefined : callIndex.get(`${sessionOrLink} ${xid}`);

const findWrite = ({ writes }: FollowedHistory, zxid: Zxid | undefined): FollowedWrite | undefined =>
  findRecent(writes, ({ txn }) => txn.zxid === zxid);

function recordNote(history: StepHistory, ensemble: Ensemble, note: EventNote): void {
  const { followed } = history;
  const { id: event, at, node } = ensemble.world.record;
  // A standalone server takes over from itself when it restarts.
  const isStandalone = ensemble.servers.length === 1;
  if (note.type === 'established') {
    followed.leaders.push({ event, at, node, epoch: note.epoch, history: note.history });
  } else if (isStandalone && note.type === 'serving' && note.serving) {
    followed.leaders.push({ event, at, node, epoch: 0, history: serverView(ensemble, node).lastProcessedZxid });
  } else if (note.type === 'broadcast') {
    const { txn } = note;
    const sequence = findCall(followed, txn.session, txn.cxid)?.sequence ?? findExpiry(history, txn);
    if (sequence === undefined) return;

    const proposal = peek(ensemble.world.parts, serverAt(ensemble, node).refs.leader).outstandingProposals.at(-1);
    followed.writes.push({ event, sequence, txn, leader: node, isJoint: proposal?.joint !== null });
  } else if (
    (note.type === 'ack-counted' || note.type === 'ack-ignored') &&
    findWrite(followed, note.zxid)?.leader === node
  ) {
    const sender = ensemble.servers.findLast(({ sid }) => sid === note.sid);
    const state = note.type === 'ack-counted' && note.have.includes(note.sid) ? 'counted' : 'ignored';
    if (sender !== undefined) followed.acks.push({ event, zxid: note.zxid, node: sender.node, state });
  }
}

function findExpiry({ steps }: StepHistory, txn: Txn): StepSequence | undefined {
  if (bodyOf(txn).type !== 'closeSession') return undefined;
  return findRecent(steps, ({ sequence }) => sequence.topic === 'expiry' && sequence.session === txn.session)?.sequence;
}

/** Finds the call, the write, or the watch that a packet is about. A client's packet starts a call. */
function findOwner(
  history: StepHistory,
  ensemble: Ensemble,
  packet: Item,
  link: LinkId,
  to: number,
): { readonly sequence: StepSequence } | undefined {
  const { followed, steps } = history;
  const { id: event } = ensemble.world.record;
  if (isClientPacket(packet)) {
    return packet.type === 'OP' ? recordCall(history, ensemble, packet.xid, link, to) : undefined;
  }

  if (isServerPacket(packet)) {
    if (packet.type === 'EVENT') return findWatchSetter(steps, to, packet);
    return packet.type === 'REPLY' ? findCall(followed, `link ${link}`, packet.xid) : undefined;
  }

  if (!isQuorumPacket(packet)) return undefined;
  if (packet.type === 'REQUEST') {
    const call = findCall(followed, packet.request.session, packet.request.cxid);
    if (requestOf(packet.request).operation.op === 'sync') addSync(followed, { event, link, call, answer: Infinity });
    return call;
  }

  if (packet.type !== 'SYNC') {
    return messageCategory(packet) === 'broadcast' ? findWrite(followed, packet.zxid) : undefined;
  }

  const sync = followed.openSyncs.get(link)?.shift();
  if (sync !== undefined) sync.answer = event;
  return sync?.call;
}

function recordCall(
  { followed, openRequests }: StepHistory,
  { world, clients }: Ensemble,
  xid: number,
  link: LinkId,
  server: number,
): FollowedCall | undefined {
  const { id: event, node } = world.record;
  const handle = openRequests.size === 0 ? undefined : clients.find((each) => each.node === node);
  if (handle === undefined) return undefined;

  const { pending, session } = peek(world.parts, handle.client);
  const sent = pending.items.findLast((each) => each?.xid === xid);
  const sequence = [...openRequests.values()].find(
    (step) => step.sequence.node === node && step.sequence.call === sent?.call,
  )?.sequence;
  if (sent === undefined || sequence === undefined) return undefined;

  const call = { event, sequence, session, xid, link, server };
  addCall(followed, call);
  return call;
}

/** Whether the packet brings a learner up to date, or connects a client to a server that can serve it. */
function isJoining({ syncs }: StepHistory, ensemble: Ensemble, packet: Item, to: number): boolean {
  const { id, node: sender } = ensemble.world.record;
  if (packet.type === 'CONNECTED') return true;

  if (packet.type === 'ACK') {
    return counterOf(packet.zxid ?? 0) === 0 && syncs.findLast(({ node }) => node === sender)?.end?.event === id;
  }

  if (packet.type === 'CONNECT') return isServing(ensemble, to);
  return packet.type === 'PROPOSAL' && !isServing(ensemble, to);
}

function isServing(ensemble: Ensemble, node: number): boolean {
  const server = findServer(ensemble, node);
  return server !== undefined && peek(ensemble.world.parts, server.refs.peer).serving;
}
