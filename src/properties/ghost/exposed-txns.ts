/** Which uncommitted transactions a server's replies and watch events can show to a client. */

import { changesZnodes } from '../../zookeeper/server/tree/txn-body.ts';
import type { NoteOf, Txn } from '../fact.ts';
import { absorbCommittedTail } from './applied-history.ts';
import type { GhostState, ServerGhost } from './ghost.ts';

export function findExposedTxns(ghost: GhostState, server: ServerGhost): readonly Txn[] {
  const { line } = server;
  if (line.tail.length > 0) absorbCommittedTail(line, ghost.committed);
  // A read-only server has replayed its log, but its clients can't see the transactions that change no znode.
  return isReadOnly(ghost, server) ? line.tail.filter(changesZnodes) : line.tail;
}

/** Whether a reply depends on the server's tree. A read-only server closes a session without a transaction. */
export function showsTree(ghost: GhostState, server: ServerGhost, { operation: { op } }: NoteOf<'replied'>): boolean {
  return op !== 'ping' && !(op === 'closeSession' && isReadOnly(ghost, server));
}

function isReadOnly({ reader }: GhostState, { state }: ServerGhost): boolean {
  return state === 'LOOKING' && reader?.spec.zoo.readOnlyModeEnabled === true;
}
