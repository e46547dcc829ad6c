/**
 * Sorts the messages of requests and expiries. A request is followed by its session and xid, and from its proposal on
 * by its zxid.
 */

import { epochOf, type Zxid } from '../../base/zxid.ts';
import { watchSetBy } from '../live/watch-steps.ts';
import type { Message, NotedEvent } from '../record/transcript.ts';
import { makeExchange, type Exchange } from './exchange.ts';

export interface RequestSorter {
  readonly byZxid: Map<Zxid, Exchange>;
  /** What awaits a reply, a proposal, or a notification. The keys begin with a session. */
  readonly pending: Map<string, Exchange>;
  /** By link: its CONNECT, its session, and its forwarded syncs. */
  readonly connects: Map<number, Exchange>;
  readonly sessions: Map<number, string>;
  readonly syncs: Map<number, Exchange[]>;
  /** By node: the writes that it has logged but not fsynced. */
  readonly unsynced: Map<number, Zxid[]>;
  /** By node: the client's requests that have no reply yet. */
  readonly unanswered: Map<number, Set<Exchange>>;
  /** By session and path: the request that set the watch, and the exchanges whose notifications are about to be sent. */
  readonly watches: Map<string, Message>;
  readonly fired: Map<string, Exchange[]>;
}

/** Finds the exchange that caused an event. */
type CauseLookup = (event: number) => Exchange | undefined;

export function makeRequestSorter(): RequestSorter {
  return {
    byZxid: new Map(),
    pending: new Map(),
    connects: new Map(),
    sessions: new Map(),
    syncs: new Map(),
    unsynced: new Map(),
    unanswered: new Map(),
    watches: new Map(),
    fired: new Map(),
  };
}

/** Returns the note's exchanges. One fsync or one lost connection can concern many. */
export function sortRequestNote(
  sorter: RequestSorter,
  noted: NotedEvent,
  causeOf: CauseLookup,
): (Exchange | undefined)[] {
  const { byZxid, pending, unsynced, unanswered, fired } = sorter;
  const { event, node, note } = noted;

  switch (note.type) {
    case 'local-session':
      return note.what === 'expired' ? [makeExchange('expiry', noted, node)] : [];
    case 'session-expired': {
      const exchange = makeExchange('expiry', noted, node);
      pending.set(`${note.session} 0`, exchange);
      return [exchange];
    }
    case 'broadcast':
    case 'logged': {
      // A standalone server logs a write without proposing it.
      const { session, cxid } = note.txn;
      const known = note.type === 'logged' ? byZxid.get(note.zxid) : undefined;
      const request = known ?? pending.get(`${session} ${cxid}`) ?? findConnect(causeOf(event));
      const exchange = request ?? (note.type === 'broadcast' ? makeExchange('request', noted, node) : undefined);
      if (exchange !== undefined) byZxid.set(note.zxid, exchange);
      if (known === undefined && cxid === 0) pending.delete(`${session} 0`);
      if (note.type === 'logged') append(unsynced, node, note.zxid);
      return [exchange];
    }
    case 'log-synced': {
      const logged = unsynced.get(node) ?? [];
      unsynced.set(
        node,
        logged.filter((zxid) => zxid > note.zxid),
      );
      return logged
        .filter((zxid) => zxid <= note.zxid && epochOf(zxid) === epochOf(note.zxid))
        .map((zxid) => byZxid.get(zxid));
    }
    case 'log-on-disk':
      return unsynced.get(node)?.includes(note.zxid) === true ? [byZxid.get(note.zxid)] : [];
    case 'committed':
      return [byZxid.get(note.zxid)];
    case 'delivered':
      return note.via === 'commit' ? [byZxid.get(note.zxid)] : [];
    case 'watch-fired': {
      const exchange = pending.get(`${note.session} setWatches`) ?? byZxid.get(note.zxid) ?? causeOf(event);
      if (exchange !== undefined) append(fired, `${note.session} ${note.path}`, exchange);
      return [exchange];
    }
    case 'client-state':
    case 'node-down': {
      if (note.type === 'client-state' && note.state === 'CONNECTED') return [];
      const abandoned = [...(unanswered.get(node) ?? [])];
      unanswered.delete(node);
      unsynced.delete(node);
      return abandoned;
    }
    default:
      return [];
  }
}

export function sortRequestMessage(
  sorter: RequestSorter,
  message: Message,
  causeOf: CauseLookup,
): Exchange | undefined {
  const { byZxid, pending, syncs } = sorter;
  const { event, from, link, packet } = message;

  switch (packet.type) {
    case 'REQUEST': {
      const key = `${packet.request.session} ${packet.request.cxid}`;
      const exchange = pending.get(key) ?? findConnect(causeOf(event)) ?? makeExchange('request', message, from);
      const asked = exchange.messages[0]?.packet;
      pending.set(key, exchange);
      if (asked?.type === 'OP' && asked.operation.op === 'sync') append(syncs, link, exchange);
      return exchange;
    }
    case 'SYNC':
      return syncs.get(link)?.shift();
    case 'REVALIDATE':
      return findConnect(causeOf(event));
    case 'PROPOSAL':
    case 'COMMIT':
    case 'COMMITANDACTIVATE':
    case 'INFORM':
    case 'INFORMANDACTIVATE':
      return byZxid.get(packet.zxid);
    case 'ACK': {
      // A learner also acks the transactions of its DIFF, which were settled long ago.
      const exchange = byZxid.get(packet.zxid);
      return exchange?.messages.some((each) => each.link === link && each.packet.type === 'PROPOSAL') === true
        ? exchange
        : undefined;
    }
    default:
      return sortClientMessage(sorter, message);
  }
}

function sortClientMessage(sorter: RequestSorter, message: Message): Exchange | undefined {
  const { pending, connects, sessions, unanswered, watches, fired } = sorter;
  const { event, from, to, link, packet } = message;
  const session = sessions.get(link);

  switch (packet.type) {
    case 'CONNECT':
      connects.set(link, makeExchange('request', message, from));
      sessions.set(link, packet.session);
      return connects.get(link);
    case 'CONNECTED':
      sessions.set(link, packet.session);
      // The old connection took its unsent notifications with it.
      for (const key of fired.keys()) if (key.startsWith(packet.session)) fired.delete(key);
      return connects.get(link);
    case 'OP': {
      if (packet.operation.op === 'ping') return undefined;
      const exchange = makeExchange('request', message, from);
      const watch = watchSetBy({ operation: packet.operation, error: 'OK' });
      if (watch !== null) watches.set(`${session} ${watch.path}`, message);
      pending.set(`${session} ${packet.xid}`, exchange);
      if (packet.operation.op.startsWith('setWatches')) pending.set(`${session} setWatches`, exchange);
      unanswered.set(from, (unanswered.get(from) ?? new Set<Exchange>()).add(exchange));
      return exchange;
    }
    case 'REPLY': {
      const exchange = pending.get(`${session} ${packet.xid}`);
      pending.delete(`${session} ${packet.xid}`);
      if (pending.get(`${session} setWatches`) === exchange) pending.delete(`${session} setWatches`);
      if (exchange !== undefined) unanswered.get(to)?.delete(exchange);
      return exchange;
    }
    case 'EVENT': {
      const key = `${session} ${packet.path}`;
      const exchange = fired.get(key)?.shift();
      const setBy = watches.get(key);
      if (setBy !== undefined) exchange?.watches.push({ event, setBy });
      return exchange;
    }
    default:
      return undefined;
  }
}

/** A new session has no ID yet, so only causes link its CONNECT to its transaction. */
function findConnect(cause: Exchange | undefined): Exchange | undefined {
  return cause?.messages[0]?.packet.type === 'CONNECT' && cause.notes.length === 0 ? cause : undefined;
}

function append<Key, Value>(lists: Map<Key, Value[]>, key: Key, value: Value): void {
  const list = lists.get(key) ?? [];
  list.push(value);
  lists.set(key, list);
}
