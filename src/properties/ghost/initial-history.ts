/**
 * The initial history of a run that starts from existing data directories. The invariants treat what's on disk as if
 * they had observed it being written, and check only what follows.
 */

import { formsQuorum } from '../../spec/quorum.ts';
import type { Txn } from '../fact.ts';
import { firstBroadcastAt, recordBroadcast } from './broadcast-index.ts';
import { itemAt } from './chunked-list.ts';
import type { GhostState } from './ghost.ts';
import { pushCommitted } from './update.ts';

export interface InitialTxn {
  readonly txn: Txn;
  /** Process indexes of the servers whose disks hold the transaction. */
  readonly holders: readonly number[];
}

export interface InitialHistory {
  /** Servers that begin with data. */
  readonly nodes: readonly number[];
  /** Transactions on these disks, in ascending order of zxid. */
  readonly txns: readonly InitialTxn[];
}

/** Event number of broadcasts from before the run. */
const EVENT_BEFORE_RUN = -1;

/**
 * Initializes the checker with the transactions that are already on disk. Transactions that a quorum holds count as
 * committed, so no later leader may lack them.
 */
export function recordInitialHistory(ghost: GhostState, { nodes, txns }: InitialHistory): void {
  ghost.startsWithData = true;
  for (const server of ghost.servers) if (server !== undefined) server.hasInitialData = nodes.includes(server.node);
  for (const { txn, holders } of txns) {
    const servers = holders.flatMap((node) => ghost.servers[node] ?? []);
    const [first] = servers;
    if (first === undefined) continue;

    recordBroadcast(ghost.book, txn, first.node, EVENT_BEFORE_RUN);
    for (const server of servers) [server.previousLogged, server.lastLogged] = [server.lastLogged, txn.zxid];
    const sids = servers.map(({ sid }) => sid);
    if (formsQuorum(ghost.config.verifier, sids)) pushCommitted(ghost, txn);
  }
}

/** Whether any transaction was committed before the run. */
export function hasInitialCommits({ committed, book }: GhostState): boolean {
  const first = itemAt(committed, 0);
  return first !== undefined && firstBroadcastAt(book, first.zxid)?.event === EVENT_BEFORE_RUN;
}
