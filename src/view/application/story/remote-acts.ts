/**
 * A process's acts that happen elsewhere: on a server, or in the network. A write counts when the first server applies
 * it, because the watch events that it causes can overtake its reply, and the reply may never arrive.
 */

import { notesOf } from '../../../actions/note.ts';
import { peek } from '../../../base/parts.ts';
import type { Item, LinkId } from '../../../base/step.ts';
import type { Ensemble } from '../../../ensemble/ensemble.ts';
import { clientRefAt, isSimulatedClient } from '../../../ensemble/memory.ts';
import { listTreeChanges } from '../../../ensemble/txn-view.ts';
import { linkOf } from '../../../kernel/link-index.ts';
import { nodeOf } from '../../../kernel/node-index.ts';
import type { CallPacket } from '../../../zookeeper/client/client-state.ts';
import { isServerPacket } from '../../../zookeeper/client/read-thread.ts';
import { hasPersistentWatch } from '../../../zookeeper/client/watch-manager.ts';
import { isClientPacket, isWrite, NO_SESSION } from '../../../zookeeper/server/protocol.ts';
import { parentPath } from '../../../zookeeper/server/tree/path.ts';
import { bodyOf } from '../../../zookeeper/server/tree/txn-body.ts';
import { isExpired } from '../../facts/session-ends.ts';
import type { EventLog } from '../../record/event-log.ts';
import { messageViews } from '../../stage/network.ts';
import type { Act, Activity, WrittenChange } from './acts.ts';
import { findRequest, findSentRequest } from './record.ts';
import { firstError, nameRequest, shortValue } from './replies.ts';

type Strike = Extract<Act, { readonly kind: 'strike' }>;

export function findExpiry({ expiries }: EventLog, ensemble: Ensemble): Activity | null {
  const { world } = ensemble;
  const expiry = expiries.at(-1);
  if (expiry?.event !== world.record.id || expiry.node === null) return null;

  const { node, session, deleted } = expiry;
  const isOld = ![session, NO_SESSION].includes(peek(world.parts, clientRefAt(world, node)).session);
  const isWatched = deleted.some((path) => isDeletionWatched(ensemble, path));
  return { node, acts: [{ kind: 'expiry', deleted, isOld, isWatched, place: null }] };
}

/** Records the transaction that the latest event applied, and returns its write if no other server has applied it yet. */
export function recordWrite({ live, sessionOwners, commits }: EventLog, ensemble: Ensemble): Activity | null {
  const { record } = ensemble.world;
  const note = notesOf(record).find((each) => each.type === 'delivered');
  if (note?.via !== 'commit') return null;

  const { txn } = note;
  const last = live.story.applied.at(-1);
  if (last !== undefined && txn.zxid <= last.zxid && last.event > (commits.rollbacks.at(-1)?.event ?? 0)) return null;

  live.story.applied.push({ event: record.id, zxid: txn.zxid });

  const node = sessionOwners.get(txn.session);
  // A request that the user typed has steps of its own.
  if (node === undefined || live.followed.callIndex.has(`${txn.session} ${txn.cxid}`)) return null;

  const [first, ...rest] = listTreeChanges(txn).map(({ kind, path, body }): WrittenChange => ({
    kind,
    path,
    value: body !== null && 'data' in body ? shortValue(body.data) : '',
    isEphemeral: body !== null && 'ephemeral' in body && body.ephemeral,
  }));
  if (first === undefined) return null;

  const place = findSentRequest(live.story, txn.session, txn.cxid)?.place ?? null;
  if (bodyOf(txn).type !== 'closeSession') return { node, acts: [{ kind: 'write', changes: [first, ...rest], place }] };

  return isExpired(ensemble.world, txn.session)
    ? null
    : { node, acts: [{ kind: 'closed', deleted: [first, ...rest].map(({ path }) => path), place }] };
}

/** Returns what a message rule did to the request, reply, or watch event that the latest event sent. */
export function findStrike(eventLog: EventLog, ensemble: Ensemble): Activity | null {
  const { world } = ensemble;
  const { effect } = world.record;
  if (effect?.type !== 'send') return null;

  const message = identifyMessage(effect.packet);
  const fate = message && findFate(eventLog, ensemble);
  if (message === null || fate === null) return null;

  const drop = notesOf(world.record).find((note) => note.type === 'packet-dropped');
  const ends =
    drop === undefined ? linkOf(world, effect.link)?.ends.map((end) => end.node) : [drop.sender, drop.receiver];
  const node = ends?.find((each) => isSimulatedClient(world, each));
  if (node === undefined) return null;

  if (message.leg === 'event') {
    return { node, acts: [{ kind: 'strike', ...message, ...fate, op: '', isApplied: false, place: null }] };
  }

  const sent = findPending(ensemble, node, effect.link, message.xid);
  if (sent === undefined) return null;

  const place = findRequest(eventLog.live.story, node, sent.call)?.place ?? null;
  const { packet } = effect;
  const reply = isServerPacket(packet) && packet.type === 'REPLY' ? packet : null;
  const isApplied = reply !== null && isWrite(sent.operation) && firstError(reply) === 'OK';
  const { op, path } = nameRequest(sent.operation);
  const created = isApplied && reply.result !== null && 'path' in reply.result ? reply.result.path : null;
  return { node, acts: [{ kind: 'strike', leg: message.leg, ...fate, op, path: created ?? path, isApplied, place }] };
}

/** Returns null for heartbeats, and for anything else that a program doesn't see. */
export function identifyMessage(
  packet: Item,
): { leg: 'event'; path: string } | { leg: 'request' | 'reply'; xid: number } | null {
  if (isClientPacket(packet)) {
    return packet.type === 'OP' && packet.xid > 0 ? { leg: 'request', xid: packet.xid } : null;
  }
  if (!isServerPacket(packet)) return null;
  if (packet.type === 'EVENT') return { leg: 'event', path: packet.path };
  return packet.type === 'REPLY' && packet.xid > 0 ? { leg: 'reply', xid: packet.xid } : null;
}

function findFate({ live }: EventLog, ensemble: Ensemble): Pick<Strike, 'fate' | 'delayUs'> | null {
  const { record } = ensemble.world;
  const rules = live.faults.actions.flatMap(({ action }) => (action.type === 'message-rule' ? action : []));
  if (rules.length === 0) return null;

  const drop = notesOf(record).find((note) => note.type === 'packet-dropped');
  if (drop !== undefined) return drop.why === 'rule' || drop.why === 'reset' ? { fate: 'lost', delayUs: 0 } : null;

  // Holding or delaying a packet leaves no note.
  const message = messageViews(ensemble).find(({ cause }) => cause === record.id);
  if (message?.held === 'rule') return { fate: 'held', delayUs: 0 };

  const delayUs = (message?.arriveAt ?? 0) - record.at;
  return rules.some((rule) => rule.action === 'delay' && rule.delayUs <= delayUs) ? { fate: 'delayed', delayUs } : null;
}

/** Whether some process that's still up, if only paused, has a watch that the deletion fires. */
function isDeletionWatched({ world, clients }: Ensemble, path: string): boolean {
  const parent = parentPath(path);
  return clients.some(({ node, client }) => {
    const { watches } = peek(world.parts, client);
    const isOnParent = watches.child.has(parent) || watches.persistent.has(parent);
    const isOnZnode = [watches.data, watches.exist, watches.child].some((table) => table.has(path));
    const isUp = peek(world.parts, nodeOf(world, node).part).power === 'up';
    return isUp && (isOnParent || isOnZnode || hasPersistentWatch(watches, 'NodeDeleted', path, false));
  });
}

/** A server may still answer on a link that the client has left, and a new session uses the same xids again. */
function findPending({ world }: Ensemble, node: number, link: LinkId, xid: number): CallPacket | undefined {
  const client = peek(world.parts, clientRefAt(world, node));
  return client.link === link ? client.pending.items.findLast((each) => each?.xid === xid) : undefined;
}
