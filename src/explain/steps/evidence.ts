/**
 * Everything that's known about a violation: the run up to it, and the servers, clients, transactions, and znodes that
 * it concerns.
 */

import { traceEventOf } from '../../actions/trace-event.ts';
import { counterOf, epochOf, type Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup, type NameLookup } from '../../ensemble/names.ts';
import { classifyTxn } from '../../ensemble/txn-view.ts';
import { isServer, nodeOfSid } from '../../ensemble/views.ts';
import type { Violation } from '../../properties/catalog.ts';
import { listLostTxns } from '../../properties/checks/no-loss.ts';
import type { GhostState } from '../../properties/ghost/ghost.ts';
import type { CallIdentity } from '../../properties/history/history.ts';
import { findMismatchedZnode, type MismatchedZnode } from './digest-mismatch.ts';
import { FAILED_START_LABELS, violationLabels, type ViolationLabels } from './headlines.ts';
import { notesOfType, latestNote, type RecordedNoteOf, type RunHistory } from './history.ts';

/** A run that was replayed up to its violation. */
export interface ReplayedRun {
  readonly violation: Violation;
  readonly history: RunHistory;
  readonly ensemble: Ensemble;
  readonly ghost: GhostState;
  /** For each fault that the replays count as needed, its events. */
  readonly needed: readonly (readonly number[])[];
  /** The events of the faults without which the violation still happens. */
  readonly unneeded: readonly number[];
  /** By event, the number of the script's line that it performs. */
  readonly scriptLines: ReadonlyMap<number, number>;
}

export interface ViolationEvidence extends ReplayedRun {
  readonly harm: ViolationLabels;
  readonly names: NameLookup;
  /**
   * Nodes of the servers at fault, the main one first. If the violation names none, the server that its client last
   * talked to.
   */
  readonly servers: readonly number[];
  /** Nodes of the clients that the violation names, directly or by their sessions. */
  readonly clients: readonly number[];
  readonly sessions: readonly string[];
  readonly calls: readonly CallIdentity[];
  readonly zxids: readonly Zxid[];
  readonly paths: readonly string[];
  /** The znode behind a wrong digest; null for other violations, or if it can't be determined. */
  readonly wrongZnode: MismatchedZnode | null;
}

export function gatherEvidence(replayed: ReplayedRun): ViolationEvidence {
  const { violation, history, ensemble } = replayed;
  const operands = new Map<string, unknown>(Object.entries(violation.operands));
  const valuesOf = (...keys: readonly string[]): unknown[] => keys.flatMap((key) => operands.get(key) ?? []);
  const textsOf = (...keys: readonly string[]): string[] =>
    valuesOf(...keys).filter((each) => typeof each === 'string');
  const calls = valuesOf('call', 'other', 'sync').filter((each): each is CallIdentity => typeof each === 'object');
  const sessions = textsOf('session');
  const named = [...textsOf('client', 'second', 'first'), ...calls.map(({ client }) => client)];
  const clients = unique([
    ...named.flatMap((name) => ensemble.clients.find((each) => each.name === name)?.node ?? []),
    ...sessions.flatMap((session) => clientOfSession(history, session) ?? []),
  ]);

  const sids = valuesOf('sid', 'leader', 'second', 'first', 'sids', 'servers').filter(
    (each) => typeof each === 'number',
  );
  const servers = sids.length > 0 ? sids.map((sid) => nodeOfSid(ensemble, sid)) : impliedServers(replayed, clients);
  const wrongZnode = violation.kind === 'digest' ? findMismatchedZnode(replayed, servers[0] ?? -1) : null;
  const harm = {
    ...violationLabels(violation.property, violation),
    ...(findFatalGap(replayed) && FAILED_START_LABELS),
  };

  const paths = [...textsOf('path', 'lock', 'first', 'before'), wrongZnode?.path ?? ''].filter((path) =>
    path.startsWith('/'),
  );
  const followed = findLostWrite(replayed) ?? listStuckProposals(replayed)[0]?.note.zxid;
  const zxids = (followed === undefined ? (harm.zxids ?? []) : [followed]).filter(
    (zxid) => zxid > 0 && counterOf(zxid) > 0,
  );
  const names = withSessionOwners(makeNameLookup(ensemble), history);
  return {
    ...replayed,
    harm,
    names,
    servers,
    clients,
    sessions,
    calls,
    zxids: unique(zxids),
    paths: unique(paths),
    wrongZnode,
  };
}

/** Returns the gap in a server's log, if I-CODE reports one that keeps it from starting. */
export function findFatalGap({
  violation,
  ensemble,
}: ReplayedRun): { readonly zxid: Zxid; readonly expected: Zxid } | undefined {
  const { notes } = traceEventOf(ensemble.world.record);
  if (violation.property !== 'I-CODE' || !notes.some(({ type }) => type === 'refused-to-start')) return undefined;
  return notes.filter((note) => note.type === 'bad').find(({ why }) => why === 'hole-in-committed-log');
}

/**
 * I-LOSS names the first missing transaction, which may only have opened a session. Returns the first missing one that
 * changed a znode.
 */
function findLostWrite({ violation, history, ghost }: ReplayedRun): Zxid | null {
  if (violation.property !== 'I-LOSS' || violation.kind !== 'lost') return null;
  // The history may begin after it, as when a scenario starts with data.
  const isRecorded = notesOfType(history, 'broadcast').some(({ note }) => note.txn.zxid === violation.operands.zxid);
  const lost = isRecorded ? listLostTxns(ghost, violation) : [];
  return lost.find((txn) => classifyTxn(txn) === 'changes-nodes')?.zxid ?? null;
}

/** Returns the leader's uncommitted proposals if I-LIVE names one of them. It's the first that blocks the others. */
export function listStuckProposals({ violation, history }: ReplayedRun): RecordedNoteOf<'broadcast'>[] {
  if (violation.property !== 'I-LIVE' || violation.kind !== 'unfinished') return [];

  const epoch = epochOf(violation.operands.zxid);
  const committed =
    notesOfType(history, 'committed').findLast(({ note }) => epochOf(note.zxid) === epoch)?.note.zxid ?? 0;
  return notesOfType(history, 'broadcast').filter(({ note }) => epochOf(note.zxid) === epoch && note.zxid > committed);
}

function impliedServers({ history, ensemble }: ReplayedRun, [client = -1]: readonly number[]): number[] {
  const server = latestNote(history, 'client-state', client)?.note.server ?? ensemble.world.record.node;
  return isServer(ensemble, server) ? [server] : [];
}

/** Adds the client's name to a session's ID, which means nothing to the reader by itself. */
function withSessionOwners(names: NameLookup, history: RunHistory): NameLookup {
  const nameOf = (session: string): string | null => {
    const client = clientOfSession(history, session);
    return client === null ? null : names.node(client);
  };
  return {
    ...names,
    session: (session) =>
      nameOf(session) === null ? names.session(session) : `${names.session(session)} (${nameOf(session)})`,
    holder: (session) => nameOf(session) ?? names.holder(session),
  };
}

/** Returns the node of the simulated client that opened the session, or null. */
export function clientOfSession(history: RunHistory, session: string): number | null {
  return notesOfType(history, 'client-session').find(({ note }) => note.session === session)?.node ?? null;
}

export function unique<T>(items: readonly T[]): T[] {
  return [...new Set(items)];
}
