/** A server only decides to expire a session. If it has lost its quorum, the session survives. */

import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import type { RecordedNoteOf, RunHistory } from './history.ts';

/** Returns the znodes that the expiry deleted; null unless it was committed. */
export function findExpiredZnodes(
  { commits }: RunHistory,
  { event, node, note }: RecordedNoteOf<'session-expired'>,
): readonly string[] | null {
  const proposal = commits.proposals.find(
    (each) =>
      each.node === node &&
      each.event >= event &&
      each.txn.session === note.session &&
      each.txn.body.type === 'closeSession',
  );
  const body = proposal && commits.txns.some(({ txn }) => txn === proposal.txn) ? bodyOf(proposal.txn) : undefined;
  return body?.type === 'closeSession' ? body.paths2Delete : null;
}
