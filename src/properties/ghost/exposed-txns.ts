/** Which uncommitted transactions a server's replies and watch events can show to a client. */
import { changesZnodes } from '../../zookeeper/server/tree/txn-body.ts';
import type { Txn } from '../fact.ts';
import { absorbCommittedTail } from './applied-history.ts';
import type { GhostState, ServerGhost } from './ghost.ts';

export function findExposedTxns(ghost: GhostState, server: ServerGhost): readonly Txn[] {
  const { line } = server;
  if (line.tail.length > 0) absorbCommittedTail(line, ghost.committed);
  // A read-only server has replayed its log, but its clients can't see the transactions that change no znode.
  return isReadOnly(ghost, server) ? line.tail.filter(changesZnodes) : line.tail;
}

export function isReadOnly({ reader }: GhostState, { state }: ServerGhost): boolean {
  return state === 'LOOKING' && reader?.spec.zoo.readOnlyModeEnabled === true;
}
