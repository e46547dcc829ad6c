/** The two steps of a session's expiry: the leader gives up on it, and then commits the transaction that deletes its ephemeral znodes. */
import type { EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum } from '../../ensemble/health.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { committedTxn } from '../../text/narration/event-lines.ts';
import { NO_SESSION } from '../../zookeeper/server/protocol.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import type { EventLog } from '../record/event-log.ts';
import { sessionOwnerName } from '../record/session-owners.ts';
import { describeCommit, type CommitFacts } from './commit-step.ts';
import type { NextStep, StepHistory } from './steps.ts';

/** Why a session is no longer its client's: the client declared it expired, or has opened another. Null if it still is. */
export type OldSession = 'given-up' | 'replaced' | null;

export type ExpiryFacts = { readonly client: string; readonly old: OldSession } & (
  | /** `isForced` is set if a script line or a click expired the session, instead of its timeout. */
    { readonly kind: 'expiry'; readonly server: string; readonly isForced: boolean; readonly hasQuorum: boolean }
  | ({ readonly kind: 'session-end'; readonly deleted: readonly string[] } & CommitFacts)
);

/** Playback pauses once for the sessions that expire within this time. */
const TOGETHER_US = 100_000;

export function expiryStep({ steps, isChaosOn }: StepHistory, ensemble: Ensemble, note: EventNote, eventLog: EventLog): NextStep | null {
  if (note.type !== 'session-expired' && note.type !== 'committed') return null;
  const { id, at, node } = ensemble.world.record;
  const isFirstOf = (kind: ExpiryFacts['kind']): boolean =>
    !isChaosOn && at - (steps.findLast(({ facts, isQuiet }) => facts.kind === kind && isQuiet !== true)?.at ?? -Infinity) > TOGETHER_US;
  if (note.type === 'session-expired') {
    if (note.isByLearner === true) return null;
    const hasQuorum = findWorkingQuorum(ensemble)?.leader.node === node;
    const { session } = note;
    const names = makeNameLookup(ensemble);
    const owner = eventLog.sessionOwners.get(session);
    const client = owner === undefined ? sessionOwnerName(ensemble, session) : names.node(owner);
    const old = eventLog === null || owner === undefined ? null : findWhyOld(eventLog, ensemble, owner, session);
    return {
      sequence: { topic: 'expiry', first: id, count: 2, isBrief: false, session },
      index: 1,
      facts: { kind: 'expiry', client, old, server: names.node(node), isForced: note.isForced === true, hasQuorum },
      focus: { node },
      ...((!hasQuorum || !isFirstOf('expiry')) && { isQuiet: true }),
    };
  }
  const txn = committedTxn(ensemble);
  const body = txn === null ? null : bodyOf(txn);
  if (body?.type !== 'closeSession') return null;
  const last = steps.findLast(({ sequence }) => sequence.topic === 'expiry' && sequence.session === txn?.session);
  if (last?.facts.kind !== 'expiry') return null;
  const deleted = body.paths2Delete;
  const [path] = deleted;
  return {
    sequence: last.sequence,
    index: 2,
    facts: { kind: 'session-end', client: last.facts.client, old: last.facts.old, deleted, ...describeCommit(ensemble, note) },
    focus: { node, zxid: note.zxid, ...(path !== undefined && { path }) },
    ...((path === undefined || !isFirstOf('session-end')) && { isQuiet: true }),
  };
}

function findWhyOld({ live }: EventLog, { clients, world }: Ensemble, owner: number, session: string): OldSession {
  if (live.faults.sessionEnds.some((each) => each.session === session)) return 'given-up';
  const handle = clients.find(({ node }) => node === owner);
  return handle === undefined || [session, NO_SESSION].includes(peek(world.parts, handle.client).session) ? null : 'replaced';
}
