/** Says what a reconfiguration does to the ensemble's members. */

import { joinWithAnd } from '../../base/english.ts';
import { nodeOfSid } from '../../ensemble/views.ts';
import { configIn } from '../../zookeeper/zab/quorum-config.ts';
import type { ViolationEvidence } from './evidence.ts';
import { latestNote, notesOfType, type RecordedNoteOf } from './history.ts';

interface MemberChange {
  readonly verb: 'adds' | 'promotes' | 'demotes' | 'removes';
  readonly sids: readonly number[];
}

/**
 * Compares a proposal with its leader's configuration. Empty for other transactions, or if the history lacks that
 * configuration.
 */
function listMemberChanges(
  { history }: ViolationEvidence,
  { node, event, note }: RecordedNoteOf<'broadcast'>,
): MemberChange[] {
  const next = configIn(note.txn);
  const old = latestNote(history, 'config-activated', node, event - 1)?.note;
  if (next === null || old === undefined) return [];

  const { voters } = next.verifier;
  const members = next.servers.map(({ sid }) => sid);
  const kept = members.filter((sid) => old.members.includes(sid));
  const changes: MemberChange[] = [
    { verb: 'adds', sids: members.filter((sid) => !kept.includes(sid)) },
    { verb: 'promotes', sids: kept.filter((sid) => voters.includes(sid) && !old.voters.includes(sid)) },
    { verb: 'demotes', sids: kept.filter((sid) => !voters.includes(sid) && old.voters.includes(sid)) },
    { verb: 'removes', sids: old.members.filter((sid) => !kept.includes(sid)) },
  ];

  return changes.filter(({ sids }) => sids.length > 0);
}

/** Returns a clause such as " that promotes the observer s4 and removes s2", or nothing. */
export function memberChangeClause(evidence: ViolationEvidence, proposal: RecordedNoteOf<'broadcast'>): string {
  const clauses = listMemberChanges(evidence, proposal).map(({ verb, sids }) => {
    const who = joinWithAnd(sids.map(evidence.names.server));
    const role = sids.length === 1 ? 'observer' : 'observers';
    return verb === 'promotes' ? `promotes the ${role} ${who}` : `${verb} ${who}`;
  });
  return clauses.length === 0 ? '' : ` that ${joinWithAnd(clauses)}`;
}

/** Whether the reconfiguration changes the server's role, or the server enters an election before it has activated it. */
export function affectsServer(
  evidence: ViolationEvidence,
  proposal: RecordedNoteOf<'broadcast'>,
  server: number,
): boolean {
  const { history, ensemble } = evidence;
  const changed = listMemberChanges(evidence, proposal).flatMap(({ sids }) => sids);
  if (changed.some((sid) => nodeOfSid(ensemble, sid) === server)) return true;

  const election = notesOfType(history, 'election-started').find(
    ({ node, event }) => node === server && event > proposal.event,
  );
  const active = election && latestNote(history, 'config-activated', server, election.event);
  return active !== undefined && active.note.version < proposal.note.zxid;
}
