/**
 * Records the event in which each server logged each transaction, and the transactions that its log lost. The history
 * grows with the run.
 */

import { notesOf } from '../../actions/note.ts';
import { firstIndexBeyond } from '../../base/binary-search.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isServer, logView } from '../../ensemble/views.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import { countUpToEvent } from './binary-search.ts';

/** Log history of one server. The entries of `events`, `txns` and `lostBy` correspond. */
interface ServerLogHistory {
  readonly events: number[];
  readonly txns: Txn[];
  /** Event that removed each transaction from the log; 0 while it is still there. */
  readonly lostBy: number[];
}

/** Transaction that a truncation or a power loss removed from a server's log. */
export interface LostTxn {
  readonly event: number;
  readonly node: number;
  readonly txn: Txn;
  readonly how: 'truncated' | 'lost';
}

export interface LogHistory {
  /** History of each server, indexed by node. */
  readonly servers: ServerLogHistory[];
  readonly losses: LostTxn[];
  /** Events in which a user or the script wiped a disk. */
  readonly wipes: number[];
  upTo: number;
}

export function makeLogHistory(): LogHistory {
  return { servers: [], losses: [], wipes: [], upTo: 0 };
}

/** Records the latest event. */
export function recordLogHistory(history: LogHistory, ensemble: Ensemble): void {
  const { record } = ensemble.world;
  if (record.id <= history.upTo) return;

  history.upTo = record.id;
  if (record.notes.length === 0) return;

  for (const note of notesOf(record)) {
    if (note.type === 'acted' && note.applied && note.action.type === 'wipe') history.wipes.push(record.id);
    if (record.node === -1) continue;
    if (note.type === 'logged') {
      const { events, txns, lostBy } = historyOf(history, record.node);
      events.push(record.id);
      txns.push(note.txn);
      lostBy.push(0);
    } else if (note.type === 'truncated') {
      recordLosses(history, record.node, record.id, 'truncated', (zxid) => zxid > note.zxid);
    } else if (note.type === 'node-down' && note.how === 'power-loss' && isServer(ensemble, record.node)) {
      const remaining = new Set(logView(ensemble, record.node).map(({ zxid }) => zxid));
      recordLosses(history, record.node, record.id, 'lost', (zxid) => !remaining.has(zxid));
    }
  }
}

function recordLosses(
  history: LogHistory,
  node: number,
  event: number,
  how: LostTxn['how'],
  isLost: (zxid: Zxid) => boolean,
): void {
  const { txns, lostBy } = historyOf(history, node);
  for (const [i, txn] of txns.entries()) {
    if (lostBy[i] !== 0 || !isLost(txn.zxid)) continue;
    lostBy[i] = event;
    history.losses.push({ event, node, txn, how });
  }
}

const emptyHistory = (): ServerLogHistory => ({ events: [], txns: [], lostBy: [] });

function historyOf({ servers }: LogHistory, node: number): ServerLogHistory {
  while (servers.length <= node) servers.push(emptyHistory());
  return servers[node] ?? emptyHistory();
}

export function logHistoryUpTo({ servers, losses: lost, wipes, upTo: last }: LogHistory, id: number): LogHistory {
  const cut = servers.map(({ events, txns, lostBy }) => {
    const count = countUpTo(events, id);
    return {
      events: events.slice(0, count),
      txns: txns.slice(0, count),
      lostBy: lostBy.slice(0, count).map((event) => (event > id ? 0 : event)),
    };
  });
  const until = { losses: lost.filter(({ event }) => event <= id), wipes: wipes.filter((event) => event <= id) };
  return { servers: cut, ...until, upTo: Math.min(id, last) };
}

function countUpTo(events: readonly number[], id: number): number {
  return firstIndexBeyond(events.length, (i) => (events[i] ?? Infinity) > id);
}

/** Returns the transaction that a server logged with this zxid; null for none. */
export function findLoggedTxn({ servers }: LogHistory, zxid: Zxid): Txn | null {
  for (const { txns } of servers) {
    const txn = txns.findLast((each) => each.zxid <= zxid);
    if (txn?.zxid === zxid) return txn;
  }
  return null;
}

/**
 * Returns the latest event up to `id` that appended the transaction to the server's log. Returns 0 if there is none,
 * for example if the log existed before the run.
 */
export function eventThatLogged({ servers }: LogHistory, node: number, zxid: Zxid, id: number): number {
  const one = servers[node];
  const count = one === undefined ? 0 : countUpTo(one.events, id);
  if (one === undefined || count === 0) return 0;
  return one.events[one.txns.findLastIndex((txn, i) => i < count && txn.zxid === zxid)] ?? 0;
}

/** Returns the losses between the latest wipe and event `id`. */
export function lossesSinceWipe({ losses, wipes }: LogHistory, id: number): readonly LostTxn[] {
  return losses.slice(countUpToEvent(losses, wipes.findLast((event) => event <= id) ?? 0), countUpToEvent(losses, id));
}

/** Returns all losses up to event `id`. After a wipe the result is empty, because no log is meant to survive one. */
export function lossesUpTo({ losses, wipes }: LogHistory, id: number): readonly LostTxn[] {
  return losses.length === 0 || wipes.some((event) => event <= id) ? [] : losses.filter(({ event }) => event <= id);
}
