/** The servers whose trees are laid over each other, and the writes that are waiting to change them. */
import { epochOf, type Zxid } from '../../base/zxid.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { listTreeChanges } from '../../ensemble/txn-view.ts';
import { currentServers, serverView } from '../../ensemble/views.ts';
import { outstandingProposals } from '../logs/proposals.ts';
import { countUpToEvent, firstIndexBeyond } from '../record/binary-search.ts';
import { committedUpTo, isCommitted } from '../record/commits.ts';
import type { EventLog } from '../record/event-log.ts';
import { findLoggedTxn } from '../record/log-history.ts';
import { isUserNode } from '../record/znode-changes.ts';
import { findCurrentLeader } from '../stage/leader.ts';
import type { DataHolder } from './values.ts';
import { groupByIdenticalTree, type IdenticalTreeGroup } from './versions.ts';

/** A write that was proposed but isn't committed yet. `body` is null for a delete. */
export interface PendingWrite {
  readonly zxid: Zxid;
  readonly body: DataHolder | null;
}

export interface Overlay {
  readonly ensemble: Ensemble;
  readonly servers: readonly { readonly node: number; readonly name: string; readonly isUp: boolean }[];
  /** The running servers that were asked for, beginning with the leader. */
  readonly shown: readonly ServerHandle[];
  /** Name of the server that a single server's tree is compared with; otherwise ''. */
  readonly comparedWith: string;
  readonly copies: readonly IdenticalTreeGroup[];
  readonly pending: ReadonlyMap<string, readonly PendingWrite[]>;
  /** The latest committed deletion of each path, among those that a running server hasn't applied. */
  readonly deletions: ReadonlyMap<string, Zxid>;
  readonly isCommitted: (zxid: Zxid) => boolean;
}

/** `node` is the server whose tree is shown, or -1 for all servers. */
export function overlayTrees(ensemble: Ensemble, eventLog: EventLog, node: number): Overlay {
  const views = currentServers(ensemble).map((server) => ({ server, ...serverView(ensemble, server.node) }));
  const leader = findCurrentLeader(ensemble);
  const running = views
    .filter(({ power }) => power === 'up')
    .sort((a, b) => +(b.server === leader) - +(a.server === leader) || b.lastProcessedZxid - a.lastProcessedZxid)
    .map(({ server }) => server);
  const shown = running.filter((server) => node === -1 || server.node === node);
  const others = shown.length === 0 ? [] : running.slice(0, 1).filter((server) => !shown.includes(server));
  const committed = committedUpTo(eventLog, ensemble.world.events);

  return {
    ensemble,
    servers: views.map((view) => ({ node: view.node, name: view.name, isUp: view.power === 'up' })),
    shown,
    comparedWith: others[0]?.name ?? '',
    copies: groupByIdenticalTree(ensemble, [...shown, ...others]),
    pending: shown.length === 0 ? new Map() : pendingWrites(ensemble, node),
    deletions: listDeletions(
      eventLog,
      Math.min(...views.flatMap((view) => (view.power === 'up' ? view.lastProcessedZxid : []))),
      ensemble.world.events,
    ),
    // Nothing is known about writes from before the run, so they count as committed.
    isCommitted: (zxid) => isCommitted(committed, zxid) || findLoggedTxn(eventLog.logs, zxid) === null,
  };
}

function listDeletions({ commits: { txns } }: EventLog, after: Zxid, event: number): Map<string, Zxid> {
  const from = firstIndexBeyond(txns.length, (i) => (txns[i]?.txn.zxid ?? Infinity) > after);
  const deletions = new Map<string, Zxid>();
  for (const { txn } of txns.slice(from, countUpToEvent(txns, event))) {
    for (const { kind, path } of listTreeChanges(txn)) if (kind === 'delete') deletions.set(path, txn.zxid);
  }
  return deletions;
}

/** A single server sees only the proposals that it made or has logged. */
function pendingWrites(ensemble: Ensemble, node: number): Map<string, PendingWrite[]> {
  const logged = node === -1 ? -1 : serverView(ensemble, node).lastLoggedZxid;
  const pending = new Map<string, PendingWrite[]>();
  for (const leader of outstandingProposals(ensemble))
    for (const { txn } of leader.proposals) {
      if (node !== -1 && node !== leader.node && !(epochOf(txn.zxid) === epochOf(logged) && txn.zxid <= logged)) continue;
      for (const { kind, path, body } of listTreeChanges(txn)) {
        if (kind === 'setAcl' || !isUserNode(path)) continue;
        const writes = pending.get(path) ?? [];
        writes.push({ zxid: txn.zxid, body: body !== null && 'data' in body ? body : null });
        pending.set(path, writes);
      }
    }
  return pending;
}
