/**
 * Finds the sessions that a run lost. A leader only proposes to expire a session, and an isolated one can't commit that, so a session is lost
 * when its closeSession commits.
 */
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import type { EventLog } from './event-log.ts';

/** Returns the virtual time at which each expired session was lost. */
export function lostSessions({ commits }: Pick<EventLog, 'commits'>): ReadonlyMap<string, number> {
  const lost = new Map<string, number>();
  for (const { at, txn } of commits.txns) {
    // A client's own request to close has a cxid.
    if (bodyOf(txn).type === 'closeSession' && txn.cxid === 0 && !lost.has(txn.session)) lost.set(txn.session, at);
  }
  return lost;
}
