/**
 * What a lost reply or a lost session left behind. These are facts for a client's history, and may be just what the
 * client intended.
 */

import { CLIENT_HISTORY_TEXT as WORDS } from '../../text/client-history.ts';
import type { ClientActivityLog } from './activity-log.ts';
import type { Moment } from './committed-changes.ts';
import { hasHadTime, isUnanswered, type Call, type SessionRecord } from './session-record.ts';

/** Describes the changes of the calls that committed without the client hearing of it. */
export function findUnheardEffects(
  { sessions, committed }: ClientActivityLog,
  ids: ReadonlySet<string>,
): Map<Call, string[]> {
  const effects = new Map<Call, string[]>();
  for (const id of ids) {
    const calls = sessions.get(id)?.calls ?? [];
    const xids = new Set(calls.filter(isUnanswered).map(({ xid }) => xid));
    if (xids.size === 0) continue;
    for (const { session, xid, event, path, change } of committed.changes) {
      if (session !== id || xid === 0 || !xids.has(xid)) continue;
      // kazoo numbers its requests from 1 on each connection.
      const call = calls.findLast((each) => each.xid === xid && each.event < event);
      if (call !== undefined && isUnanswered(call)) {
        effects.set(call, [...(effects.get(call) ?? []), WORDS.tookEffect(path, change)]);
      }
    }
  }
  return effects;
}

/** Finds the ephemeral znodes that an expiry deleted, and that the client didn't create again although it came back. */
export function findUnreplacedZnodes(
  ledger: ClientActivityLog,
  ids: ReadonlySet<string>,
): (Moment & { readonly text: string })[] {
  const sessions = [...ids].flatMap((id) => ledger.sessions.get(id) ?? []);
  const znodesOf = ({ id }: SessionRecord) => ledger.committed.ephemerals.get(id) ?? [];
  return sessions.flatMap((old) => {
    const left = old.connections.at(-1)?.to ?? null;
    if (left === null || old.calls.some(({ operation }) => operation.op === 'closeSession')) return [];

    const later = sessions.filter(
      ({ owner, connections }) => owner === old.owner && (connections[0]?.from.event ?? -1) >= left.event,
    );
    const replaced = new Set(later.flatMap(znodesOf).map(({ path }) => roleOf(path)));
    return znodesOf(old).flatMap(({ path, deleted }) => {
      if (deleted?.by !== 'session-end' || replaced.has(roleOf(path))) return [];
      const back = later.find((session) => hasHadTime(session, deleted.at, ledger.now.at))?.connections[0]?.from;
      if (back === undefined) return [];

      const { event, at } = back.event > deleted.event ? back : deleted;
      return [{ event, at, text: WORDS.unreplaced(path) }];
    });
  });
}

/** Any sequential znode can replace another under the same parent. */
function roleOf(path: string): string {
  return /\d{10}$/.test(path) ? path.slice(0, path.lastIndexOf('/') + 1) : path;
}
